package io.dbfs.admin.check;

import io.dbfs.admin.connection.SystemAccess;
import io.dbfs.admin.node.ClusterNode;
import io.dbfs.admin.node.NodeAdmin;
import io.dbfs.admin.tree.PathFinder;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.Progress;
import io.dbfs.proto.AssessLossReply;
import io.dbfs.proto.AssessLossRequest;
import io.dbfs.proto.ClusterStatus;
import io.dbfs.proto.ContentsGrpc;
import io.dbfs.proto.Health;
import io.dbfs.proto.LostChunk;
import io.dbfs.proto.NodeRecord;
import io.dbfs.proto.NodeState;
import io.dbfs.proto.SupernodeStatus;
import io.dbfs.rpc.HostPort;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Queries the clusters to predict the effect of losing nodes. */
record LossForecast(SystemAccess system, Progress progress) {
    /**
     * Predicts the effect of losing all of these at once.
     *
     * @param names of nodes, hosts, zones or clusters
     * @throws CommandFailure if one of them is unknown
     */
    Forecast of(List<String> names) {
        List<ClusterNode> all = new NodeAdmin(system).list();
        List<SupernodeStatus> processes = system.status().getSupernodesList();
        for (String name : names) {
            if (all.stream().noneMatch(node -> isNamed(node, name))
                    && processes.stream().noneMatch(process -> isNamed(process, name, all))) {
                NodeAdmin.refuseNumber(name, all);
                throw CommandFailure.failed("no node, host, zone or cluster is named " + name + " (available: "
                        + Stream.concat(
                                        all.stream().flatMap(LossForecast::namesOf),
                                        processes.stream().map(SupernodeStatus::getAddress))
                                .distinct()
                                .sorted()
                                .collect(Collectors.joining(", "))
                        + ")");
            }
        }
        Map<ClusterStatus, List<ClusterNode>> lost = new LinkedHashMap<>();
        Predicate<ClusterNode> isLost = selection(all, names);
        all.stream()
                .filter(isLost)
                .forEach(node -> lost.computeIfAbsent(node.cluster(), cluster -> new ArrayList<>())
                        .add(node));
        List<ClusterNode> left = all.stream().filter(isLost.negate()).toList();
        SupernodeLoss supernode =
                SupernodeLoss.of(processes, process -> names.stream().anyMatch(name -> isNamed(process, name, all)));
        return new Forecast(
                supernode,
                lost.entrySet().stream()
                        .map(entry -> report(
                                entry.getKey(), entry.getValue(), left, /* forGood= */ false, supernode.keepsQuorum()))
                        .toList());
    }

    /**
     * Predicts the effect of removing a node without draining it. The node may be dead; files that only it stores are
     * then lost.
     */
    LossReport ofRemoval(ClusterNode node) {
        return report(
                node.cluster(),
                List.of(node),
                new NodeAdmin(system)
                        .list().stream().filter(other -> !isSame(other, node)).toList(),
                true,
                true);
    }

    /** Ignores the statistics, which may have been sampled at different times. */
    private static boolean isSame(ClusterNode first, ClusterNode second) {
        return first.cluster().getClusterId() == second.cluster().getClusterId()
                && first.name().equals(second.name());
    }

    /** A node that stores only metadata is named after its host, so its name selects all disks of its process. */
    private static Predicate<ClusterNode> selection(List<ClusterNode> all, List<String> names) {
        Set<String> processes = all.stream()
                .map(node -> node.listed().getRecord())
                .filter(node -> node.getDisk().getMetadataOnly() && names.contains(node.getName()))
                .map(NodeRecord::getAddress)
                .collect(Collectors.toSet());
        return node -> processes.contains(node.listed().getRecord().getAddress())
                || names.stream().anyMatch(name -> isNamed(node, name));
    }

    private static Stream<String> namesOf(ClusterNode node) {
        return Stream.of(
                        node.name(),
                        node.listed().getHost(),
                        node.listed().getRecord().getZone(),
                        node.cluster().getName())
                .filter(name -> !name.isEmpty());
    }

    private static boolean isNamed(ClusterNode node, String name) {
        return namesOf(node).anyMatch(name::equals);
    }

    /** A supernode process is known only by its address, so its host name and zone are those of the nodes with the same IP address. */
    private static boolean isNamed(SupernodeStatus process, String name, List<ClusterNode> nodes) {
        String host = HostPort.parse(process.getAddress()).host();
        return name.equals(process.getAddress())
                || name.equals(host)
                || nodes.stream()
                        .map(ClusterNode::listed)
                        .filter(node -> HostPort.parse(node.getRecord().getAddress())
                                .host()
                                .equals(host))
                        .anyMatch(node -> name.equals(node.getHost())
                                || name.equals(node.getRecord().getZone()));
    }

    /** @param left nodes of all clusters that would not be lost */
    private LossReport report(
            ClusterStatus cluster,
            List<ClusterNode> lost,
            List<ClusterNode> left,
            boolean forGood,
            boolean supernodeKeepsQuorum) {
        List<ClusterNode> alive = left.stream()
                .filter(node -> node.cluster().getClusterId() == cluster.getClusterId())
                .filter(node -> node.listed().getHealth() != Health.DEAD)
                .toList();
        List<ClusterNode> others = alive.stream()
                .filter(node -> !node.listed().getRecord().getDisk().getMetadataOnly())
                .toList();
        boolean losesMetadata = alive.stream().allMatch(node -> node.listed().getOutsideGroup());
        Set<Long> inodes = new LinkedHashSet<>();
        long lastCopies = 0;
        long bytesToCopy = 0;
        List<ClusterNode> accepting = others.stream()
                .filter(node -> node.listed().getRecord().getState() != NodeState.LEAVING)
                .toList();
        long freeBytes = accepting.stream()
                .mapToLong(node -> node.listed().getUsableFreeBytes())
                .sum();
        AssessLossRequest.Builder request = AssessLossRequest.newBuilder().setForGood(forGood);
        lost.forEach(node -> request.addNodes(node.listed().getRecord().getNodeId()));
        AssessLossReply page;
        long stored =
                lost.stream().mapToLong(node -> node.listed().getChunkBytes()).sum();
        try (Progress.Step step = progress.start(Progress.BYTES, stored)) {
            do {
                page = system.cluster(cluster, ContentsGrpc.getAssessLossMethod(), request.build());
                page.getLostList().stream().map(LostChunk::getInodesList).forEach(inodes::addAll);
                lastCopies += page.getLastCopies();
                bytesToCopy += page.getBytesToCopy();
                freeBytes += page.getReleasedBytes();
                step.add(page.getSeenBytes());
                request.setAfter(page.getNext());
            } while (page.hasNext() && inodes.size() <= LossReport.FILES_MAX);
        }
        Optional<ClusterStatus> mirror = mirror(cluster, left);
        return new LossReport(
                cluster.getName(),
                lost.stream().map(ClusterNode::name).sorted().toList(),
                page.getKeepsMajority(),
                paths(inodes.stream().limit(LossReport.FILES_MAX).toList()),
                inodes.size() > LossReport.FILES_MAX,
                losesMetadata ? cluster.getFigures().getFiles() : 0,
                cluster.getFigures().getChunksLost(),
                lastCopies,
                bytesToCopy,
                freeBytes,
                mirror.map(ClusterStatus::getName).orElse(null),
                mirror.map(other -> other.getPair().getLag().getFiles()).orElse(0L),
                supernodeKeepsQuorum,
                alive.stream()
                        .filter(node -> node.listed().getHealth() == Health.SUSPECT)
                        .map(ClusterNode::name)
                        .sorted()
                        .toList(),
                accepting.size() >= cluster.getReplicas());
    }

    /** Returns the cluster's partner if it has copies of all files, and would keep these and its quorum. */
    private Optional<ClusterStatus> mirror(ClusterStatus cluster, List<ClusterNode> left) {
        return left.stream()
                .filter(node -> node.listed().getHealth() == Health.HEALTHY)
                .map(ClusterNode::cluster)
                .filter(other -> other.getPair().getPartner().equals(cluster.getName())
                        && !other.getPair().getServes()
                        && other.getPair().hasLag()
                        && !other.getPair().getLag().getCompares()
                        && other.getFigures().getChunksLost() == 0)
                .findFirst()
                .filter(other -> survives(other, left));
    }

    private boolean survives(ClusterStatus cluster, List<ClusterNode> left) {
        Set<Integer> remaining = left.stream()
                .filter(node -> node.cluster().getClusterId() == cluster.getClusterId())
                .map(node -> node.listed().getRecord().getNodeId())
                .collect(Collectors.toSet());
        AssessLossRequest.Builder request = AssessLossRequest.newBuilder();
        system.nodes(cluster).stream()
                .map(node -> node.getRecord().getNodeId())
                .filter(node -> !remaining.contains(node))
                .forEach(request::addNodes);
        boolean isMore = request.getNodesCount() > 0;
        while (isMore) {
            AssessLossReply page = system.cluster(cluster, ContentsGrpc.getAssessLossMethod(), request.build());
            if (!page.getKeepsMajority() || page.getLostCount() > 0) {
                return false;
            }
            isMore = page.hasNext();
            request.setAfter(page.getNext());
        }
        return true;
    }

    /** An unlinked file that is still open is shown by its number. */
    private List<String> paths(List<Long> inodes) {
        Map<Long, List<String>> found = PathFinder.find(system, inodes, progress);
        return inodes.stream()
                .map(inode -> found.getOrDefault(inode, List.of("inode " + Long.toUnsignedString(inode)))
                        .get(0))
                .sorted()
                .toList();
    }
}
