package io.dbfs.cluster.contents.state;

import io.dbfs.proto.ChunkRecordOrBuilder;
import io.dbfs.proto.ContentsRecordOrBuilder;
import io.dbfs.proto.NodeRecord;
import io.dbfs.proto.NodeState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;

/**
 * Distribution of a chunk's replicas over nodes and hosts.
 *
 * @param copies the replicas that count, in the order in which they were added
 */
record ChunkSpread(List<SurplusPolicy.Copy> copies) {
    ChunkSpread {
        copies = List.copyOf(copies);
    }

    static ChunkSpread of(
            ChunkRecordOrBuilder chunk, IntFunction<Optional<NodeRecord>> nodes, Set<Integer> shortOfSpace) {
        List<SurplusPolicy.Copy> copies = new ArrayList<>();
        for (int id : chunk.getReplicasList()) {
            nodes.apply(id)
                    .filter(node -> node.getState() == NodeState.ACTIVE
                            && !chunk.getDamagedList().contains(id))
                    .map(node -> new SurplusPolicy.Copy(id, FailureDomain.of(node), shortOfSpace.contains(id)))
                    .ifPresent(copies::add);
        }
        return new ChunkSpread(copies);
    }

    /** Whether it has enough replicas, but in fewer zones or on fewer hosts than possible. */
    boolean misplaced(ContentsRecordOrBuilder cluster, int wanted) {
        DomainCount possible = new DomainCount(cluster.getSpreadZones(), cluster.getSpreadHosts());
        DomainCount used =
                DomainCount.of(copies.stream().map(SurplusPolicy.Copy::domain).toList());
        return copies.size() >= wanted && !used.covers(possible.atMost(wanted));
    }

    /** Nodes with surplus replicas. */
    List<Integer> surplus(int wanted) {
        return SurplusPolicy.surplus(copies, wanted);
    }
}
