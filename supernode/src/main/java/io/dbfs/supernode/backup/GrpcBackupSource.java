package io.dbfs.supernode.backup;

import com.google.protobuf.ByteString;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.Refusals;
import io.dbfs.proto.ClusterStatus;
import io.dbfs.proto.GetStatusReply;
import io.dbfs.proto.GetStatusRequest;
import io.dbfs.proto.Refusal;
import io.dbfs.proto.RegistryGrpc;
import io.dbfs.raft.GroupNames;
import io.dbfs.raft.backup.BackupSource;
import io.dbfs.rpc.Channels;
import io.dbfs.rpc.TransportFailures;
import io.grpc.CallOptions;
import io.grpc.MethodDescriptor;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The system as a supernode process reaches it for one backup. No call is retried, because the schedule repeats a failed backup. */
final class GrpcBackupSource implements BackupSource {
    /** Shorter than the time after which the leaders close the idle views of the other groups. */
    private static final long DEADLINE_SECONDS = 30;

    private final Leader supernode;
    private final Channels channels;

    private GrpcBackupSource(Leader supernode, Channels channels) {
        this.supernode = supernode;
        this.channels = channels;
    }

    /**
     * Finds the supernode's leader. Does not take ownership of {@code channels}.
     *
     * @throws FsException if none of the processes is the leader
     */
    static BackupSource connect(Channels channels, List<String> supernodes) {
        List<String> failures = new ArrayList<>();
        for (String address : supernodes) {
            Leader candidate = new Server(channels, "supernode " + address, address);
            try {
                var _ = status(candidate);
                return new GrpcBackupSource(candidate, channels);
            } catch (FsException failure) {
                failures.add(failure.getMessage());
            }
        }
        throw new FsException(Errno.EAGAIN, "no supernode leader responded (" + String.join("; ", failures) + ")");
    }

    private static GetStatusReply status(Leader supernode) {
        return supernode.call(RegistryGrpc.getGetStatusMethod(), GetStatusRequest.getDefaultInstance());
    }

    @Override
    public Group supernode() {
        return new Group(GroupNames.SUPERNODE, supernode);
    }

    @Override
    public List<Group> clusters() {
        return clustersToBackUp(status(supernode)).stream()
                .map(cluster -> new Group(
                        GroupNames.ofCluster(cluster.getName()),
                        new Server(channels, "cluster " + cluster.getName(), cluster.getLeader())))
                .toList();
    }

    /**
     * Leaves out a cluster that is down only if its mirror partner serves its files. Backups without any other cluster would rotate away
     * the ones that can restore it.
     */
    static List<ClusterStatus> clustersToBackUp(GetStatusReply status) {
        if (status.getRollback().getSuspected()
                || status.getClustersList().stream()
                        .anyMatch(cluster -> cluster.getFigures().getRollback().getSuspected())) {
            throw new FsException(
                    Errno.EBUSY, "a rollback is suspected, and a new backup would displace one of the newer state");
        }
        List<ClusterStatus> clusters = new ArrayList<>();
        for (ClusterStatus cluster : status.getClustersList()) {
            if (!cluster.getLeader().isEmpty()) {
                clusters.add(cluster);
            } else if (cluster.getPair().getPartner().isEmpty()
                    || cluster.getPair().getServes()) {
                throw new FsException(Errno.EAGAIN, "cluster " + cluster.getName() + " has no leader");
            }
        }
        return clusters;
    }

    @Override
    public String systemId() {
        return status(supernode).getSystemId();
    }

    @Override
    public ByteString recoveryKey() {
        return status(supernode).getEncryption().getRecoveryKey();
    }

    /** One process that is expected to lead its group. */
    private record Server(Channels channels, String name, String address) implements Leader {
        @Override
        public <Q, A> A call(MethodDescriptor<Q, A> method, Q request) {
            A reply;
            try {
                CallOptions options = CallOptions.DEFAULT.withDeadlineAfter(DEADLINE_SECONDS, TimeUnit.SECONDS);
                reply = ClientCalls.blockingUnaryCall(channels.control(address), method, options, request);
            } catch (StatusRuntimeException failure) {
                throw new FsException(Errno.EIO, name + ": " + TransportFailures.reason(failure.getStatus()), failure);
            }
            Refusal refusal = Refusals.in(reply);
            if (Refusals.refused(refusal)) {
                throw new FsException(
                        Errno.EAGAIN, name + ": " + (refusal.getNotLeader() ? "not the leader" : refusal.getMessage()));
            }
            return reply;
        }
    }
}
