package io.dbfs.admin.check;

import io.dbfs.admin.connection.SystemAccess;
import io.dbfs.admin.tree.DiskPolicyView;
import io.dbfs.admin.tree.ErasurePolicyView;
import io.dbfs.common.ChunkId;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.DiskClasses;
import io.dbfs.common.ErasureShape;
import io.dbfs.proto.ChunkInfo;
import io.dbfs.proto.ClusterStatus;
import io.dbfs.proto.ContentsGrpc;
import io.dbfs.proto.FileAttributes;
import io.dbfs.proto.GetExtentsRequest;
import io.dbfs.proto.Health;
import io.dbfs.proto.ListedNode;
import io.dbfs.proto.NodeRecord;
import io.dbfs.proto.Shard;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Asks the supernode, a file's cluster and its nodes where the file is. */
record FileLocator(SystemAccess system) {
    /**
     * Locates a regular file.
     *
     * @param path from the root of the system
     * @throws CommandFailure if there is none, or its cluster does not answer
     */
    FileCopyReport locate(String path) {
        FileChunks file = FileChunks.of(system, path);
        Map<Integer, NodeScrub> nodes = new HashMap<>();
        NodeScrub.ask(system, system.nodes(file.cluster()))
                .forEach(node -> nodes.put(node.node().getRecord().getNodeId(), node));
        Map<List<?>, CopyGroup> groups = new HashMap<>();
        for (ChunkInfo chunk : file.chunks()) {
            CopyGroup group = group(chunk, file.written(), nodes);
            groups.merge(
                    List.of(group.nodes(), group.missing(), group.damaged(), Optional.ofNullable(group.shards())),
                    group,
                    CopyGroup::and);
        }
        FileCopyReport report = new FileCopyReport(
                path,
                file.inode(),
                file.version(),
                file.cluster().getName(),
                file.replicas(),
                DiskPolicyView.of(file.disks()),
                ErasurePolicyView.of(file.erasure()),
                nodes.values().stream()
                        .map(node -> node.node().getRecord())
                        .filter(node -> node.hasDisk() && !node.getDisk().getMetadataOnly())
                        .collect(Collectors.toMap(
                                NodeRecord::getName,
                                node -> DiskClasses.text(node.getDisk().getDiskClass()))),
                file.inlineBytes(),
                voters(nodes.values(), node -> true),
                voters(nodes.values(), node -> node.getHealth() == Health.DEAD),
                voters(nodes.values(), node -> node.getHealth() == Health.SUSPECT),
                names(nodes.values().stream().filter(FileLocator::isSuspect).toList()),
                hosts(nodes.values()),
                zones(nodes.values()),
                List.copyOf(groups.values()),
                null);
        return file.mirror()
                .map(mirror -> report.with(mirrored(file.inode(), mirror)))
                .orElse(report);
    }

    /** The file's copy in the cluster that does not serve it. */
    private MirroredCopy mirrored(long inode, ClusterStatus mirror) {
        try {
            FileAttributes copy = system.cluster(
                            mirror,
                            ContentsGrpc.getGetExtentsMethod(),
                            GetExtentsRequest.newBuilder()
                                    .setInode(inode)
                                    .setFromMirror(true)
                                    .build())
                    .getAttributes();
            return new MirroredCopy(mirror.getName(), copy.getExists() ? copy.getMirroredVersion() : null);
        } catch (CommandFailure unavailable) {
            return new MirroredCopy(mirror.getName(), null);
        }
    }

    private static List<String> voters(Collection<NodeScrub> nodes, Predicate<ListedNode> filter) {
        return nodes.stream()
                .map(NodeScrub::node)
                .filter(filter.and(ListedNode::getVotes))
                .map(ListedNode::getHost)
                .sorted()
                .toList();
    }

    private static Map<String, String> hosts(Collection<NodeScrub> nodes) {
        Map<String, String> hosts = new TreeMap<>();
        nodes.forEach(node -> hosts.put(name(node), node.node().getHost()));
        return hosts;
    }

    private static Map<String, String> zones(Collection<NodeScrub> nodes) {
        Map<String, String> zones = new TreeMap<>();
        for (NodeScrub node : nodes) {
            String zone = node.node().getRecord().getZone();
            if (!zone.isEmpty()) {
                zones.put(node.node().getHost(), zone);
            }
        }
        return zones;
    }

    private static CopyGroup group(ChunkInfo chunk, Instant written, Map<Integer, NodeScrub> nodes) {
        List<NodeScrub> dead = new ArrayList<>();
        List<NodeScrub> damaged = new ArrayList<>();
        List<NodeScrub> good = new ArrayList<>();
        Map<Integer, String> hostByIndex = new HashMap<>();
        Map<String, String> verified = new TreeMap<>();
        for (Shard file : FileChunks.files(chunk)) {
            NodeScrub node = nodes.get(file.getNodeId());
            ChunkId id = new ChunkId(file.getId());
            if (node == null) {
                continue;
            }
            if (node.node().getHealth() == Health.DEAD) {
                dead.add(node);
            } else if (file.getDamaged() || node.isDamaged(id)) {
                damaged.add(node);
            } else {
                good.add(node);
                if (!isSuspect(node)) {
                    hostByIndex.putIfAbsent(file.getIndex(), node.node().getHost());
                }
                verified.put(
                        name(node),
                        node.verifiedSince(id, written).map(String::valueOf).orElse(CopyGroup.NOT_YET));
            }
        }
        return new CopyGroup(
                names(good),
                distinctHosts(good.stream()),
                distinctHosts(good.stream().filter(node -> !isSuspect(node))),
                names(dead),
                names(damaged),
                verified,
                1,
                chunk.getLength(),
                chunk.hasStripe()
                        ? new CopyGroup.Shards(
                                ErasureShape.of(chunk.getStripe()).toString(),
                                chunk.getStripe().getDataShards(),
                                hostByIndex.values().stream().sorted().toList())
                        : null);
    }

    private static List<String> distinctHosts(Stream<NodeScrub> nodes) {
        return nodes.map(node -> node.node().getHost()).distinct().sorted().toList();
    }

    private static boolean isSuspect(NodeScrub node) {
        return node.node().getHealth() == Health.SUSPECT;
    }

    private static List<String> names(List<NodeScrub> nodes) {
        return nodes.stream().map(FileLocator::name).sorted().toList();
    }

    private static String name(NodeScrub node) {
        return node.node().getRecord().getName();
    }
}
