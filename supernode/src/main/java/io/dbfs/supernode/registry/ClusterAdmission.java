package io.dbfs.supernode.registry;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.security.ForeignPeers;
import io.dbfs.common.security.SystemIdentity;
import io.dbfs.common.security.SystemMismatchException;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.names.state.NamesReader;
import io.dbfs.proto.NodeReport;
import io.dbfs.proto.NodeReportReply;
import io.dbfs.rpc.HostPort;
import io.dbfs.supernode.group.SupernodeState;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Decides whether a reporting node belongs to this namespace. The transport has already refused nodes with another system id;
 * these checks also cover nodes that have none yet. Thread-safe; no method blocks.
 */
public final class ClusterAdmission {
    private final SupernodeState state;
    private final SystemIdAssigner ids;
    private final RollbackGuard rollbacks;
    private final ForeignPeers foreignPeers;

    public ClusterAdmission(SupernodeState state, SystemIdAssigner ids, RollbackGuard rollbacks) {
        this.state = state;
        this.ids = ids;
        this.rollbacks = rollbacks;
        this.foreignPeers = ids.identity().foreignPeers();
    }

    /** Completes if the report may take effect, and fails with EXDEV if the node belongs elsewhere. Only for the leader. */
    public CompletableFuture<Void> admit(NodeReport report) {
        return ids.id().thenCompose(id -> {
            Optional<String> refusal = state.readHere(names -> refusal(names, id, report));
            if (refusal.isPresent()) {
                foreignPeers.add(HostPort.parse(report.getAddress()).host(), refusal.get());
                throw new FsException(Errno.EXDEV, refusal.get());
            }
            report.getForeignPeersList().forEach(peer -> foreignPeers.add(peer.getHost(), peer.getDetail()));
            return rollbacks.check(report);
        });
    }

    /** Adds what an admitted node has to store. */
    public void describe(NodeReportReply.Builder reply) {
        reply.setSystemId(state.readHere(NamesReader::namespace).getSystemId()).setInodeMark(rollbacks.mark());
    }

    private static Optional<String> refusal(NamesReader names, String id, NodeReport report) {
        if (SystemIdentity.conflict(id, report.getSystemId())) {
            return Optional.ofNullable(new SystemMismatchException(report.getSystemId(), id).getMessage());
        }
        boolean isRegistered = names.cluster(report.getCluster())
                .filter(cluster -> cluster.getUuid().equals(report.getClusterUuid()))
                .isPresent();
        if (isRegistered) {
            return Optional.empty();
        }
        if (report.getHoldsFiles() && !isForgottenPartner(names, id, report)) {
            return Optional.of(
                    "cluster " + report.getCluster() + " holds files of a namespace that this supernode does not"
                            + " have. Probably the supernode was started without its data directory or restored from a backup that"
                            + " is older than the cluster, or `supernodes` names another system. Start the supernode with its"
                            + " original data, or correct the address");
        }
        // Such a node neither reports whether it holds files, nor understands clients that send a system id.
        if (!id.isEmpty() && !report.getVersion().isEmpty() && report.getKnownLevel() < FeatureLevel.RELEASE_0_3) {
            return Optional.of("cluster " + report.getCluster() + " runs the earlier release " + report.getVersion()
                    + " and is unknown to this supernode. If the supernode was started without its data directory, start it"
                    + " with its original data; otherwise upgrade the cluster's nodes");
        }
        return Optional.empty();
    }

    /** Whether the cluster joined a mirror pair of this system after the backup from which the supernode was restored. */
    private static boolean isForgottenPartner(NamesReader names, String id, NodeReport report) {
        return id.equals(report.getSystemId())
                && names.cluster(report.getDuty().getPartner()).isPresent();
    }
}
