package io.dbfs.admin.connection;

import io.dbfs.proto.ClusterStatus;
import io.dbfs.proto.GetStatusReply;
import io.dbfs.proto.NodeStatus;
import io.dbfs.proto.ReplicaStatus;
import io.dbfs.proto.SupernodeStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Describes the health of replicas in a status. */
public final class Replicas {
    private Replicas() {}

    /** One word: running, halted, refilling, unreachable, or unknown. */
    public static String state(ReplicaStatus replica) {
        return switch (replica.getState()) {
            case REPLICA_RUNNING, REPLICA_HALTED, REPLICA_REFILLING, REPLICA_UNREACHABLE ->
                replica.getState().name().substring("REPLICA_".length()).toLowerCase(Locale.ROOT);
            case REPLICA_STATE_UNSPECIFIED, UNRECOGNIZED -> "unknown";
        };
    }

    /** Returns the role of a supernode process: leader, voter, learner, or leaving. */
    public static String role(SupernodeStatus supernode) {
        if (supernode.getLeaving()) {
            return "leaving";
        }
        if (supernode.getLeads()) {
            return "leader";
        }
        return supernode.getVotes() ? "voter" : "learner";
    }

    /** Whether the process is running, but its replica does not participate in its group. */
    public static boolean isIdle(ReplicaStatus replica) {
        return switch (replica.getState()) {
            case REPLICA_HALTED, REPLICA_REFILLING -> true;
            case REPLICA_STATE_UNSPECIFIED, REPLICA_RUNNING, REPLICA_UNREACHABLE, UNRECOGNIZED -> false;
        };
    }

    /** Running processes whose replicas do not participate in their groups, with the reasons. */
    public static List<String> notRunning(GetStatusReply status) {
        List<String> idle = new ArrayList<>();
        for (SupernodeStatus supernode : status.getSupernodesList()) {
            if (isIdle(supernode.getReplica())) {
                idle.add("supernode " + supernode.getAddress() + " " + describe(supernode.getReplica()));
            }
        }
        for (ClusterStatus cluster : status.getClustersList()) {
            for (NodeStatus node : cluster.getNodesList()) {
                if (isIdle(node.getReplica())) {
                    idle.add("node " + node.getName() + " " + describe(node.getReplica()));
                }
            }
        }
        return idle;
    }

    private static String describe(ReplicaStatus replica) {
        return "is " + state(replica) + " (" + replica.getDetail() + ")";
    }
}
