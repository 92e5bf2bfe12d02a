package io.dbfs.cluster.leader;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.cluster.contents.Machine;
import io.dbfs.cluster.contents.state.ContentsView;
import io.dbfs.cluster.member.ContentsGroup;
import io.dbfs.cluster.member.NodeMonitor;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.proto.SetReplicasRequest;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class ReplicaChangesTest {
    @Test
    void noReplicaIsDroppedUntilARestartedNodeHasReportedWhatItLost() {
        Machine machine = new Machine();
        machine.raise(FeatureLevel.RELEASE_0_4);
        ContentsGroup group = machine.contentsGroup();
        NodeMonitor nodes = new NodeMonitor(() -> 0, Duration.ofHours(1), Duration.ofHours(1), Duration.ofHours(1));
        nodes.begin(group.readNow(ContentsView::nodes));
        Set<Integer> audited = new HashSet<>(Set.of(2, 3, 4));
        ReplicaChanges changes = new ReplicaChanges(group, nodes, new ChunkIds(group).reserved(), audited::contains);
        changes.set(SetReplicasRequest.newBuilder().setReplicas(1).build()).join();

        changes.tick();
        assertTrue(group.read(ContentsView::cluster).join().hasReview());

        audited.add(1);
        changes.tick();
        assertFalse(group.read(ContentsView::cluster).join().hasReview());
    }
}
