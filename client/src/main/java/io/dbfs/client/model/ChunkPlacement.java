package io.dbfs.client.model;

import io.dbfs.common.ChunkId;
import io.dbfs.common.NodeId;
import io.dbfs.common.security.SignedCapability;
import java.util.List;
import java.util.Set;

/**
 * A chunk and the nodes that store it or will store it.
 *
 * @param replicas distinct nodes, in chain order, at least one
 * @param capability grants access to a mount that is limited to an export
 * @param hasDeadReplica whether a further replica is on a dead node, which may return
 * @param slow the nodes with hard disks, if another replica is on an SSD
 * @param layout the shards of an encoded chunk; each of {@code replicas} still serves all of it
 */
public record ChunkPlacement(
        ChunkId chunk,
        List<ChunkReplica> replicas,
        SignedCapability capability,
        boolean hasDeadReplica,
        Set<NodeId> slow,
        ShardLayout layout) {
    public ChunkPlacement {
        replicas = List.copyOf(replicas);
        if (replicas.isEmpty()) {
            throw new IllegalArgumentException("replicas of chunk " + chunk + ": none (expected: at least one)");
        }
    }

    /** A placement that lists all replicas. */
    public ChunkPlacement(ChunkId chunk, List<ChunkReplica> replicas, SignedCapability capability) {
        this(chunk, replicas, capability, /* hasDeadReplica= */ false, Set.of(), ShardLayout.NONE);
    }

    /** A placement without a capability. */
    public ChunkPlacement(ChunkId chunk, List<ChunkReplica> replicas) {
        this(chunk, replicas, SignedCapability.NONE);
    }

    /** The same chunk on some of its nodes, at least one. */
    public ChunkPlacement on(List<ChunkReplica> some) {
        return new ChunkPlacement(chunk, some, capability);
    }
}
