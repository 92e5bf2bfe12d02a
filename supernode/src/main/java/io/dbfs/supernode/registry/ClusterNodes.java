package io.dbfs.supernode.registry;

import io.dbfs.proto.Health;
import io.dbfs.proto.NodeReport;
import io.dbfs.proto.NodeStatus;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The nodes of one cluster: those that reported, and those that are only in the cluster's own list, because they may have died
 * before this supernode led. Guarded by the registry's lock.
 */
final class ClusterNodes {
    private final Map<Integer, Entry> nodes = new TreeMap<>();
    /** The nodes in the cluster's own list, by ID. */
    private Map<Integer, NodeStatus> listed = Map.of();

    private long listedNanos;
    private long listedTerm;
    private String listedUuid = "";

    void onReport(NodeReport report, long nowNanos) {
        Entry before = nodes.get(report.getNodeId());
        long shrunkNanos = before == null || !before.reported || report.getChunkBytes() < before.report.getChunkBytes()
                ? nowNanos
                : before.shrunkNanos;
        nodes.put(report.getNodeId(), new Entry(report, nowNanos, /* reported= */ true, shrunkNanos));
        // A cluster that has started again with empty directories counts its terms from the beginning.
        boolean isNewest =
                report.getTerm() >= listedTerm || !report.getClusterUuid().equals(listedUuid);
        if (report.getMembersCount() > 0 && isNewest) {
            list(report, nowNanos);
        }
    }

    private void list(NodeReport report, long nowNanos) {
        listedTerm = report.getTerm();
        listedUuid = report.getClusterUuid();
        listedNanos = nowNanos;
        listed = report.getMembersList().stream()
                .collect(Collectors.toUnmodifiableMap(
                        NodeStatus::getNodeId, Function.identity(), (first, second) -> second));
        for (NodeStatus member : report.getMembersList()) {
            nodes.computeIfAbsent(member.getNodeId(), id -> listedOnly(member, nowNanos));
        }
    }

    /**
     * Creates the entry of a node that is listed but has not reported. If the cluster has declared it dead, it has been
     * unreachable for at least {@link NodeHealth#DEAD_NANOS}.
     */
    private static Entry listedOnly(NodeStatus member, long nowNanos) {
        NodeReport report = NodeReport.newBuilder()
                .setNodeId(member.getNodeId())
                .setNodeName(member.getName())
                .setAddress(member.getAddress())
                .setStopping(member.getStopped())
                .build();
        boolean dead = member.getHealth() == Health.DEAD;
        return new Entry(report, dead ? nowNanos - NodeHealth.DEAD_NANOS : nowNanos, /* reported= */ false, nowNanos);
    }

    /**
     * Removes unreachable nodes that the cluster no longer lists. Without a current list, they are removed after an
     * hour.
     */
    void removeUnreachable(long nowNanos) {
        boolean lists = !listed.isEmpty() && nowNanos - listedNanos < NodeHealth.FORGOTTEN_NANOS;
        long limit = lists ? NodeHealth.SUSPECT_NANOS : NodeHealth.FORGOTTEN_NANOS;
        nodes.entrySet().removeIf(node -> {
            boolean member = lists && listed.containsKey(node.getKey());
            return !member && nowNanos - node.getValue().atNanos >= limit;
        });
    }

    boolean isEmpty() {
        return nodes.isEmpty();
    }

    /** Sorted by id. */
    List<NodeState> states(long nowNanos) {
        return nodes.values().stream()
                .map(node -> new NodeState(
                        node.report,
                        nowNanos - node.atNanos,
                        node.reported,
                        listed.getOrDefault(node.report.getNodeId(), NodeStatus.getDefaultInstance()),
                        nowNanos - node.shrunkNanos))
                .toList();
    }

    private record Entry(NodeReport report, long atNanos, boolean reported, long shrunkNanos) {}
}
