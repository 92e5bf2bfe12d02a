package io.dbfs.machine.lock;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.proto.LockMode;
import io.dbfs.proto.LockRange;
import io.dbfs.proto.OwnedLock;

/**
 * A lock held or requested by an owner.
 *
 * @param start the first byte, at least 0
 * @param end the last byte, inclusive; {@link Long#MAX_VALUE}: to the end of the file, however it grows
 * @param pid for diagnosis, and for F_GETLK on the holder's own mount
 */
public record FileLock(Owner owner, boolean flock, boolean exclusive, long start, long end, int pid) {
    /** An owner as numbered by the kernel of {@code holder}'s host. */
    public record Owner(long holder, long id) {}

    public FileLock {
        if (start < 0 || end < start) {
            throw new FsException(
                    Errno.EINVAL, "lock: " + start + " to " + end + " (expected: 0 <= first byte <= last byte)");
        }
    }

    public static FileLock of(Owner owner, LockRange range) {
        return new FileLock(
                owner,
                range.getFlock(),
                range.getMode() == LockMode.EXCLUSIVE,
                range.getStart(),
                range.getEnd(),
                range.getPid());
    }

    public static FileLock of(OwnedLock record) {
        return of(new Owner(record.getHolder(), record.getOwner()), record.getRange());
    }

    public LockRange toRange() {
        return LockRange.newBuilder()
                .setFlock(flock)
                .setMode(exclusive ? LockMode.EXCLUSIVE : LockMode.SHARED)
                .setStart(start)
                .setEnd(end)
                .setPid(pid)
                .build();
    }

    public OwnedLock toRecord() {
        return OwnedLock.newBuilder()
                .setHolder(owner.holder())
                .setOwner(owner.id())
                .setRange(toRange())
                .build();
    }

    /** The same lock with another range. */
    public FileLock of(long newStart, long newEnd) {
        return new FileLock(owner, flock, exclusive, newStart, newEnd, pid);
    }

    /** Whether the two locks exclude each other. */
    boolean conflicts(FileLock other) {
        return flock == other.flock
                && (exclusive || other.exclusive)
                && overlaps(other.start, other.end)
                && !owner.equals(other.owner);
    }

    boolean overlaps(long from, long to) {
        return start <= to && from <= end;
    }

    /** Whether both have the same owner, kind and mode, and are adjacent. */
    boolean joins(FileLock next) {
        return owner.equals(next.owner)
                && flock == next.flock
                && exclusive == next.exclusive
                && start <= next.start
                && (end == Long.MAX_VALUE || next.start <= end + 1);
    }
}
