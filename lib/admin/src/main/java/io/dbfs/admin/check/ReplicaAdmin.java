package io.dbfs.admin.check;

import io.dbfs.admin.connection.SystemAccess;
import io.dbfs.admin.node.ClusterNode;
import io.dbfs.admin.node.NodeAdmin;
import io.dbfs.admin.tree.SystemTree;
import io.dbfs.admin.tree.UsageRow;
import io.dbfs.admin.tree.UsageWalk;
import io.dbfs.common.Progress;
import io.dbfs.proto.ClusterStatus;
import io.dbfs.proto.Inode;
import io.dbfs.proto.ListedNode;
import io.dbfs.proto.ScrubGrpc;
import io.dbfs.proto.StartScrubReply;
import io.dbfs.proto.StartScrubRequest;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Locates and verifies replicas, and predicts the effect of losing them. Paths start at the root of the system. */
public record ReplicaAdmin(SystemAccess access) {
    /** Returns the metadata of a file, or of a directory with the totals of its tree. */
    public FileDescription describe(String path, Progress progress) {
        Inode inode = SystemTree.find(access, path);
        UsageRow usage = UsageWalk.run(access, inode, path, 0, progress).get(0);
        return switch (inode.getType()) {
            case DIRECTORY -> FileDescription.of(path, inode, usage, null);
            case REGULAR -> FileDescription.of(path, inode, null, FileDescription.Contents.of(chunks(path), usage));
            default -> FileDescription.of(path, inode, null, null);
        };
    }

    /** Returns the chunks of a regular file. */
    public FileChunks chunks(String path) {
        return FileChunks.of(access, path);
    }

    /** Returns where the replicas of a regular file are. */
    public FileCopyReport locate(String path) {
        return new FileLocator(access).locate(path);
    }

    /** Verifies all replicas of a file now, and returns the result for each node. */
    public List<CopyCheck> verify(FileChunks file) {
        return CopyCheck.run(access, access.nodes(file.cluster()), file.chunks());
    }

    /** Starts a scrub on each node that is not scrubbing already. */
    public List<ScrubStart> startScrub() {
        Map<ListedNode, StartScrubRequest> requests = new LinkedHashMap<>();
        new NodeAdmin(access)
                .list()
                .forEach(node -> requests.put(
                        node.listed(),
                        StartScrubRequest.newBuilder().setNodeId(node.id()).build()));
        Map<ListedNode, StartScrubReply> replies = access.each(requests, ScrubGrpc.getStartScrubMethod());
        return requests.keySet().stream()
                .map(node -> new ScrubStart(
                        node.getRecord().getName(),
                        Optional.ofNullable(replies.get(node)).map(reply -> ScrubReport.time(reply.getBeganMillis()))))
                .toList();
    }

    /** The time at which a node began to scrub, which is empty if the node did not respond. */
    public record ScrubStart(String node, Optional<String> began) {}

    /** Returns the progress and results of the scrubs in a cluster. */
    public ScrubReport scrubs(ClusterStatus cluster) {
        return ScrubReport.of(cluster.getName(), NodeScrub.ask(access, access.nodes(cluster)));
    }

    /** Returns the chunks of these clusters that have no readable replica, with their files. */
    public LostReport lost(List<ClusterStatus> clusters, Progress progress) {
        return LostClient.ask(access, clusters, progress);
    }

    /** Predicts the effect of losing these nodes, hosts, zones or clusters. */
    public Forecast forecast(List<String> names, Progress progress) {
        return new LossForecast(access, progress).of(names);
    }

    /** Predicts the effect of removing a node without draining it. */
    public LossReport forecastRemoval(ClusterNode node, Progress progress) {
        return new LossForecast(access, progress).ofRemoval(node);
    }
}
