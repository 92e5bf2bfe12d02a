package io.dbfs.cluster.contents.state;

import io.dbfs.cluster.contents.state.FileLock.Owner;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.machine.StateReader;
import io.dbfs.proto.FileLocksRecord;
import io.dbfs.proto.WaitingLock;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The locks of one file and the requests queued for them, by the rules of fcntl(2) and flock(2): a new range replaces the owner's
 * old one, and adjacent ranges of one mode are merged. Requests are granted in FIFO order, but one that conflicts does not block
 * those behind it. Not thread-safe.
 */
public final class LockTable {
    private static final Comparator<FileLock> BY_START = Comparator.comparingLong(FileLock::start)
            .thenComparingLong(lock -> lock.owner().holder())
            .thenComparingLong(lock -> lock.owner().id())
            .thenComparing(FileLock::flock);

    private final List<FileLock> held = new ArrayList<>();
    private final List<Waiting> waiting = new ArrayList<>();

    /** A queued request. */
    public record Waiting(long ticket, FileLock wanted) {}

    /** The locks of a file in a state. */
    public static LockTable of(StateReader state, InodeId inode) {
        return ContentsTables.LOCKS.get(state, inode).map(LockTable::of).orElseGet(LockTable::new);
    }

    private static LockTable of(FileLocksRecord record) {
        LockTable table = new LockTable();
        record.getHeldList().forEach(lock -> table.held.add(FileLock.of(lock)));
        record.getWaitingList()
                .forEach(wait -> table.waiting.add(new Waiting(wait.getTicket(), FileLock.of(wait.getWanted()))));
        return table;
    }

    FileLocksRecord toRecord() {
        FileLocksRecord.Builder record = FileLocksRecord.newBuilder();
        held.forEach(lock -> record.addHeld(lock.toRecord()));
        waiting.forEach(wait -> record.addWaiting(WaitingLock.newBuilder()
                .setTicket(wait.ticket())
                .setWanted(wait.wanted().toRecord())));
        return record.build();
    }

    boolean isEmpty() {
        return held.isEmpty() && waiting.isEmpty();
    }

    public List<FileLock> held() {
        return held;
    }

    public List<Waiting> waiting() {
        return waiting;
    }

    boolean isWaiting(long ticket) {
        return waiting.stream().anyMatch(wait -> wait.ticket() == ticket);
    }

    public boolean holds(Owner owner) {
        return held.stream().anyMatch(lock -> lock.owner().equals(owner));
    }

    /** The first lock that conflicts with {@code wanted}. */
    public Optional<FileLock> conflict(FileLock wanted) {
        return held.stream().filter(wanted::conflicts).findFirst();
    }

    /** The owners of all conflicting locks. */
    List<Owner> blockers(FileLock wanted) {
        return held.stream()
                .filter(wanted::conflicts)
                .map(FileLock::owner)
                .distinct()
                .toList();
    }

    /**
     * Grants a lock that conflicts with no other.
     *
     * @throws FsException ENOLCK if the file has too many locks
     */
    public void grant(FileLock lock) {
        release(lock.owner(), lock.flock(), lock.start(), lock.end());
        requireRoom(held.size());
        FileLock whole = lock;
        for (FileLock other : List.copyOf(held)) {
            if (other.joins(whole) || whole.joins(other)) {
                held.remove(other);
                whole = whole.of(Math.min(whole.start(), other.start()), Math.max(whole.end(), other.end()));
            }
        }
        held.add(whole);
        held.sort(BY_START);
    }

    /** Releases [start, end], which may split the owner's locks. */
    public void release(Owner owner, boolean flock, long start, long end) {
        for (FileLock lock : List.copyOf(held)) {
            if (!lock.owner().equals(owner) || lock.flock() != flock || !lock.overlaps(start, end)) {
                continue;
            }
            held.remove(lock);
            if (lock.start() < start) {
                held.add(lock.of(lock.start(), start - 1));
            }
            if (lock.end() > end) {
                held.add(lock.of(end + 1, lock.end()));
            }
        }
        held.sort(BY_START);
    }

    /**
     * Releases a range like {@link #release}, within the limit of locks per file.
     *
     * @throws FsException ENOLCK if a lock would be split and the file has too many; the table must not be saved then
     */
    public void releaseWithinLimit(Owner owner, boolean flock, long start, long end) {
        int before = held.size();
        release(owner, flock, start, end);
        if (held.size() > before) {
            requireRoom(before);
        }
    }

    public void releaseOwner(Owner owner) {
        held.removeIf(lock -> lock.owner().equals(owner));
    }

    /** Removes all locks and queued requests of a mount. */
    public void releaseHolder(long holder) {
        held.removeIf(lock -> lock.owner().holder() == holder);
        waiting.removeIf(wait -> wait.wanted().owner().holder() == holder);
    }

    /**
     * Appends a request to the queue.
     *
     * @throws FsException ENOLCK if the queue is full
     */
    public void enqueue(long ticket, FileLock wanted) {
        requireRoom(waiting.size());
        waiting.add(new Waiting(ticket, wanted));
    }

    /** Removes a request from the queue; false if it was not there. */
    public boolean cancel(long ticket) {
        return waiting.removeIf(wait -> wait.ticket() == ticket);
    }

    /** Removes all of an owner's requests from the queue. */
    public void cancelAll(Owner owner) {
        waiting.removeIf(wait -> wait.wanted().owner().equals(owner));
    }

    /** Goes through the queue once, grants the requests that no longer conflict, and returns them. */
    public List<Waiting> grantWaiting() {
        List<Waiting> granted = new ArrayList<>();
        for (Waiting wait : List.copyOf(waiting)) {
            if (conflict(wait.wanted()).isEmpty() && held.size() < ContentsLimits.FILE_LOCKS_MAX) {
                waiting.remove(wait);
                grant(wait.wanted());
                granted.add(wait);
            }
        }
        return granted;
    }

    private static void requireRoom(int count) {
        if (count >= ContentsLimits.FILE_LOCKS_MAX) {
            throw new FsException(Errno.ENOLCK, "locks of one file: " + count + " (expected: fewer)");
        }
    }
}
