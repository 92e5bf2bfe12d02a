package io.dbfs.cluster.node;

import io.dbfs.cluster.member.ApiLocator;
import io.dbfs.cluster.member.LeaderSettings;
import io.dbfs.common.SupernodeAddresses;
import io.dbfs.machine.ReplicatedGroup;
import io.dbfs.rpc.wire.WireServer;
import io.dbfs.support.audit.AuditedCalls;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The parts of a node's process, on disk or in memory. The process closes store, group and wire.
 *
 * @param wire server of the wire protocol
 * @param group the replica of the cluster's metadata; absent from a node that only stores chunks
 * @param leader locates the leader for such a node
 * @param supernodes where the supernode is
 * @param first the data directory; absent if it cannot be opened, and the process serves only its further disks
 * @param audit notes what administrators change at the node, and whom it refuses
 * @param hostedServices further services for the node's API port
 * @param failed receives one line with the reason when the process cannot continue
 */
record NodeParts(
        NodeDescription self,
        WireServer wire,
        LeaderSettings settings,
        Optional<DiskParts> first,
        Optional<FurtherDisks.Setup> further,
        Optional<ReplicatedGroup> group,
        Optional<ApiLocator> leader,
        SupernodeAddresses supernodes,

        AuditedCalls audit,
        HostedServices hostedServices,
        Consumer<String> failed) {}
