package io.dbfs.cluster.contents;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.cluster.contents.state.ContentsView;
import io.dbfs.cluster.member.LeaderCommands;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.proto.ContentsCommand;
import io.dbfs.proto.NodeRecord;
import io.dbfs.proto.NodeState;
import org.junit.jupiter.api.Test;

/** The leader decides on a state that lacks the operator's command, which precedes its own in the log. */
final class NodeStateRaceTest {
    private final Machine machine = Machine.atLevel(FeatureLevel.RELEASE_0_4);

    @Test
    void declaringANodeDeadDoesNotCancelItsRemoval() {
        machine.run(LeaderCommands.forceOut(1));
        runAutomatic(LeaderCommands.setState(1, NodeState.GONE));

        assertEquals(NodeState.LEAVING, node().getState());
        assertTrue(node().getForced());
    }

    @Test
    void aPlannedStopDoesNotResumeACancelledDrain() {
        machine.run(LeaderCommands.drain(1));
        NodeRecord draining = node();
        machine.setState(1, NodeState.ACTIVE);
        runAutomatic(LeaderCommands.stopped(draining));

        assertEquals(NodeState.ACTIVE, node().getState());
        assertTrue(node().getStopped());
    }

    private void runAutomatic(ContentsCommand change) {
        machine.run(LeaderCommands.automatic(change, FeatureLevel.RELEASE_0_4));
    }

    private NodeRecord node() {
        try (ContentsView view = machine.view()) {
            return view.nodes().get(0);
        }
    }
}
