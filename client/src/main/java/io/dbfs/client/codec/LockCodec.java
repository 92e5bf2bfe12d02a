package io.dbfs.client.codec;

import io.dbfs.client.model.LockCommand;
import io.dbfs.client.model.LockConflict;
import io.dbfs.client.model.LockEvents;
import io.dbfs.client.model.LockOutcome;
import io.dbfs.client.model.LockRenewal;
import io.dbfs.client.model.LockRequest;
import io.dbfs.common.InodeId;
import io.dbfs.common.LockHolder;
import io.dbfs.common.fs.FileSystem.Lock;
import io.dbfs.machine.lock.MountLocks;
import io.dbfs.proto.AcquireLock;
import io.dbfs.proto.CancelWait;
import io.dbfs.proto.DropHolder;
import io.dbfs.proto.KeepLocksReply;
import io.dbfs.proto.KeepLocksRequest;
import io.dbfs.proto.LockMode;
import io.dbfs.proto.LockRange;
import io.dbfs.proto.LockReply;
import io.dbfs.proto.LockResult;
import io.dbfs.proto.ReleaseLock;
import io.dbfs.proto.ReleaseOwner;
import io.dbfs.proto.ReturnDelegation;
import io.dbfs.proto.TestLockReply;
import io.dbfs.proto.WaitingTicket;
import java.util.Optional;

/** Converts lock requests and replies. */
final class LockCodec {
    private LockCodec() {}

    /** Converts the request without its operation id. */
    static io.dbfs.proto.LockRequest.Builder toProto(LockRequest request) {
        io.dbfs.proto.LockRequest.Builder translated = io.dbfs.proto.LockRequest.newBuilder()
                .setHolder(request.holder())
                .setLease(request.lease());
        LockCommand command = request.command();
        if (command instanceof LockCommand.Acquire acquire) {
            translated.setAcquire(AcquireLock.newBuilder()
                    .setInode(acquire.inode().value())
                    .setOwner(acquire.owner())
                    .setRange(toProto(acquire.lock()))
                    .setWait(acquire.waits())
                    .setDelegate(acquire.delegate())
                    .setRepeatsUndecided(true));
        } else if (command instanceof LockCommand.Release release) {
            translated.setRelease(ReleaseLock.newBuilder()
                    .setInode(release.inode().value())
                    .setOwner(release.owner())
                    .setFlock(release.lock().flock())
                    .setStart(release.lock().start())
                    .setEnd(release.lock().end()));
        } else if (command instanceof LockCommand.ReleaseOwner release) {
            translated.setReleaseOwner(ReleaseOwner.newBuilder()
                    .setInode(release.inode().value())
                    .setOwner(release.owner())
                    .setWaitsToo(release.waitsToo()));
        } else if (command instanceof LockCommand.CancelWait cancel) {
            translated.setCancelWait(
                    CancelWait.newBuilder().setInode(cancel.inode().value()).setTicket(cancel.ticket()));
        } else if (command instanceof LockCommand.DropHolder) {
            translated.setDropHolder(DropHolder.getDefaultInstance());
        } else if (command instanceof LockCommand.ReturnDelegation returned) {
            ReturnDelegation.Builder message = translated
                    .getReturnDelegationBuilder()
                    .setInode(returned.inode().value())
                    .setDelegation(returned.delegation());
            returned.locks().ifPresent(locks -> message.setLocks(locks.toMessage()));
        }
        return translated;
    }

    static LockOutcome outcome(LockReply reply) {
        return new LockOutcome(
                reply.getUndecided() ? LockOutcome.Result.UNDECIDED : result(reply.getResult()),
                reply.getTicket(),
                new LockOutcome.Lease(reply.getLease(), reply.getLeaseMillis()),
                reply.getOwnerHolds(),
                reply.hasAttributes() ? InodeCodec.contents(reply.getAttributes()) : null,
                reply.getMore(),
                reply.getRetry(),
                reply.getDelegation(),
                reply.hasDelegatedLocks()
                        ? Optional.of(MountLocks.of(MountLocks.THIS_MOUNT, reply.getDelegatedLocks()))
                        : Optional.empty());
    }

    static Optional<LockConflict> conflict(TestLockReply reply) {
        if (!reply.hasConflict()) {
            return Optional.empty();
        }
        Optional<LockHolder> holder = reply.getHolder() == 0
                ? Optional.empty()
                : Optional.of(new LockHolder(reply.getHolder(), reply.getHolderPid()));
        return Optional.of(new LockConflict(lock(reply.getConflict()), holder, reply.getUndecided()));
    }

    private static LockOutcome.Result result(LockResult result) {
        return switch (result) {
            case DONE -> LockOutcome.Result.DONE;
            case BUSY -> LockOutcome.Result.BUSY;
            case WAITING -> LockOutcome.Result.WAITING;
            case GRANTED_BEFORE -> LockOutcome.Result.GRANTED_BEFORE;
            case UNRECOGNIZED -> throw new IllegalArgumentException("result of a lock request: " + result);
        };
    }

    static LockRange toProto(Lock lock) {
        return LockRange.newBuilder()
                .setFlock(lock.flock())
                .setMode(lock.exclusive() ? LockMode.EXCLUSIVE : LockMode.SHARED)
                .setStart(lock.start())
                .setEnd(lock.end())
                .setPid(lock.pid())
                .build();
    }

    private static Lock lock(LockRange range) {
        return new Lock(
                range.getFlock(),
                range.getMode() == LockMode.EXCLUSIVE,
                range.getStart(),
                range.getEnd(),
                range.getPid());
    }

    static KeepLocksRequest.Builder toProto(LockRenewal renewal) {
        KeepLocksRequest.Builder request = KeepLocksRequest.newBuilder()
                .setHolder(renewal.holder())
                .setLease(renewal.lease())
                .setHoldMillis(Math.toIntExact(renewal.holdFor().toMillis()))
                .setSettles(true);
        renewal.waiting()
                .forEach(waiting -> request.addWaiting(WaitingTicket.newBuilder()
                        .setInode(waiting.inode().value())
                        .setTicket(waiting.ticket())));
        return request;
    }

    static LockEvents news(KeepLocksReply reply) {
        return new LockEvents(
                reply.getGrantedList().stream()
                        .map(grant -> new LockEvents.Grant(
                                grant.getTicket(), InodeCodec.contents(grant.getAttributes()), /* local= */ false))
                        .toList(),
                reply.getSettleList().stream()
                        .map(inquiry -> new LockEvents.Inquiry(
                                inquiry.getId(), new InodeId(inquiry.getInode()), inquiry.getDelegation()))
                        .toList(),
                reply.getRecallsAll());
    }
}
