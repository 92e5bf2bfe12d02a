package io.dbfs.cli.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.admin.node.ClusterNode;
import io.dbfs.daemon.process.Run;
import io.dbfs.proto.ClusterStatus;
import io.dbfs.proto.Health;
import io.dbfs.proto.ListedNode;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

final class NodeRemovalTextTest {
    private static ClusterNode node(String name, Health health) {
        ListedNode.Builder node = ListedNode.newBuilder().setHealth(health);
        node.getRecordBuilder().setName(name).getDiskBuilder().setChunksOnly(name.contains("-disk"));
        return new ClusterNode(ClusterStatus.getDefaultInstance(), node.build());
    }

    private static void assertAdvice(String expected, ClusterNode... process) {
        String advice = NodeRemovalText.nextStep(process[0], List.of(process), List.of());
        assertTrue(advice.endsWith(expected), advice);
    }

    @Test
    void theOtherNodesOfALostHostAreNamed() {
        assertAdvice(
                "also remove: a-disk2, a-disk3",
                node("a", Health.DEAD),
                node("a-disk2", Health.DEAD),
                node("a-disk3", Health.DEAD));
        assertAdvice("if its host returns, run there: dbfs node detach a-disk3", node("a-disk3", Health.DEAD));
    }

    @Test
    void onlyARunningNodeMustBeStopped() {
        assertAdvice("stop it when it no longer appears in dbfs node list", node("a", Health.HEALTHY));
        assertAdvice("the removal is complete when it no longer appears in dbfs node list", node("a", Health.DEAD));
    }

    @Test
    void aNodeOfDbfsUpCannotBeStoppedAlone() {
        assertTrue(adviceBesideUp("127.0.0.1:2", "/data/node-1").endsWith("move /data/node-1 away, and run dbfs up"));
        assertEquals("", adviceBesideUp("127.0.0.1:2", "/data/encrypted/node-1"));
        assertTrue(adviceBesideUp("remote:2", "/data/node-1").startsWith(": stop it"));
        assertTrue(adviceBesideUp("127.0.0.1:2", "/data2/node-1").startsWith(": stop it"));
    }

    private static String adviceBesideUp(String address, String path) {
        ListedNode.Builder listed = node("node-1", Health.HEALTHY).listed().toBuilder();
        listed.getRecordBuilder().setAddress(address).getDiskBuilder().setPath(path);
        ClusterNode node = new ClusterNode(ClusterStatus.getDefaultInstance(), listed.build());
        Run up = Run.ofThisProcess(Run.UP, Path.of("/mnt"), List.of("127.0.0.1:1"), "/data", "");
        return NodeRemovalText.nextStep(node, List.of(node), List.of(up));
    }

    @Test
    void aRunningProcessKeepsItsOtherDisks() {
        assertAdvice(
                "run on its host: dbfs node detach a-disk2", node("a-disk2", Health.DEAD), node("a", Health.HEALTHY));
        assertAdvice("it serves other disks", node("a", Health.DEAD), node("a-disk2", Health.HEALTHY));
    }
}
