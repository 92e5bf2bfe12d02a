package io.dbfs.supernode.registry;

import io.dbfs.proto.Health;
import io.dbfs.proto.HostLoad;
import io.dbfs.proto.NodeAddress;
import io.dbfs.proto.NodeReport;
import io.dbfs.proto.NodeStatus;
import java.util.concurrent.TimeUnit;

/**
 * A node's state by its last report.
 *
 * @param reported false for a node that is only in its cluster's list: {@code report} then has only its identity, and
 *     {@code unreachableNanos} is a lower bound
 * @param listed what its cluster's list says of it
 * @param shrunkNanos time since its chunks last became fewer, or since its first report
 */
record NodeState(NodeReport report, long unreachableNanos, boolean reported, NodeStatus listed, long shrunkNanos) {
    private static final double LOAD_OF_TRANSFER = 0.02;

    Health health() {
        if (!reported && unreachableNanos < NodeHealth.SUSPECT_NANOS) {
            return Health.HEALTH_UNSPECIFIED;
        }
        return NodeHealth.ofSilence(unreachableNanos);
    }

    boolean healthy() {
        return health() == Health.HEALTHY;
    }

    /** Whether its stored bytes count. */
    boolean counts() {
        return health() != Health.DEAD && !report.getDisk().getMetadataOnly();
    }

    /** Whether its free bytes count. */
    boolean offersSpace() {
        return counts() && !listed.getDrains();
    }

    boolean takesChunks() {
        return healthy() && offersSpace();
    }

    /** Returns the higher of CPU and disk utilization, from 0 to 1. */
    double load() {
        double busiest = Math.max(report.getLoad().getCpu(), report.getLoad().getDiskBusy());
        return Math.min(1, Math.max(0, busiest));
    }

    /**
     * Returns the load as a gateway: the highest of CPU, disk and memory utilization, plus a small amount per transfer.
     */
    double gatewayLoad() {
        HostLoad host = report.getLoad();
        double memory = host.getMemoryTotalBytes() == 0
                ? 0
                : 1 - (double) host.getMemoryAvailableBytes() / host.getMemoryTotalBytes();
        return Math.max(load(), memory) + report.getTransfers() * LOAD_OF_TRANSFER;
    }

    /** Whether it serves files: releases with feature levels do. */
    boolean isGateway() {
        return healthy()
                && report.getKnownLevel() > 0
                && !report.getStopping()
                && !report.getDisk().getChunksOnly();
    }

    NodeAddress address() {
        return NodeAddress.newBuilder()
                .setNodeId(report.getNodeId())
                .setAddress(report.getAddress())
                .build();
    }

    NodeStatus status() {
        return NodeStatus.newBuilder()
                .setNodeId(report.getNodeId())
                .setName(report.getNodeName())
                .setAddress(report.getAddress())
                .setHealth(health())
                .setLeads(report.getLeads() && healthy())
                .setLoad(report.getLoad())
                .setUsableFreeBytes(report.getUsableFreeBytes())
                .setChunkBytes(report.getChunkBytes())
                .setVersion(report.getVersion())
                .setStopped(report.getStopping())
                .setReplica(report.getReplica())
                .setKnownLevel(report.getKnownLevel())
                .setSilentMillis(TimeUnit.NANOSECONDS.toMillis(unreachableNanos))
                .setVotes(listed.getVotes())
                .setDrains(listed.getDrains())
                .setMaintenanceUntilMillis(listed.getMaintenanceUntilMillis())
                .setHost(listed.getHost())
                .setShrunkMillis(TimeUnit.NANOSECONDS.toMillis(shrunkNanos))
                .setProcess(report.getProcess())
                .setStorage(report.getStorage())
                .addAllNeighbors(report.getNeighborsList())
                .setActivity(report.getActivity())
                .setDisk(reported ? report.getDisk() : listed.getDisk())
                .addAllFaults(report.getFaultsList())
                .build();
    }
}
