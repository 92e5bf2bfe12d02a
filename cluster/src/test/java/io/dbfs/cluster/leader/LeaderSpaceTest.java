package io.dbfs.cluster.leader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.cluster.contents.Machine;
import io.dbfs.cluster.contents.state.ContentsView;
import io.dbfs.cluster.member.NodeMonitor;
import io.dbfs.machine.ReplicatedGroup.Member;
import io.dbfs.proto.HeartbeatRequest;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class LeaderSpaceTest {
    private static final Duration NEVER = Duration.ofHours(1);
    private static final List<Member> VOTERS =
            Stream.of(1, 2, 3).map(node -> Member.voter("node-" + node + ":2")).toList();

    private final NodeMonitor nodes = new NodeMonitor(() -> 0, NEVER, NEVER, NEVER);
    private final Set<String> successors = new HashSet<>();
    private final LeaderSpace full = new LeaderSpace(nodes, () -> VOTERS, () -> false, successors::add);

    @Test
    void aFullLeaderYieldsOnlyIfAQuorumHasReportedSpace() {
        nodes.begin(new Machine().contentsGroup().readNow(ContentsView::nodes));
        report(2, 1);
        report(4, 1);
        assertEquals(Set.of(), successors);

        report(3, 1);
        full.tick();
        assertEquals(Set.of("node-2:2", "node-3:2"), successors);
    }

    @Test
    void aFullLeaderRefusesNothingBeforeItKnowsThatTheOthersAreFull() {
        assertTrue(full.isYielding());
        nodes.begin(new Machine().contentsGroup().readNow(ContentsView::nodes));
        report(1, 0);
        report(2, 1);
        assertTrue(full.isYielding());

        report(3, 0);
        assertFalse(full.isYielding());
    }

    private void report(int node, long freeBytes) {
        nodes.onHeartbeat(HeartbeatRequest.newBuilder()
                .setNodeId(node)
                .setUsableFreeBytes(freeBytes)
                .build());
        full.tick();
    }
}
