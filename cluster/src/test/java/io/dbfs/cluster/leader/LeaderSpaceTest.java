package io.dbfs.cluster.leader;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.dbfs.cluster.contents.Machine;
import io.dbfs.cluster.contents.state.ContentsView;
import io.dbfs.cluster.leader.member.NodeWatch;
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
    private static final List<Member> VOTERS = Stream.of(1, 2, 3)
            .map(node -> new Member("node-" + node + ":2", true))
            .toList();

    private final NodeWatch nodes = new NodeWatch(() -> 0, NEVER, NEVER, NEVER);
    private final Set<String> successors = new HashSet<>();
    private final LeaderSpace full = new LeaderSpace(nodes, () -> VOTERS, () -> false, successors::add);

    @Test
    void aFullLeaderYieldsOnlyIfAQuorumHasReportedSpace() {
        nodes.begin(new Machine().contentsGroup().readNow(ContentsView::nodes));
        reportSpace(2);
        reportSpace(4);
        assertEquals(Set.of(), successors);

        reportSpace(3);
        full.tick();
        assertEquals(Set.of("node-2:2", "node-3:2"), successors);
    }

    private void reportSpace(int node) {
        nodes.onHeartbeat(HeartbeatRequest.newBuilder()
                .setNodeId(node)
                .setUsableFreeBytes(1)
                .build());
        full.tick();
    }
}
