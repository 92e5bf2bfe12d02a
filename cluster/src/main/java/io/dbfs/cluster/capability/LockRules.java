package io.dbfs.cluster.capability;

import com.google.protobuf.ByteString;
import io.dbfs.cluster.capability.LimitedCaller.Right;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.proto.ChangesGrpc;
import io.dbfs.proto.KeepLocksRequest;
import io.dbfs.proto.LockRequest;
import io.dbfs.proto.LocksGrpc;
import io.dbfs.proto.SettledRequest;
import io.dbfs.proto.TestLockRequest;
import io.dbfs.proto.WaitingTicket;

/** Rules for a session's locks and invalidation stream. A caller that may read a file may also lock it. */
final class LockRules {
    private LockRules() {}

    static void addTo(CallRules rules) {
        rules.add(LocksGrpc.getExecuteMethod(), LockRules::execute);

        rules.add(LocksGrpc.getTestLockMethod(), LockRules::test);

        rules.add(LocksGrpc.getKeepLocksMethod(), LockRules::keep);

        rules.add(LocksGrpc.getSettledMethod(), LockRules::settled);

        // The stream only reports files that the session has requested with a capability.
        rules.add(
                ChangesGrpc.getWatchMethod(),
                (request, caller) -> request.toBuilder()
                        .setSession(caller.session(request.getSession()))
                        .build());
    }

    private static LockRequest execute(LockRequest request, LimitedCaller caller) {
        switch (request.getRequestCase()) {
            case ACQUIRE -> requireFile(request, request.getAcquire().getInode(), caller);
            case RELEASE -> requireFile(request, request.getRelease().getInode(), caller);
            case RELEASE_OWNER -> requireFile(request, request.getReleaseOwner().getInode(), caller);
            case CANCEL_WAIT -> requireFile(request, request.getCancelWait().getInode(), caller);
            // These affect only what the session already has, even if the file has been deleted.
            case DROP_HOLDER, RETURN_DELEGATION -> {}
            case REQUEST_NOT_SET -> throw new FsException(Errno.EOPNOTSUPP, "lock request unknown to this version");
        }
        LockRequest.Builder checked =
                request.toBuilder().clearCapability().setHolder(caller.session(request.getHolder()));
        if (request.hasOp()) {
            checked.getOpBuilder().setClient(caller.session(request.getOp().getClient()));
        }
        return checked.build();
    }

    private static void requireFile(LockRequest request, long inode, LimitedCaller caller) {
        caller.requireFile(inode, request.getCapability(), Right.READ);
    }

    private static TestLockRequest test(TestLockRequest request, LimitedCaller caller) {
        caller.requireFile(request.getInode(), request.getCapability(), Right.READ);
        return request.toBuilder()
                .setHolder(caller.session(request.getHolder()))
                .build();
    }

    /** The reply has the attributes of files whose locks were granted. */
    private static KeepLocksRequest keep(KeepLocksRequest request, LimitedCaller caller) {
        ContentsRules.requireOneEach(request.getCapabilitiesList(), request.getWaitingCount());
        for (int i = 0; i < request.getWaitingCount(); i++) {
            WaitingTicket waiting = request.getWaiting(i);
            ByteString capability = request.getCapabilities(i);
            caller.requireFile(waiting.getInode(), capability, Right.READ);
        }
        return request.toBuilder()
                .setHolder(caller.session(request.getHolder()))
                .build();
    }

    private static SettledRequest settled(SettledRequest request, LimitedCaller caller) {
        return request.toBuilder()
                .setHolder(caller.session(request.getHolder()))
                .build();
    }
}
