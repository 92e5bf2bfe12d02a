package io.dbfs.client.connection;

import io.dbfs.client.codec.LockCalls;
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
import io.dbfs.common.security.SignedCapability;
import io.dbfs.common.takeover.Intent;
import io.dbfs.rpc.leader.GroupCalls;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Client for one cluster's locks over gRPC. */
final class GrpcLocksClient implements LocksClient {
    /** The cluster stops waiting for the reply after this time. */
    private static final Duration INQUIRY_REPLY_TIMEOUT = Duration.ofSeconds(3);

    private final GroupCalls cluster;
    private final OpStamps stamps;
    private final FileCapabilities capabilities;

    /** {@code stamps} must be shared with the cluster's other client: there is one sequence per client and group. */
    GrpcLocksClient(GroupCalls cluster, OpStamps stamps, FileCapabilities capabilities) {
        this.cluster = cluster;
        this.stamps = stamps;
        this.capabilities = capabilities;
    }

    @Override
    public LockOutcome execute(Intent intent, LockRequest request) {
        return capabilities.with(() -> request.command().files(), rights -> {
            if (request.command() instanceof LockCommand.Acquire acquire && acquire.waits()) {
                cancelEarlierWaits(intent, request, acquire.inode(), rights);
                return stamps.once(intent, cluster, LockCalls.execute(request, rights));
            }
            // Repeating any other command changes nothing.
            return send(request, rights);
        });
    }

    private LockOutcome send(LockRequest request, List<SignedCapability> rights) {
        return stamps.with(id -> cluster.call(LockCalls.execute(request, rights).with(id)));
    }

    /**
     * Cancels the waits that earlier daemons queued for the same request. Their tickets cannot be reused, because a
     * cancelled ticket looks like a granted one. If the lock was granted, the new request finds that its owner holds
     * it.
     */
    private void cancelEarlierWaits(Intent intent, LockRequest request, InodeId inode, List<SignedCapability> rights) {
        while (true) {
            Optional<LockOutcome> earlier = stamps.earlier(intent, cluster, LockCalls.execute(request, rights));
            if (earlier.isEmpty()) {
                return;
            }
            if (earlier.get().result() == LockOutcome.Result.WAITING) {
                LockCommand cancel =
                        new LockCommand.CancelWait(inode, earlier.get().ticket());
                try {
                    var _ = send(
                            new LockRequest(
                                    request.holder(), earlier.get().lease().number(), cancel),
                            rights);
                } catch (FsException e) {
                    // An expired lease has no queued requests.
                    if (e.errno() != Errno.ESTALE) {
                        throw e;
                    }
                }
            }
        }
    }

    @Override
    public Optional<LockConflict> test(long holder, InodeId inode, long owner, Lock lock) {
        return capabilities.with(
                () -> List.of(inode), rights -> cluster.call(LockCalls.test(holder, inode, owner, lock, rights)));
    }

    @Override
    public void settled(long holder, long inquiry) {
        cluster.call(LockCalls.settled(holder, inquiry), cluster.deadlineNanos(INQUIRY_REPLY_TIMEOUT));
    }

    @Override
    public LockEvents keep(LockRenewal renewal, Duration timeout) {
        return capabilities.with(
                () -> renewal.waiting().stream().map(LockRenewal.Waiting::inode).toList(),
                rights -> cluster.call(LockCalls.keep(renewal, rights), cluster.deadlineNanos(timeout)));
    }
}
