package io.dbfs.client.model;

import io.dbfs.common.NodeId;

/**
 * A node that stores, or will store, a replica of a chunk.
 *
 * @param address host:port of its API
 */
public record ChunkReplica(NodeId node, String address) {}
