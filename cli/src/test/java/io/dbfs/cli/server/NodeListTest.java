package io.dbfs.cli.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.admin.node.NodeJson;
import io.dbfs.proto.ClusterStatus;
import io.dbfs.proto.DiskFault;
import io.dbfs.proto.Health;
import io.dbfs.proto.ListedNode;
import io.dbfs.proto.NodeRecord;
import io.dbfs.proto.NodeState;
import io.dbfs.proto.NodeStatus;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The list of a cluster in which the disk of a-disk2 has failed. */
final class NodeListTest {
    private static final ClusterStatus CLUSTER = ClusterStatus.newBuilder()
            .addNodes(NodeStatus.newBuilder()
                    .setHealth(Health.HEALTHY)
                    .addFaults(DiskFault.newBuilder().setNode("a-disk2")))
            .build();

    @Test
    void theRowOfANodeSaysThatItsDiskHasFailed() {
        assertShown("disk failed", node("a-disk2", NodeState.ACTIVE));
        assertShown(
                "disk failed, in maintenance for 1 min",
                node("a-disk2", NodeState.ACTIVE).setMaintenanceMillis(1));
        assertShown("DEAD (disk failed)", node("a-disk2", NodeState.GONE));
        assertShown("being removed (disk failed)", node("a-disk2", NodeState.LEAVING));
        assertShown("suspect, unreachable for 5 s", node("b-disk2", NodeState.ACTIVE));
    }

    @Test
    void theRowOfALeavingNodeSaysThatItIsUnreachable() {
        ListedNode.Builder drained = node("b-disk2", NodeState.LEAVING);
        drained.getRecordBuilder().setDrained(true);
        assertShown("drained (suspect, unreachable for 5 s)", drained);
        assertEquals(
                "drained", NodeJson.of(CLUSTER, drained.build()).get("state").getAsString());
        assertShown("drained  ", drained.setHealth(Health.HEALTHY));
        drained.getRecordBuilder().setStopped(true);
        assertShown("drained (stopped, expected back)", drained);
    }

    @Test
    void theRowOfALeavingNodeShowsItsMaintenanceWindow() {
        ListedNode.Builder drained = node("b-disk2", NodeState.LEAVING).setMaintenanceMillis(1);
        drained.getRecordBuilder().setDrained(true);
        assertShown("drained (suspect, unreachable for 5 s), in maintenance for 1 min", drained);
        assertShown("drained, in maintenance for 1 min", drained.setHealth(Health.HEALTHY));
        assertEquals(
                "drained", NodeJson.of(CLUSTER, drained.build()).get("state").getAsString());
        drained.getRecordBuilder().setName("a-disk2");
        assertShown("drained (disk failed), in maintenance for 1 min", drained);
    }

    @Test
    void undrainSaysWhatItHasChanged() {
        ListedNode.Builder node = node("b-disk2", NodeState.LEAVING);
        assertTrue(NodeCommand.afterUndrain(node.build()).contains("is unreachable"));
        assertEquals(
                " was not being drained or removed",
                NodeCommand.afterUndrain(node("b", NodeState.ACTIVE).build()));
        assertEquals(
                " stores chunks again",
                NodeCommand.afterUndrain(node.setHealth(Health.HEALTHY).build()));
    }

    @Test
    void theStateInJsonDoesNotDependOnTheDisk() {
        assertEquals(
                "suspect, unreachable for 5 s",
                NodeJson.of(CLUSTER, node("a-disk2", NodeState.ACTIVE).build())
                        .get("state")
                        .getAsString());
    }

    private static void assertShown(String state, ListedNode.Builder node) {
        String table = NodeCommand.table(CLUSTER, List.of(node.build())).toString();
        assertTrue(table.contains(state), table);
    }

    private static ListedNode.Builder node(String name, NodeState state) {
        return ListedNode.newBuilder()
                .setRecord(NodeRecord.newBuilder().setName(name).setState(state))
                .setHealth(Health.SUSPECT)
                .setSilentMillis(5000);
    }
}
