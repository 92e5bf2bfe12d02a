package io.dbfs.client.chunk;

import io.dbfs.client.model.ChunkReplica;
import io.dbfs.rpc.bulk.ChunkRead;
import java.util.concurrent.Executor;
import java.util.function.Function;

/**
 * What a {@link ReplicatedRead} needs from its transport.
 *
 * @param attempts creates a read from one replica, not started yet
 * @param executor runs the reads, which block
 * @param late reads that a quicker replica takes over
 */
record ReplicaAccess(
        Function<ChunkReplica, ChunkRead> attempts,
        Executor executor,
        LateReads late,
        ReplicaOrder replicas,
        UnusableReplicas unusable,
        BadReplicaListener listener) {}
