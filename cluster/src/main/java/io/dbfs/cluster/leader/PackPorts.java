package io.dbfs.cluster.leader;

import io.dbfs.cluster.chunk.ReplicaIo;
import java.util.concurrent.Executor;

/**
 * The node resources with which a leader reads and writes packs.
 *
 * @param readers run the reads for clients; they may block, and have a bounded queue
 * @param throttle returns when background work may continue
 */
public record PackPorts(ReplicaIo io, Executor readers, Runnable throttle) {}
