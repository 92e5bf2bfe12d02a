package io.dbfs.admin.tree;

import io.dbfs.admin.connection.SystemAccess;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.ErasureShape;
import io.dbfs.common.Progress;
import io.dbfs.common.ReplicaLimits;
import io.dbfs.common.StorageClasses;
import io.dbfs.proto.ClassParts;
import io.dbfs.proto.ClusterStatus;
import io.dbfs.proto.DirectoryEntry;
import io.dbfs.proto.DiskPolicy;
import io.dbfs.proto.ErasurePolicy;
import io.dbfs.proto.GetInodesRequest;
import io.dbfs.proto.Health;
import io.dbfs.proto.Inode;
import io.dbfs.proto.InodeType;
import io.dbfs.proto.ListedNode;
import io.dbfs.proto.MembersGrpc;
import io.dbfs.proto.NamesGrpc;
import io.dbfs.proto.NodeState;
import io.dbfs.proto.NodeStatus;
import io.dbfs.proto.PairStatus;
import io.dbfs.proto.ReadDirectoryReply;
import io.dbfs.proto.SetFileClassesRequest;
import io.dbfs.proto.SetReplicasRequest;
import io.dbfs.proto.SetStorageClassRequest;
import io.dbfs.proto.StorageClass;
import io.dbfs.proto.StripesGrpc;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Changes the number of replicas and the disk policy of clusters and directories. Wherever a directory's number is meant, 0 is the cluster's default. */
public record ReplicaCountAdmin(SystemAccess access) {
    private static final int DISK_CLASSES_LEVEL = 3;

    /** The numbers of directories and files that a change has reached. */
    public record Changed(long directories, long files) {}

    /** Some parts of a storage class. The others stay as each file has them. */
    public record Change(StorageClass storage, ClassParts parts) {}

    /** Returns false before the upgrade is finalized, when a server would take a change of the disks for one of the replicas. */
    public boolean hasDiskClasses() {
        return access.statusFromLeader().getFeatureLevel() >= DISK_CLASSES_LEVEL
                && access.allClusters().stream()
                        .flatMap(cluster -> cluster.getNodesList().stream())
                        .allMatch(node -> node.getVersion().isEmpty() || node.getKnownLevel() >= DISK_CLASSES_LEVEL);
    }

    public void requireDiskClasses() {
        if (!hasDiskClasses()) {
            throw StorageClasses.unsupported();
        }
    }

    /** Sets the default disk policy of a cluster. */
    public void setDisks(ClusterStatus cluster, DiskPolicy disks) {
        access.cluster(cluster, MembersGrpc.getSetDiskPolicyMethod(), disks);
    }

    /** Sets the default erasure policy of a cluster. */
    public void setErasure(ClusterStatus cluster, ErasurePolicy erasure) {
        access.cluster(cluster, StripesGrpc.getSetErasurePolicyMethod(), erasure);
    }

    /** Fails if a cluster cannot place the shape of a policy. Returns nothing for a policy without a shape. */
    public Optional<ErasureForecast> forecast(ClusterStatus cluster, ErasurePolicy erasure) {
        return ErasureShape.of(erasure).map(shape -> ErasureForecast.of(cluster, shape, access.nodes(cluster)));
    }

    /** The same for all clusters in which the files of a directory may be stored. */
    public List<ErasureForecast> forecast(ErasurePolicy erasure) {
        return access.allClusters().stream()
                .filter(ReplicaCountAdmin::isInUse)
                .flatMap(cluster -> forecast(cluster, erasure).stream())
                .toList();
    }

    /** Returns a cluster by its name, or fails with the names that exist. */
    public ClusterStatus cluster(String name) {
        return SystemAccess.named(access.statusFromLeader(), name);
    }

    /** Sets the default of a cluster. */
    public void set(ClusterStatus cluster, int replicas) {
        access.cluster(
                cluster,
                MembersGrpc.getSetReplicasMethod(),
                SetReplicasRequest.newBuilder().setReplicas(replicas).build());
    }

    /** Fails if a cluster has too few hosts for this number, and does not keep as many replicas already. */
    public void requireHosts(int replicas) {
        for (ClusterStatus cluster : access.allClusters()) {
            if (isInUse(cluster) && replicas > cluster.getReplicas()) {
                long hosts = hostsInService(cluster).distinct().count();
                if (replicas > hosts) {
                    throw CommandFailure.failed(
                            ReplicaLimits.tooFewHosts("cluster " + cluster.getName(), replicas, hosts));
                }
            }
        }
    }

    /**
     * Returns the host of each disk that accepts chunks. The status shows a join, a drain or its cancellation only after the cluster's
     * next report, so it is used only if the cluster has no leader.
     */
    private Stream<String> hostsInService(ClusterStatus cluster) {
        if (cluster.getLeader().isEmpty()) {
            return cluster.getNodesList().stream()
                    .filter(node -> node.getHealth() != Health.DEAD
                            && !node.getDrains()
                            && !node.getDisk().getMetadataOnly())
                    .map(NodeStatus::getHost);
        }
        return access.nodes(cluster).stream()
                .filter(node -> node.getRecord().getState() == NodeState.ACTIVE
                        && !node.getRecord().getDisk().getMetadataOnly())
                .map(ListedNode::getHost);
    }

    /** A cluster that does not serve and has no leader gets the classes with the files that it copies when it returns. */
    private static boolean isInUse(ClusterStatus cluster) {
        PairStatus pair = cluster.getPair();
        return pair.getPartner().isEmpty()
                || pair.getServes()
                || (!pair.getDetached() && !cluster.getLeader().isEmpty());
    }

    /** Whether a change would lower the number of a directory or, if it is recursive, of anything below it. */
    public boolean lowers(Inode directory, int replicas, boolean recursive, Progress progress) {
        List<Integer> defaults = access.allClusters().stream()
                .filter(cluster -> cluster.getPair().getPartner().isEmpty()
                        || cluster.getPair().getServes())
                .map(ClusterStatus::getReplicas)
                .toList();
        Predicate<Inode> isLowered = inode -> defaults.stream()
                .anyMatch(usual -> orDefault(replicas, usual)
                        < orDefault(inode.getStorageClass().getReplicas(), usual));
        boolean[] found = {isLowered.test(directory)};
        if (recursive && !found[0]) {
            try (Progress.Step step = progress.start("entries checked", 0)) {
                long _ = DirectoryBatches.visit(
                        directory.getId(),
                        PolicyAdmin.BATCH,
                        (parent, cookie) -> {
                            if (found[0]) {
                                return ReadDirectoryReply.newBuilder()
                                        .setEnd(true)
                                        .build();
                            }
                            ReadDirectoryReply page = read(parent, cookie);
                            found[0] = Stream.concat(inodes(page, InodeType.DIRECTORY), inodes(page, InodeType.REGULAR))
                                    .anyMatch(isLowered);
                            step.add(page.getEntriesCount());
                            return page;
                        },
                        batch -> {});
            }
        }
        return found[0];
    }

    private static int orDefault(int replicas, int usual) {
        return replicas == 0 ? usual : replicas;
    }

    /** Sets the class for new files and subdirectories of a directory. */
    public void set(Inode directory, Change change) {
        setInodes(List.of(directory.getId()), change, directory.getClassUnfinished());
    }

    /**
     * Sets the class of a directory and of all directories and files below it. The directory is marked as unfinished meanwhile, and
     * repeating the call completes an interrupted change. A directory is set before it is read, so new entries are not missed.
     */
    public Changed setBelow(long top, Change change, Progress progress) {
        List<ClusterStatus> clusters = access.allClusters();
        List<Inode> files = new ArrayList<>();
        long[] fileCount = new long[1];
        try (Progress.Step step = progress.start("files", 0)) {
            Runnable flush = () -> {
                setFiles(clusters, files, change);
                fileCount[0] += files.size();
                step.add(files.size());
                files.clear();
            };
            long directories = DirectoryBatches.visit(
                    top,
                    PolicyAdmin.BATCH,
                    (parent, cookie) -> {
                        ReadDirectoryReply page = read(parent, cookie);
                        if (files.size() + page.getEntriesCount() > PolicyAdmin.BATCH) {
                            flush.run();
                        }
                        inodes(page, InodeType.REGULAR).forEach(files::add);
                        return page;
                    },
                    batch -> setInodes(batch, change, batch.contains(top)));
            flush.run();
            setInodes(List.of(top), change, /* unfinished= */ false);
            return new Changed(directories, fileCount[0]);
        }
    }

    private ReadDirectoryReply read(long directory, long afterCookie) {
        return new PolicyAdmin(access).read(directory, afterCookie, /* withInodes= */ true);
    }

    private static Stream<Inode> inodes(ReadDirectoryReply page, InodeType type) {
        return page.getEntriesList().stream()
                .filter(entry -> entry.getType() == type)
                .map(DirectoryEntry::getInode);
    }

    /** Sets the class of up to 1,000 regular files. */
    public void setFiles(List<Long> files, Change change) {
        GetInodesRequest request =
                GetInodesRequest.newBuilder().addAllIds(files).build();
        setFiles(
                access.allClusters(),
                access.supernode(NamesGrpc.getGetInodesMethod(), request).getInodesList(),
                change);
    }

    private void setFiles(List<ClusterStatus> clusters, List<Inode> files, Change change) {
        if (files.isEmpty()) {
            return;
        }
        setInodes(files.stream().map(Inode::getId).toList(), change, /* unfinished= */ false);
        files.stream()
                .collect(Collectors.groupingBy(
                        Inode::getHomeCluster, Collectors.mapping(Inode::getId, Collectors.toList())))
                .forEach((home, inodes) -> {
                    SetFileClassesRequest request = SetFileClassesRequest.newBuilder()
                            .addAllInodes(inodes)
                            .setStorageClass(change.storage())
                            .setParts(change.parts())
                            .build();
                    access.contents(home, MembersGrpc.getSetFileClassesMethod(), request);
                    standby(clusters, home)
                            .ifPresent(other -> access.cluster(other, MembersGrpc.getSetFileClassesMethod(), request));
                });
    }

    /** Returns the side of a home cluster's mirror pair that does not serve, because changes of classes are not in the change log. */
    private static Optional<ClusterStatus> standby(List<ClusterStatus> clusters, int home) {
        return clusters.stream()
                .filter(cluster -> cluster.getClusterId() == home
                        && !cluster.getPair().getPartner().isEmpty())
                .flatMap(cluster -> clusters.stream()
                        .filter(side -> side.equals(cluster)
                                || side.getName().equals(cluster.getPair().getPartner())))
                .filter(side -> !side.getPair().getServes() && isInUse(side))
                .findFirst();
    }

    private void setInodes(List<Long> inodes, Change change, boolean unfinished) {
        access.supernode(
                NamesGrpc.getSetStorageClassMethod(),
                SetStorageClassRequest.newBuilder()
                        .addAllInodes(inodes)
                        .setStorageClass(change.storage())
                        .setParts(change.parts())
                        .setUnfinished(unfinished)
                        .build());
    }
}
