package io.dbfs.client.lock;

import io.dbfs.client.connection.LocksClient;
import io.dbfs.client.model.ContentsAttributes;
import io.dbfs.client.model.LockCommand;
import io.dbfs.client.model.LockConflict;
import io.dbfs.client.model.LockEvents;
import io.dbfs.client.model.LockOutcome;
import io.dbfs.client.model.LockRenewal;
import io.dbfs.client.model.LockRequest;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.fs.FileSystem.Lock;
import io.dbfs.common.takeover.Intent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * In-memory fake of a cluster's locks: exclusive, for whole files, for one mount. Renewals block until the test delivers grants.
 * Thread-safe.
 */
final class MemoryLocks implements LocksClient {
    private static final int LEASE_MILLIS = 30_000;

    private static final ContentsAttributes CONTENTS = ContentsAttributes.none(new InodeId(1));

    private final Map<Place, Long> held = new HashMap<>();
    private final List<Waiting> queue = new ArrayList<>();
    private long lastTicket;
    private boolean asked;
    private boolean answers;
    private Runnable beforeRenewal = () -> {};

    /** A file with one type of lock, flock or fcntl. */
    record Place(InodeId inode, boolean flock) {}

    private record Waiting(long ticket, Place place, long owner) {}

    /** The owner of a file's lock; 0 for none. */
    synchronized long holder(Place place) {
        return held.getOrDefault(place, 0L);
    }

    /** The action can throw to make the renewal fail. */
    synchronized void beforeRenewal(Runnable action) {
        beforeRenewal = action;
    }

    synchronized boolean isEmpty() {
        return held.isEmpty() && queue.isEmpty();
    }

    @Override
    public synchronized LockOutcome execute(Intent intent, LockRequest request) {
        LockOutcome.Result result = LockOutcome.Result.DONE;
        long owner = 0;
        switch (request.command()) {
            case LockCommand.Acquire acquire -> {
                owner = acquire.owner();
                result = acquire(new Place(acquire.inode(), acquire.lock().flock()), owner, acquire.waits());
            }
            case LockCommand.Release release -> {
                owner = release.owner();
                held.remove(new Place(release.inode(), release.lock().flock()), owner);
            }
            case LockCommand.ReleaseOwner release -> {
                owner = release.owner();
                release(release.inode(), owner, release.waitsToo());
            }
            case LockCommand.CancelWait cancel -> {
                boolean waited = queue.removeIf(waiting -> waiting.ticket() == cancel.ticket());
                result = waited ? LockOutcome.Result.DONE : LockOutcome.Result.GRANTED_BEFORE;
            }
            default -> {
                held.clear();
                queue.clear();
            }
        }
        grant();
        return new LockOutcome(
                result,
                result == LockOutcome.Result.WAITING ? lastTicket : 0,
                new LockOutcome.Lease(1, LEASE_MILLIS),
                held.containsValue(owner),
                CONTENTS,
                false,
                false,
                0,
                Optional.empty());
    }

    private LockOutcome.Result acquire(Place place, long owner, boolean waits) {
        Long other = held.get(place);
        if (other == null || other == owner) {
            held.put(place, owner);
            return LockOutcome.Result.DONE;
        }
        if (!waits) {
            return LockOutcome.Result.BUSY;
        }
        queue.add(new Waiting(++lastTicket, place, owner));
        return LockOutcome.Result.WAITING;
    }

    private void release(InodeId inode, long owner, boolean waitsToo) {
        held.entrySet().removeIf(lock -> lock.getKey().inode().equals(inode) && lock.getValue() == owner);
        if (waitsToo) {
            queue.removeIf(waiting -> waiting.place().inode().equals(inode) && waiting.owner() == owner);
        }
    }

    private void grant() {
        for (Waiting waiting : List.copyOf(queue)) {
            if (held.putIfAbsent(waiting.place(), waiting.owner()) == null) {
                queue.remove(waiting);
            }
        }
    }

    @Override
    public Optional<LockConflict> test(long holder, InodeId inode, long owner, Lock lock) {
        throw new UnsupportedOperationException("F_GETLK");
    }

    @Override
    public void settled(long holder, long inquiry) {
        throw new UnsupportedOperationException("there is no other mount");
    }

    @Override
    public synchronized LockEvents keep(LockRenewal renewal, Duration patience) {
        beforeRenewal.run();
        asked = true;
        notifyAll();
        try {
            while (!answers) {
                wait();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new FsException(Errno.EINTR, "the mount ends", e);
        } finally {
            asked = false;
        }
        answers = false;
        List<LockEvents.Grant> grants = renewal.waiting().stream()
                .filter(waiting -> queue.stream().noneMatch(other -> other.ticket() == waiting.ticket()))
                .map(granted -> new LockEvents.Grant(granted.ticket(), CONTENTS, false))
                .toList();
        return new LockEvents(grants, List.of(), false);
    }

    /** Whether a renewal is blocked. */
    synchronized boolean isAsked() {
        return asked && !answers;
    }

    /** Replies to the blocked renewal. */
    synchronized void answer() {
        answers = true;
        notifyAll();
    }
}
