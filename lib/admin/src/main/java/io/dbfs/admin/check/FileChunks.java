package io.dbfs.admin.check;

import io.dbfs.admin.connection.SystemAccess;
import io.dbfs.admin.tree.SystemTree;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.ErasureShape;
import io.dbfs.common.StorageClasses;
import io.dbfs.common.text.Quoting;
import io.dbfs.proto.ChunkInfo;
import io.dbfs.proto.ClusterStatus;
import io.dbfs.proto.ContentsGrpc;
import io.dbfs.proto.DiskPolicy;
import io.dbfs.proto.ErasurePolicy;
import io.dbfs.proto.Extent;
import io.dbfs.proto.FileAttributes;
import io.dbfs.proto.GetExtentsReply;
import io.dbfs.proto.GetExtentsRequest;
import io.dbfs.proto.Inode;
import io.dbfs.proto.InodeType;
import io.dbfs.proto.Shard;
import io.dbfs.proto.StorageClass;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The chunks and inline data of a regular file.
 *
 * @param version counts changes of the contents
 * @param cluster serves the file now
 * @param mirror the other cluster that has a copy
 * @param inlineBytes small pieces that are in the cluster's metadata
 * @param chunks each once, in the order of the file, with the nodes that have a copy
 */
public record FileChunks(
        long inode,
        long version,
        Instant written,
        ClusterStatus cluster,
        Optional<ClusterStatus> mirror,
        int replicas,
        DiskPolicy disks,
        ErasurePolicy erasure,
        long inlineBytes,
        List<ChunkInfo> chunks) {
    /**
     * Asks the supernode and the file's cluster.
     *
     * @param path from the root of the system
     * @throws CommandFailure if there is no such file, or its cluster does not answer
     */
    public static FileChunks of(SystemAccess system, String path) {
        SystemTree.Found found = SystemTree.findAnywhere(system, path);
        Inode inode = found.inode();
        if (inode.getType() != InodeType.REGULAR) {
            throw CommandFailure.failed(
                    Quoting.name(path) + ": not a regular file, so it has no chunks; name a file instead");
        }
        List<ClusterStatus> clusters = system.statusFromLeader().getClustersList();
        ClusterStatus home = clusters.stream()
                .filter(candidate -> candidate.getClusterId() == inode.getHomeCluster())
                .findFirst()
                .orElseThrow(() -> CommandFailure.failed(Quoting.name(path) + ": its cluster " + inode.getHomeCluster()
                        + " is not known, or not selected"));
        Optional<ClusterStatus> partner = clusters.stream()
                .filter(candidate -> candidate.getName().equals(home.getPair().getPartner()))
                .findFirst();
        boolean isReplaced = partner.isPresent() && !home.getPair().getServes();
        return read(
                system,
                found,
                isReplaced ? partner.get() : home,
                // Mirrors do not copy snapshots.
                partner.filter(other -> found.epoch() == 0 && !home.getPair().getDetached())
                        .map(other -> isReplaced ? home : other));
    }

    private static FileChunks read(
            SystemAccess system, SystemTree.Found found, ClusterStatus cluster, Optional<ClusterStatus> mirror) {
        Inode inode = found.inode();
        Map<Long, ChunkInfo> chunks = new LinkedHashMap<>();
        long inlineBytes = 0;
        long offset = 0;
        GetExtentsReply page;
        do {
            page = system.cluster(
                    cluster,
                    ContentsGrpc.getGetExtentsMethod(),
                    GetExtentsRequest.newBuilder()
                            .setInode(inode.getId())
                            .setEpoch(found.epoch())
                            .setLocatePacks(true)
                            .setOffset(offset)
                            .setLength(Long.MAX_VALUE - offset)
                            .build());
            inlineBytes += page.getExtentsList().stream()
                    .filter(Extent::hasInline)
                    .mapToLong(Extent::getLength)
                    .sum();
            page.getChunksList().forEach(chunk -> chunks.putIfAbsent(chunk.getId(), chunk));
            offset = page.getCompleteTo();
        } while (offset < page.getAttributes().getSize());
        FileAttributes file = page.getAttributes();
        // Programs can set any modification time, but the write happened between the creation and the last change.
        long written = Math.max(inode.getBirthNanos(), Math.min(file.getMtimeNanos(), file.getCtimeNanos()));
        // A file without contents gets the class of its inode with its first write.
        StorageClass storage = file.getExists() ? file.getStorageClass() : inode.getStorageClass();
        int replicas = storage.getReplicas();
        return new FileChunks(
                inode.getId(),
                file.getVersion(),
                Instant.EPOCH.plusNanos(written),
                cluster,
                mirror,
                replicas == 0 ? cluster.getReplicas() : replicas,
                storage.hasDisks() ? storage.getDisks() : cluster.getFigures().getDisks(),
                StorageClasses.erasure(storage, cluster.getFigures().getErasure()),
                inlineBytes,
                List.copyOf(chunks.values()));
    }

    /** Returns the files that nodes store for a chunk: its shards, or else its replicas in the same form. */
    static List<Shard> files(ChunkInfo chunk) {
        return chunk.hasStripe()
                ? chunk.getStripe().getShardsList()
                : chunk.getReplicasList().stream()
                        .map(node -> Shard.newBuilder()
                                .setId(chunk.getId())
                                .setNodeId(node)
                                .build())
                        .toList();
    }

    /** Returns the number of shards that no live node has, and of replicas on dead nodes that are not replaced yet. */
    public long absent() {
        return chunks.stream().mapToLong(this::absent).sum();
    }

    private long absent(ChunkInfo chunk) {
        if (!chunk.hasStripe()) {
            return chunk.getDeadReplica() ? Math.max(0, replicas - chunk.getReplicasCount()) : 0;
        }
        return ErasureShape.of(chunk.getStripe()).shards()
                - chunk.getStripe().getShardsList().stream()
                        .filter(shard -> chunk.getReplicasList().contains(shard.getNodeId()))
                        .map(Shard::getIndex)
                        .distinct()
                        .count();
    }
}
