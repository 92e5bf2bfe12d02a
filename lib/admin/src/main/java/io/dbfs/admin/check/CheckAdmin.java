package io.dbfs.admin.check;

import io.dbfs.admin.connection.SystemAccess;
import io.dbfs.admin.tree.MirrorAdmin;
import io.dbfs.admin.tree.SystemTree;
import io.dbfs.common.Progress;
import io.dbfs.proto.ClusterStatus;
import io.dbfs.proto.CollectChunksReply;
import io.dbfs.proto.CollectChunksRequest;
import io.dbfs.proto.ContentsChecksGrpc;
import io.dbfs.proto.GetStatusReply;
import io.dbfs.proto.ListHeldReply;
import io.dbfs.proto.ListHeldRequest;
import io.dbfs.proto.NamespaceChecksGrpc;
import io.dbfs.proto.NodeStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Checks the consistency of the metadata, and collects garbage. */
public record CheckAdmin(SystemAccess access) {
    /** Compares the namespace with the contents, and records the differences in {@code found}. With {@code repair}, deletes orphaned contents. */
    public CheckResult check(boolean repair, Inconsistencies found, Progress progress) {
        GetStatusReply status = access.statusFromLeader();
        List<ClusterStatus> clusters = access.allClusters();
        List<ClusterStatus> homes = clusters.stream()
                .filter(cluster -> !cluster.getPair().getMirror())
                .toList();
        Set<Integer> ids = homes.stream().map(ClusterStatus::getClusterId).collect(Collectors.toSet());

        MissingContentsCheck missing =
                new MissingContentsCheck(access, found, new RollbackAdmin(access).lostPeriods(status));
        missing.reportRetained(progress);
        NameCheck names;
        try (Progress.Step step = progress.start("names", status.getInodes())) {
            names = new NameCheck(ids, found, step, missing::visit);
            names.run(new SystemTree(access), SystemTree.find(access, "/"));
        }
        missing.finish();
        List<String> skipped = compareMirrors(homes, clusters, found, progress);
        new LinkCheck(access, found, progress).run(names.suspects());

        long stored =
                homes.stream().mapToLong(home -> home.getFigures().getFiles()).sum();
        try (Progress.Step step = progress.start("files", stored)) {
            ContentsCheck contents = new ContentsCheck(access, found, step, repair);
            contents.run(homes, progress);
            if (status.getSnapshots().getCount() > 0) {
                new SnapshotCheck(access, found, clusters).run(homes);
            }
            return new CheckResult(names.names(), contents.files(), found.count(), found.listed(), skipped);
        }
    }

    private List<String> compareMirrors(
            List<ClusterStatus> homes, List<ClusterStatus> clusters, Inconsistencies found, Progress progress) {
        List<String> skipped = new ArrayList<>();
        for (ClusterStatus home : homes) {
            MirrorAdmin.standbyOf(home, clusters)
                    .flatMap(standby -> new MirrorCheck(
                                    access,
                                    found,
                                    MirrorAdmin.partnerOf(standby, clusters).orElseThrow(),
                                    standby)
                            .run(progress))
                    .ifPresent(skipped::add);
        }
        return skipped;
    }

    /** Returns the deleted data that still uses space, and starts its collection unless this is a dry run. */
    public GarbageReport collectGarbage(boolean dryRun) {
        GetStatusReply status = access.statusFromLeader();
        ListHeldReply held =
                access.supernode(NamespaceChecksGrpc.getListHeldMethod(), ListHeldRequest.getDefaultInstance());
        return new GarbageReport(
                status.getOrphans(),
                held.getMountsList().stream()
                        .map(mount ->
                                new GarbageReport.Holder(mount.getHost(), mount.getMountPoint(), mount.getFiles()))
                        .toList(),
                status.getReleasesPending(),
                status.getClustersList().stream()
                        .filter(cluster -> !MirrorAdmin.isStoppedStandby(cluster))
                        .map(cluster -> collect(cluster, dryRun))
                        .toList());
    }

    private GarbageReport.Cluster collect(ClusterStatus cluster, boolean dryRun) {
        CollectChunksReply reply = access.cluster(
                cluster,
                ContentsChecksGrpc.getCollectChunksMethod(),
                CollectChunksRequest.newBuilder().setStart(!dryRun).build());
        long stored = cluster.getNodesList().stream()
                .mapToLong(NodeStatus::getChunkBytes)
                .sum();
        return new GarbageReport.Cluster(
                cluster.getName(),
                reply.getFiles(),
                reply.getCopies(),
                Math.max(
                        0,
                        stored
                                - cluster.getFigures().getReferencedBytes()
                                - cluster.getFigures().getSnapshotBytes()),
                cluster.getFigures().getSnapshotBytes(),
                !dryRun);
    }

    /**
     * The result of {@code dbfs fsck}. The JSON format: fields may be added, but not changed or removed.
     *
     * @param found all inconsistencies; not all of them need to be listed
     * @param skipped the checks that could not be completed, each with its reason
     */
    public record CheckResult(
            long names, long files, long found, List<Inconsistency> inconsistencies, List<String> skipped) {}

    /**
     * The data that awaits garbage collection. The JSON format: fields may be added, but not changed or removed.
     *
     * @param heldFiles deleted files that are still open
     * @param waitingFiles deleted files whose contents clusters still have to drop
     */
    public record GarbageReport(long heldFiles, List<Holder> holders, long waitingFiles, List<Cluster> clusters) {
        /** A mount and the number of deleted files that it may have open. At most 1000 are counted. */
        public record Holder(String host, String mountPoint, int files) {}

        /**
         * The garbage in one cluster.
         *
         * @param files dropped files whose extents are being released; at most 10000 are counted
         * @param copies copies of chunks that nodes are to delete; at most 10000 are counted
         * @param unreferencedBytes on the disks of all nodes, beside what files refer to
         * @param searching whether nodes now compare their chunks with the records
         */
        public record Cluster(
                String name, int files, int copies, long unreferencedBytes, long snapshotBytes, boolean searching) {}
    }
}
