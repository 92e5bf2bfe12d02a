package io.dbfs.machine.lock;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.machine.lock.FileLock.Owner;
import io.dbfs.machine.lock.LockTable.Waiting;
import io.dbfs.proto.DelegatedLock;
import io.dbfs.proto.DelegatedLocks;
import java.util.List;

/** The locks and waiting requests of one mount on one file, which move between the cluster and the mount with a delegation. */
public record MountLocks(List<FileLock> held, List<Waiting> waiting) {
    /** The holder of all locks in the table of a mount, which contains no other mount's locks. */
    public static final long THIS_MOUNT = 0;

    public MountLocks {
        held = List.copyOf(held);
        waiting = List.copyOf(waiting);
    }

    public static MountLocks of(LockTable table) {
        return new MountLocks(table.held(), table.waiting());
    }

    /** Decodes the locks of a mount. Fails with EINVAL if no table can have produced them. */
    public static MountLocks of(long holder, DelegatedLocks message) {
        if (message.getHeldCount() > LockTable.LOCKS_MAX || message.getWaitingCount() > LockTable.LOCKS_MAX) {
            throw new FsException(
                    Errno.EINVAL, "too many delegated locks (expected: at most " + LockTable.LOCKS_MAX + ")");
        }
        if (message.getWaitingList().stream().anyMatch(wait -> wait.getTicket() >= 0)) {
            throw new FsException(Errno.EINVAL, "the ticket of a delegated request must have its highest bit set");
        }
        return new MountLocks(
                message.getHeldList().stream().map(lock -> decode(holder, lock)).toList(),
                message.getWaitingList().stream()
                        .map(wait -> new Waiting(wait.getTicket(), decode(holder, wait)))
                        .toList());
    }

    private static FileLock decode(long holder, DelegatedLock lock) {
        return FileLock.of(new Owner(holder, lock.getOwner()), lock.getRange());
    }

    public LockTable toTable() {
        return LockTable.of(held, waiting);
    }

    public DelegatedLocks toMessage() {
        DelegatedLocks.Builder message = DelegatedLocks.newBuilder();
        held.forEach(lock -> message.addHeld(encode(lock)));
        waiting.forEach(wait -> message.addWaiting(encode(wait.wanted()).setTicket(wait.ticket())));
        return message.build();
    }

    private static DelegatedLock.Builder encode(FileLock lock) {
        return DelegatedLock.newBuilder().setOwner(lock.owner().id()).setRange(lock.toRange());
    }
}
