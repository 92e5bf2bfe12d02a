package io.dbfs.cluster.node;

import io.dbfs.cluster.chunk.ScrubService;
import io.dbfs.cluster.chunk.ServedDisks;
import io.dbfs.cluster.erasure.StripeAccess;
import io.dbfs.common.config.ServerAddress;
import io.dbfs.common.security.SystemIdentity;
import io.dbfs.rpc.leader.GroupCalls;
import io.dbfs.rpc.wire.WirePool;
import java.util.concurrent.ExecutorService;

/**
 * The parts of a process that all its disks use.
 *
 * @param address the address with its actual port
 * @param compactionParts runs the parts of compactions
 */
record SharedParts(
        NodeDescription self,
        ServerAddress address,
        SystemIdentity system,
        WirePool wire,
        GroupCalls leader,
        ClusterContact contact,
        ServedDisks served,
        ScrubService scrubs,
        StripeAccess stripes,
        ExecutorService compactionParts) {}
