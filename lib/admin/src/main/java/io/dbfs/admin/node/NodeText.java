package io.dbfs.admin.node;

import io.dbfs.admin.status.Verdict;
import io.dbfs.common.DiskClasses;
import io.dbfs.common.DiskFaults;
import io.dbfs.common.config.Quantities;
import io.dbfs.proto.ClusterStatus;
import io.dbfs.proto.DiskFacts;
import io.dbfs.proto.Health;
import io.dbfs.proto.ListedNode;
import io.dbfs.proto.NodeState;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Formats the state of a node as text. */
public final class NodeText {
    /** The role of a node that has no replica of the metadata. */
    public static final String NO_ROLE = "storage";

    /** The health of a node whose process has taken its disk out of service. */
    public static final String DISK_FAILED = "disk failed";

    private static final long MILLIS_PER_MINUTE = 60_000;

    private NodeText() {}

    /** Returns the node's state as the cluster's leader sees it. It is also the value of {@code state} in JSON. */
    public static String state(ListedNode node) {
        if (node.getRecord().getState() == NodeState.LEAVING) {
            if (isDrained(node)) {
                return "drained";
            }
            return (node.getRecord().getDrained() ? "being drained" : "being removed") + left(node);
        }
        if (node.getRecord().getState() == NodeState.GONE) {
            return "DEAD";
        }
        return health(node) + maintenance(node);
    }

    /** As {@link #state}, but also says if a node that is drained or being removed is unreachable or in maintenance. */
    public static String stateInDetail(ListedNode node) {
        if (node.getRecord().getState() != NodeState.LEAVING) {
            return state(node);
        }
        return state(node) + (isUnreachable(node) ? " (" + health(node) + ")" : "") + maintenance(node);
    }

    /** Returns whether the node was stopped or does not respond to the cluster's leader. */
    public static boolean isUnreachable(ListedNode node) {
        return node.getRecord().getStopped() || node.getHealth() == Health.SUSPECT || node.getHealth() == Health.DEAD;
    }

    /** Returns the state of a node whose disk is out of service, which the cluster's leader only sees as unreachable. */
    public static String stateWithFailedDisk(ListedNode node) {
        NodeState state = node.getRecord().getState();
        if (state == NodeState.GONE) {
            return withFailedDisk(state(node));
        }
        return (state == NodeState.LEAVING ? withFailedDisk(state(node)) : DISK_FAILED) + maintenance(node);
    }

    /** Adds to a state that the node's disk has failed. */
    public static String withFailedDisk(String state) {
        return state + " (" + DISK_FAILED + ")";
    }

    private static String maintenance(ListedNode node) {
        long millis = node.getMaintenanceMillis();
        return millis == 0
                ? ""
                : ", in maintenance for " + (millis + MILLIS_PER_MINUTE - 1) / MILLIS_PER_MINUTE + " min";
    }

    public static Verdict verdict(ListedNode node) {
        if (node.getRecord().getState() == NodeState.GONE || node.getHealth() == Health.DEAD) {
            return Verdict.PROBLEM;
        }
        boolean stays = node.getRecord().getState() != NodeState.LEAVING
                && node.getMaintenanceMillis() == 0
                && !node.getRecord().getStopped();
        return stays && node.getHealth() == Health.HEALTHY ? Verdict.OK : Verdict.WARNING;
    }

    private static String health(ListedNode node) {
        if (node.getRecord().getStopped()) {
            return "stopped, expected back";
        }
        return node.getHealth() == Health.HEALTHY
                ? "healthy"
                : node.getHealth().name().toLowerCase(Locale.ROOT) + ", " + unreachable(node.getSilentMillis());
    }

    public static String unreachable(long millis) {
        return "unreachable for " + millis / 1000 + " s";
    }

    /** Returns the node's host, with the zone if one is named. */
    public static String place(ListedNode node) {
        String zone = node.getRecord().getZone();
        return zone.isEmpty() ? node.getHost() : node.getHost() + " (" + zone + ")";
    }

    /** Returns the node's role in the cluster's Raft group. */
    public static String role(ListedNode node) {
        if (node.getLeads()) {
            return "leader";
        }
        if (node.getOutsideGroup()) {
            return NO_ROLE;
        }
        return node.getVotes() ? "voter" : "learner";
    }

    /** Returns the class of a disk, and whether it is reserved for metadata. */
    public static String disk(DiskFacts disk) {
        String name = DiskClasses.text(disk.getDiskClass());
        return (name.isEmpty() ? "-" : name) + (disk.getMetadataOnly() ? " (metadata)" : "");
    }

    /** Returns a line for each disk that is out of service. */
    public static String faults(ClusterStatus cluster) {
        return DiskFaults.of(cluster).entrySet().stream()
                .map(disk -> "Disk " + disk.getKey() + " is out of service: " + disk.getValue() + "\n")
                .collect(Collectors.joining());
    }

    /** Groups nodes by host, and otherwise keeps their order. */
    public static <T> List<T> byHost(List<T> nodes, Function<T, String> host) {
        return nodes.stream()
                .collect(Collectors.groupingBy(host, LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .flatMap(List::stream)
                .toList();
    }

    /** Returns whether the node accepts no data and the cluster no longer depends on it. */
    public static boolean isDrained(ListedNode node) {
        return node.getRecord().getState() == NodeState.LEAVING
                && node.getRecord().getDrained()
                && !node.getHoldsChunks();
    }

    /** A new leader does not know the remaining bytes yet. */
    private static String left(ListedNode node) {
        return node.getChunkBytes() == 0 ? "" : ", " + Quantities.describeBytes(node.getChunkBytes()) + " left";
    }
}
