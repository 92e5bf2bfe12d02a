package io.dbfs.cluster.contents;

import io.dbfs.cluster.contents.state.ContentsLimits;
import io.dbfs.cluster.contents.state.ContentsState;
import io.dbfs.cluster.contents.state.ContentsTables;
import io.dbfs.cluster.contents.state.LockTables;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.machine.lock.FileLock;
import io.dbfs.machine.lock.FileLock.Owner;
import io.dbfs.machine.lock.LockTable;
import io.dbfs.machine.lock.MountLocks;
import io.dbfs.proto.AcquireLock;
import io.dbfs.proto.CancelWait;
import io.dbfs.proto.FileAttributes;
import io.dbfs.proto.FileRecord;
import io.dbfs.proto.LockGrant;
import io.dbfs.proto.LockHolderRecord;
import io.dbfs.proto.LockReply;
import io.dbfs.proto.LockRequest;
import io.dbfs.proto.LockResult;
import io.dbfs.proto.ReleaseLock;
import io.dbfs.proto.ReleaseOwner;
import io.dbfs.proto.ReturnDelegation;
import java.util.List;
import java.util.Optional;

/** Decides the lock requests of mounts. */
final class LockCommands {
    private final ContentsState state;
    private final LockTables tables;
    private final LockRequest request;
    /** The command's unique number, used as the id of a new lease or queue ticket. */
    private final long number;

    private final LockReply.Builder reply = LockReply.newBuilder();

    private LockCommands(ContentsState state, LockRequest request, long number) {
        this.state = state;
        this.tables = new LockTables(state.changes());
        this.request = request;
        this.number = number;
    }

    static LockReply apply(ContentsState state, LockRequest request, long number) {
        LockCommands commands = new LockCommands(state, request, number);
        commands.apply();
        return commands.reply.build();
    }

    private void apply() {
        if (request.getRequestCase() == LockRequest.RequestCase.DROP_HOLDER) {
            dropHolder();
            return;
        }
        requireLease();
        switch (request.getRequestCase()) {
            case ACQUIRE -> acquire(request.getAcquire());
            case RELEASE -> release(request.getRelease());
            case RELEASE_OWNER -> releaseOwner(request.getReleaseOwner());
            case CANCEL_WAIT -> cancel(request.getCancelWait());
            case RETURN_DELEGATION -> endDelegation(request.getReturnDelegation());
            case DROP_HOLDER, REQUEST_NOT_SET -> throw new IllegalStateException("lock request of a newer version");
        }
    }

    private Optional<LockHolderRecord> holder() {
        return ContentsTables.LOCK_HOLDERS.get(state.changes(), request.getHolder());
    }

    /** The first lock starts a lease; every later request must carry its id. */
    private void requireLease() {
        Optional<LockHolderRecord> existing = holder();
        boolean live = existing.filter(record -> !record.getEnding()).isPresent();
        long lease = live ? existing.get().getLease() : 0;
        boolean begins = request.getLease() == 0 && existing.isEmpty() && request.hasAcquire();
        if (!begins && (lease == 0 || (request.getLease() != 0 && request.getLease() != lease))) {
            throw new FsException(
                    Errno.ESTALE,
                    "lock lease " + request.getLease() + " of holder " + Long.toHexString(request.getHolder())
                            + " has ended");
        }
        reply.setLease(lease);
    }

    private void beginLease() {
        if (reply.getLease() == 0) {
            reply.setLease(number);
            putHolder(LockHolderRecord.newBuilder().setLease(number).build());
        }
    }

    private void putHolder(LockHolderRecord record) {
        ContentsTables.LOCK_HOLDERS.put(state.changes(), request.getHolder(), record);
    }

    private Owner owner(long id) {
        return new Owner(request.getHolder(), id);
    }

    private void acquire(AcquireLock acquire) {
        InodeId inode = Files.requireInode(acquire.getInode());
        FileLock wanted = FileLock.of(owner(acquire.getOwner()), acquire.getRange());
        LockTable table = tables.of(inode);
        if (table.tryGrant(wanted)) {
            reply.setResult(LockResult.DONE);
            beginLease();
            if (acquire.getDelegate()) {
                delegate(table);
            }
        } else if (acquire.getWait()) {
            enqueue(table, wanted);
        } else {
            reply.setResult(LockResult.BUSY)
                    .setUndecided(table.delegateOtherThan(request.getHolder()).isPresent());
        }
        finish(inode, table, wanted.owner());
    }

    private void enqueue(LockTable table, FileLock wanted) {
        DeadlockSearch.Result search = DeadlockSearch.run(state.changes(), table, wanted);
        if (search == DeadlockSearch.Result.DEADLOCK) {
            throw new FsException(Errno.EDEADLK, "the lock would wait for its own owner");
        }
        if (search == DeadlockSearch.Result.UNKNOWN && request.getAcquire().getRepeatsUndecided()) {
            reply.setResult(LockResult.BUSY).setUndecided(true);
        } else {
            table.enqueue(number, wanted);
            reply.setResult(LockResult.WAITING).setTicket(number);
            beginLease();
        }
    }

    private void delegate(LockTable table) {
        if (state.changes().at().level() >= FeatureLevel.RELEASE_0_4 && table.canDelegateTo(request.getHolder())) {
            table.delegateTo(new LockTable.Delegate(request.getHolder(), number));
            reply.setDelegatedLocks(MountLocks.of(table).toMessage());
        }
    }

    /** The reply says nothing about the file, because the request needs no capability. */
    private void endDelegation(ReturnDelegation returned) {
        InodeId inode = Files.requireInode(returned.getInode());
        LockTable table = tables.of(inode);
        if (!table.delegate()
                .equals(Optional.of(new LockTable.Delegate(request.getHolder(), returned.getDelegation())))) {
            return;
        }
        if (returned.hasLocks()) {
            MountLocks locks = MountLocks.of(request.getHolder(), returned.getLocks());
            table.endDelegation(locks.held(), locks.waiting());
        } else {
            table.endDelegation();
        }
        grant(inode, table);
        tables.save(inode, table);
    }

    private void release(ReleaseLock release) {
        InodeId inode = Files.requireInode(release.getInode());
        Owner owner = owner(release.getOwner());
        LockTable table = tables.of(inode);
        if (release.getStart() < 0 || release.getEnd() < release.getStart()) {
            throw new FsException(Errno.EINVAL, "unlock: " + release.getStart() + " to " + release.getEnd());
        }
        if (state.changes().at().level() >= FeatureLevel.RELEASE_0_3) {
            table.releaseWithinLimit(owner, release.getFlock(), release.getStart(), release.getEnd());
        } else {
            table.release(owner, release.getFlock(), release.getStart(), release.getEnd());
        }
        finish(inode, table, owner);
    }

    private void releaseOwner(ReleaseOwner release) {
        InodeId inode = Files.requireInode(release.getInode());
        Owner owner = owner(release.getOwner());
        LockTable table = tables.of(inode);
        table.releaseOwner(owner);
        if (release.getWaitsToo()) {
            table.cancelAll(owner);
        }
        finish(inode, table, owner);
    }

    private void cancel(CancelWait cancel) {
        InodeId inode = Files.requireInode(cancel.getInode());
        LockTable table = tables.of(inode);
        if (table.cancel(cancel.getTicket())) {
            tables.save(inode, table);
        } else {
            reply.setResult(LockResult.GRANTED_BEFORE);
        }
    }

    /** Releases an ended mount's locks, a bounded number of files for each command. */
    private void dropHolder() {
        Optional<LockHolderRecord> existing = holder();
        boolean matches = existing.filter(record -> request.getLease() == 0 || record.getLease() == request.getLease())
                .isPresent();
        if (!matches) {
            return;
        }
        List<InodeId> inodes = tables.filesOf(request.getHolder(), ContentsLimits.DROPPED_LOCK_FILES_MAX);
        for (InodeId inode : inodes) {
            LockTable table = tables.of(inode);
            table.releaseHolder(request.getHolder());
            grant(inode, table);
            tables.save(inode, table);
        }
        if (inodes.size() < ContentsLimits.DROPPED_LOCK_FILES_MAX) {
            ContentsTables.LOCK_HOLDERS.delete(state.changes(), request.getHolder());
        } else {
            putHolder(existing.get().toBuilder().setEnding(true).build());
            reply.setMore(true);
        }
    }

    /** Grants waiting requests and puts the file's current attributes into the reply. */
    private void finish(InodeId inode, LockTable table, Owner owner) {
        grant(inode, table);
        tables.save(inode, table);
        table.delegate()
                .filter(mount -> mount.holder() == request.getHolder())
                .ifPresent(mount -> reply.setDelegation(mount.delegation()));
        reply.setOwnerHolds(table.holds(owner))
                .setAttributes(state.file(inode)
                        .map(FileRecord::getAttributes)
                        .orElseGet(() -> FileAttributes.newBuilder()
                                .setInode(inode.value())
                                .build()));
    }

    private void grant(InodeId inode, LockTable table) {
        boolean repeats = state.changes().at().level() >= FeatureLevel.RELEASE_0_3;
        for (LockTable.Waiting granted : repeats ? table.grantAllWaiting() : table.grantWaiting()) {
            reply.addGrants(LockGrant.newBuilder()
                    .setHolder(granted.wanted().owner().holder())
                    .setInode(inode.value())
                    .setTicket(granted.ticket()));
        }
    }
}
