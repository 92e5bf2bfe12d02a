package io.dbfs.cluster.member;

import io.dbfs.cluster.contents.state.FailureDomain;
import io.dbfs.proto.DiskClass;
import io.dbfs.proto.NodeAddress;

/**
 * A node that may store a new chunk.
 *
 * @param domain its host and zone
 * @param freeBytes free bytes, less its reserve and the placements on their way to it
 * @param busy its load, 0 to 1
 * @param storedBytes the size of its chunks
 */
public record Candidate(
        int nodeId,
        String address,
        FailureDomain domain,
        long freeBytes,
        double busy,
        DiskClass diskClass,
        long storedBytes) {
    /** A disk is full for its class when chunks take this many times its free space. The rest is for repairs and metadata. */
    private static final int FULL_RATIO = 6;

    /** A node whose class is unknown. */
    public Candidate(int nodeId, String address, FailureDomain domain, long freeBytes, double busy) {
        this(nodeId, address, domain, freeBytes, busy, WantedClass.ANY, 0);
    }

    /** Whether chunks that belong on a class should go to this node. */
    public boolean suits(DiskClass wanted) {
        return hasHeadroom() && (wanted == WantedClass.ANY || wanted == diskClass);
    }

    public boolean hasHeadroom() {
        return freeBytes > storedBytes / FULL_RATIO;
    }

    /** Ranks the node for a chunk of a class. A nearly full disk comes last, even after the disks of another class. */
    public int preference(DiskClass wanted) {
        return (hasHeadroom() ? 1 : 0) + (suits(wanted) ? 1 : 0);
    }

    public NodeAddress toAddress() {
        return NodeAddress.newBuilder().setNodeId(nodeId).setAddress(address).build();
    }
}
