package io.dbfs.admin.node;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.common.CommandFailure;
import io.dbfs.proto.Health;
import io.dbfs.proto.ListedNode;
import io.dbfs.proto.NodeRecord;
import org.junit.jupiter.api.Test;

final class NodeAdminTest {
    private static ListedNode.Builder withChunks(Health health) {
        return ListedNode.newBuilder()
                .setRecord(NodeRecord.newBuilder().setName("c"))
                .setHoldsChunks(true)
                .setHealth(health);
    }

    private static void assertRefused(ListedNode.Builder node, String remedy) {
        String refusal = assertThrows(CommandFailure.class, () -> NodeAdmin.requireEmpty(node.build()))
                .toString();
        assertTrue(refusal.contains(remedy), refusal);
    }

    @Test
    void aRunningNodeMustBeDrainedBeforeItsRemoval() {
        assertRefused(withChunks(Health.HEALTHY).setChunkBytes(5), "stores 5 B; first run: dbfs node drain c --wait");
    }

    @Test
    void aSizeThatTheLeaderDoesNotKnowIsNotShownAsZero() {
        assertRefused(withChunks(Health.HEALTHY), "still stores chunks;");
    }

    @Test
    void anUnreachableNodeMustBeDeclaredDeadBeforeItsRemoval() {
        assertRefused(withChunks(Health.SUSPECT), "; retry when dbfs node list shows it as DEAD (after `dead_after`)");
        ListedNode.Builder stopped = withChunks(Health.SUSPECT);
        stopped.getRecordBuilder().setStopped(true);
        assertRefused(stopped, "(after `restart_timeout`)");
    }

    @Test
    void aMaintenanceWindowMustEndBeforeANodeIsDeclaredDead() {
        assertRefused(withChunks(Health.SUSPECT).setMaintenanceMillis(1), "dbfs node maintenance c --end");
    }

    @Test
    void aDeadOrEmptyNodeCanBeRemoved() {
        assertDoesNotThrow(() -> NodeAdmin.requireEmpty(withChunks(Health.DEAD).build()));
        assertDoesNotThrow(() -> NodeAdmin.requireEmpty(
                withChunks(Health.SUSPECT).setHoldsChunks(false).build()));
    }
}
