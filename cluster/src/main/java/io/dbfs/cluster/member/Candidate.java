package io.dbfs.cluster.member;

import io.dbfs.cluster.contents.state.FailureDomain;
import io.dbfs.proto.NodeAddress;

/**
 * A node that may store a new chunk.
 *
 * @param domain its host and zone
 * @param freeBytes free bytes, less its reserve and the placements on their way to it
 * @param busy its load, 0 to 1
 */
public record Candidate(int nodeId, String address, FailureDomain domain, long freeBytes, double busy) {
    public NodeAddress toAddress() {
        return NodeAddress.newBuilder().setNodeId(nodeId).setAddress(address).build();
    }
}
