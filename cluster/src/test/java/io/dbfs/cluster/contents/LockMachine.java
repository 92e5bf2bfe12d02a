package io.dbfs.cluster.contents;

import io.dbfs.cluster.contents.state.ContentsTables;
import io.dbfs.cluster.contents.state.ContentsTables.HolderFile;
import io.dbfs.cluster.contents.state.ContentsTables.LockWait;
import io.dbfs.cluster.contents.state.LockTables;
import io.dbfs.common.InodeId;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.machine.KvStore;
import io.dbfs.machine.StateView;
import io.dbfs.machine.lock.FileLock;
import io.dbfs.machine.lock.FileLock.Owner;
import io.dbfs.machine.lock.LockTable;
import io.dbfs.proto.AcquireLock;
import io.dbfs.proto.CancelWait;
import io.dbfs.proto.ContentsCommand;
import io.dbfs.proto.DropHolder;
import io.dbfs.proto.LockHolderRecord;
import io.dbfs.proto.LockReply;
import io.dbfs.proto.LockRequest;
import io.dbfs.proto.LockResult;
import io.dbfs.proto.ReleaseLock;
import io.dbfs.proto.ReleaseOwner;
import java.util.HashMap;
import java.util.Map;

/** Sends lock requests to the contents machine as mounts do, each with its current lease. */
public final class LockMachine {
    private final Machine machine;
    private final Map<Long, Long> leases = new HashMap<>();

    public LockMachine() {
        this(FeatureLevel.NEWEST);
    }

    LockMachine(int level) {
        machine = Machine.atLevel(level);
    }

    public LockReply acquire(long inode, FileLock wanted, boolean wait) {
        return run(LockRequest.newBuilder()
                .setHolder(wanted.owner().holder())
                .setAcquire(AcquireLock.newBuilder()
                        .setInode(inode)
                        .setOwner(wanted.owner().id())
                        .setRange(wanted.toRange())
                        .setWait(wait)));
    }

    public LockReply release(long inode, FileLock range) {
        return run(LockRequest.newBuilder()
                .setHolder(range.owner().holder())
                .setRelease(ReleaseLock.newBuilder()
                        .setInode(inode)
                        .setOwner(range.owner().id())
                        .setFlock(range.flock())
                        .setStart(range.start())
                        .setEnd(range.end())));
    }

    public LockReply releaseOwner(long inode, Owner owner, boolean waitsToo) {
        return run(LockRequest.newBuilder()
                .setHolder(owner.holder())
                .setReleaseOwner(ReleaseOwner.newBuilder()
                        .setInode(inode)
                        .setOwner(owner.id())
                        .setWaitsToo(waitsToo)));
    }

    public LockResult cancel(long holder, long inode, long ticket) {
        return run(LockRequest.newBuilder()
                        .setHolder(holder)
                        .setCancelWait(CancelWait.newBuilder().setInode(inode).setTicket(ticket)))
                .getResult();
    }

    public void drop(long holder) {
        run(LockRequest.newBuilder().setHolder(holder).setDropHolder(DropHolder.getDefaultInstance()));
        leases.remove(holder);
    }

    LockReply run(LockRequest.Builder request) {
        return runUnder(leases.getOrDefault(request.getHolder(), 0L), request);
    }

    public LockReply runUnder(long lease, LockRequest.Builder request) {
        request.setLease(lease);
        byte[] command = ContentsCommand.newBuilder().setLock(request).build().toByteArray();
        LockReply reply = (LockReply) machine.apply(command);
        if (reply.getLease() != 0) {
            leases.put(request.getHolder(), reply.getLease());
        }
        return reply;
    }

    public LockTable table(long inode) {
        try (StateView view = machine.store.view(KvStore.NEWEST)) {
            return LockTables.read(view, new InodeId(inode));
        }
    }

    /** Whether any record of locks, holders or queued requests exists. */
    boolean anythingIsLeft() {
        try (StateView view = machine.store.view(KvStore.NEWEST)) {
            return ContentsTables.LOCKS.firstKey(view, new InodeId(1), 0).isPresent()
                    || ContentsTables.LOCK_HOLDERS.firstKey(view, 0L, 0).isPresent()
                    || ContentsTables.LOCKED_BY
                            .first(view, new HolderFile(0, 0), 0)
                            .isPresent()
                    || ContentsTables.LOCK_WAITS
                            .first(view, new LockWait(new Owner(0, 0), 0), 0)
                            .isPresent();
        }
    }

    /** Returns the lease of a mount, or 0 if it has none. */
    public long leaseOf(long holder) {
        try (StateView view = machine.store.view(KvStore.NEWEST)) {
            return ContentsTables.LOCK_HOLDERS
                    .get(view, holder)
                    .map(LockHolderRecord::getLease)
                    .orElse(0L);
        }
    }
}
