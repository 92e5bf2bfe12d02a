package io.dbfs.machine.lock;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.machine.lock.FileLock.Owner;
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
    /** The maximum number of locks on one file, and that of waiting requests. A table is stored as one record. */
    public static final int LOCKS_MAX = 4096;

    /** A table with this many locks is not delegated, which bounds the memory that a mount needs for it. */
    public static final int DELEGATED_LOCKS_MAX = 128;

    private static final Comparator<FileLock> BY_START = Comparator.comparingLong(FileLock::start)
            .thenComparingLong(lock -> lock.owner().holder())
            .thenComparingLong(lock -> lock.owner().id())
            .thenComparing(FileLock::flock);

    private final List<FileLock> held = new ArrayList<>();
    private final List<Waiting> waiting = new ArrayList<>();

    private Optional<Delegate> delegate = Optional.empty();

    /** The mount that decides the locks of a file, and the ID of that delegation. */
    public record Delegate(long holder, long delegation) {}

    /** A queued request. */
    public record Waiting(long ticket, FileLock wanted) {}

    /** Creates a table with copies of these lists. */
    public static LockTable of(List<FileLock> held, List<Waiting> waiting) {
        LockTable table = new LockTable();
        table.held.addAll(held);
        table.waiting.addAll(waiting);
        return table;
    }

    public static LockTable of(FileLocksRecord record) {
        LockTable table = new LockTable();
        record.getHeldList().forEach(lock -> table.held.add(FileLock.of(lock)));
        record.getWaitingList()
                .forEach(wait -> table.waiting.add(new Waiting(wait.getTicket(), FileLock.of(wait.getWanted()))));
        if (record.getDelegate() != 0) {
            table.delegateTo(new Delegate(record.getDelegate(), record.getDelegation()));
        }
        return table;
    }

    public FileLocksRecord toRecord() {
        FileLocksRecord.Builder record = FileLocksRecord.newBuilder();
        held.forEach(lock -> record.addHeld(lock.toRecord()));
        waiting.forEach(wait -> record.addWaiting(WaitingLock.newBuilder()
                .setTicket(wait.ticket())
                .setWanted(wait.wanted().toRecord())));
        delegate.ifPresent(mount -> record.setDelegate(mount.holder()).setDelegation(mount.delegation()));
        return record.build();
    }

    public boolean isEmpty() {
        return held.isEmpty() && waiting.isEmpty() && delegate.isEmpty();
    }

    public Optional<Delegate> delegate() {
        return delegate;
    }

    /** Returns the delegate unless it is this mount. Other mounts cannot rely on {@link #held} during a delegation. */
    public Optional<Delegate> delegateOtherThan(long holder) {
        return delegate.filter(mount -> mount.holder() != holder);
    }

    public boolean canDelegateTo(long holder) {
        return delegate.isEmpty()
                && held.size() < DELEGATED_LOCKS_MAX
                && waiting.isEmpty()
                && held.stream().allMatch(lock -> lock.owner().holder() == holder);
    }

    public void delegateTo(Delegate mount) {
        delegate = Optional.of(mount);
    }

    /** Ends a delegation that its mount has not used. */
    public void endDelegation() {
        delegate = Optional.empty();
    }

    /** Ends a delegation, and replaces the locks and requests of its mount. Its requests precede those of other mounts. */
    public void endDelegation(List<FileLock> locks, List<Waiting> requests) {
        releaseHolder(delegate.orElseThrow().holder());
        held.addAll(locks);
        held.sort(BY_START);
        waiting.addAll(0, requests);
    }

    public List<FileLock> held() {
        return held;
    }

    public List<Waiting> waiting() {
        return waiting;
    }

    public boolean isWaiting(long ticket) {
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
    public List<Owner> blockers(FileLock wanted) {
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

    /** Removes the locks, the queued requests and the delegation of a mount. */
    public void releaseHolder(long holder) {
        delegate = delegateOtherThan(holder);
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

    /**
     * Grants a lock if it is free, and returns whether it was. A flock is released before it is converted, because two
     * shared holders that both upgrade would otherwise deadlock.
     */
    public boolean tryGrant(FileLock wanted) {
        if (wanted.flock()) {
            release(wanted.owner(), /* flock= */ true, wanted.start(), wanted.end());
        }
        boolean free = isFree(wanted);
        if (free) {
            grant(wanted);
        }
        return free;
    }

    private boolean isFree(FileLock wanted) {
        return delegateOtherThan(wanted.owner().holder()).isEmpty()
                && conflict(wanted).isEmpty();
    }

    /** Repeats {@link #grantWaiting}, because a grant can downgrade a lock that has blocked earlier requests. */
    public List<Waiting> grantAllWaiting() {
        List<Waiting> granted = new ArrayList<>();
        for (List<Waiting> round = grantWaiting(); !round.isEmpty(); round = grantWaiting()) {
            granted.addAll(round);
        }
        return granted;
    }

    /** Goes through the queue once, grants the requests that no longer conflict, and returns them. */
    public List<Waiting> grantWaiting() {
        List<Waiting> granted = new ArrayList<>();
        for (Waiting wait : List.copyOf(waiting)) {
            if (isFree(wait.wanted()) && held.size() < LOCKS_MAX) {
                waiting.remove(wait);
                grant(wait.wanted());
                granted.add(wait);
            }
        }
        return granted;
    }

    private static void requireRoom(int count) {
        if (count >= LOCKS_MAX) {
            throw new FsException(Errno.ENOLCK, "locks of one file: " + count + " (expected: fewer)");
        }
    }
}
