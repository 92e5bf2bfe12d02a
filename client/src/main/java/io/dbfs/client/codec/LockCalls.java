package io.dbfs.client.codec;

import io.dbfs.client.model.LockConflict;
import io.dbfs.client.model.LockEvents;
import io.dbfs.client.model.LockOutcome;
import io.dbfs.client.model.LockRenewal;
import io.dbfs.client.model.LockRequest;
import io.dbfs.common.InodeId;
import io.dbfs.common.fs.FileSystem.Lock;
import io.dbfs.common.security.SignedCapability;
import io.dbfs.proto.KeepLocksRequest;
import io.dbfs.proto.LockReply;
import io.dbfs.proto.LocksGrpc;
import io.dbfs.proto.SettledRequest;
import io.dbfs.proto.TestLockRequest;
import io.dbfs.rpc.leader.RemoteCall;
import java.util.List;
import java.util.Optional;

/** Requests to a cluster about file locks. {@code capabilities} as in {@link ContentsCalls}. */
public final class LockCalls {
    private LockCalls() {}

    public static CommandCall<?, LockOutcome> execute(LockRequest request, List<SignedCapability> capabilities) {
        io.dbfs.proto.LockRequest.Builder message =
                LockCodec.toProto(request).setCapability(CapabilityCalls.one(capabilities));
        return new CommandCall<>(
                // Negative, unlike the fingerprints of commands on contents.
                () -> -message.getRequestCase().getNumber(),
                id -> RemoteCall.of(
                        LocksGrpc.getExecuteMethod(),
                        message.setOp(OperationCodec.toProto(id)).build()),
                LockReply.parser(),
                LockCodec::outcome);
    }

    public static RemoteCall<Optional<LockConflict>> test(
            long holder, InodeId inode, long owner, Lock lock, List<SignedCapability> capabilities) {
        TestLockRequest request = TestLockRequest.newBuilder()
                .setHolder(holder)
                .setInode(inode.value())
                .setOwner(owner)
                .setRange(LockCodec.toProto(lock))
                .setCapability(CapabilityCalls.one(capabilities))
                .build();
        return RemoteCall.of(LocksGrpc.getTestLockMethod(), request).map(LockCodec::conflict);
    }

    public static RemoteCall<?> settled(long holder, long inquiry) {
        SettledRequest request = SettledRequest.newBuilder()
                .setHolder(holder)
                .setInquiry(inquiry)
                .build();
        return RemoteCall.of(LocksGrpc.getSettledMethod(), request);
    }

    public static RemoteCall<LockEvents> keep(LockRenewal renewal, List<SignedCapability> capabilities) {
        KeepLocksRequest request = LockCodec.toProto(renewal)
                .addAllCapabilities(CapabilityCalls.all(capabilities))
                .build();
        return RemoteCall.of(LocksGrpc.getKeepLocksMethod(), request).map(LockCodec::news);
    }
}
