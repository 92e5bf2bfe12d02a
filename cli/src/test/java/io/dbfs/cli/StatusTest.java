package io.dbfs.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.dbfs.admin.connection.Replicas;
import io.dbfs.admin.connection.StatusMerge;
import io.dbfs.admin.status.StatusJson;
import io.dbfs.cli.monitor.StatusText;
import io.dbfs.common.Refusals;
import io.dbfs.proto.ClusterStatus;
import io.dbfs.proto.GetStatusReply;
import io.dbfs.proto.Health;
import io.dbfs.proto.HostLoad;
import io.dbfs.proto.MountStatus;
import io.dbfs.proto.NodeStatus;
import io.dbfs.proto.PairStatus;
import io.dbfs.proto.Protection;
import io.dbfs.proto.ReplicaState;
import io.dbfs.proto.ReplicaStatus;
import io.dbfs.proto.SupernodeStatus;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.Help.Ansi;

/** The status as text and as JSON. */
class StatusTest {
    private static final GetStatusReply STATUS = status();
    private static final Instant NOW = Instant.parse("2026-01-02T03:04:05.678901Z");

    private static GetStatusReply status() {
        ClusterStatus.Builder cluster = ClusterStatus.newBuilder()
                .setName("first")
                .setLeader("a:7500")
                .setReplicas(2)
                .addNodes(NodeStatus.newBuilder()
                        .setNodeId(7)
                        .setName("a-disk1")
                        .setAddress("a:7500")
                        .setHealth(Health.HEALTHY)
                        .setLoad(HostLoad.getDefaultInstance())
                        .setChunkBytes(3 << 20)
                        .setLeads(true));
        cluster.getFiguresBuilder().setReferencedBytes(1 << 20);
        cluster.getFiguresBuilder()
                .setFiles(3)
                .setChunks(5)
                .setChunksBelowCopies(1)
                .setChunksMisplaced(4);
        return GetStatusReply.newBuilder()
                .addSupernodes(SupernodeStatus.newBuilder().setAddress("a:7400").setLeads(true))
                .addClusters(cluster)
                .addMounts(MountStatus.newBuilder().setSession(-1).setHost("c").setMountPoint("/mnt/dbfs"))
                .setInodes(11)
                .build();
    }

    @Test
    void theFiguresOfANodeThatHasNotReportedToTheLeaderAreUnknown() {
        GetStatusReply.Builder status = STATUS.toBuilder();
        status.getClustersBuilder(0)
                .addNodesBuilder()
                .setName("b-disk1")
                .setHealth(Health.SUSPECT)
                .setLoad(HostLoad.getDefaultInstance());
        String text = new StatusText(Ansi.OFF).render(status.build());
        assertTrue(text.contains("All replicas: at least 3.0 MiB on disk, 1.0 MiB referenced by files"), text);
        assertTrue(text.lines().anyMatch(line -> line.matches(".*b-disk1.* s( +-){7} *")), text);
    }

    @Test
    void peopleSeeWhatStandsAndWhatIsWrong() {
        String text = new StatusText(Ansi.OFF).render(STATUS);
        assertTrue(
                text.contains(
                        "Cluster first: leader a:7500, 2 replicas, 3 files, 5 chunks, 1 under-replicated, 4 on too few"
                                + " hosts"),
                text);
        assertTrue(text.contains("All replicas: 3.0 MiB on disk, 1.0 MiB of it referenced by files"), text);
        assertTrue(text.lines().anyMatch(line -> line.contains("a-disk1") && line.contains("leader")), text);
        assertTrue(text.lines().anyMatch(line -> line.contains("/mnt/dbfs") && line.contains("c")), text);
        assertTrue(text.contains("11 inodes"), text);
    }

    @Test
    void aNodeThatStoppedInOrderIsNotShownAsDead() {
        GetStatusReply.Builder status = STATUS.toBuilder();
        status.getClustersBuilder(0)
                .getNodesBuilder(0)
                .setHealth(Health.DEAD)
                .setStopped(true)
                .setSilentMillis(90_000);
        assertTrue(new StatusText(Ansi.OFF).render(status.build()).contains("stopped 90 s ago"));
    }

    @Test
    void theRowOfANodeSaysThatItsDiskHasFailed() {
        GetStatusReply.Builder status = STATUS.toBuilder();
        status.getClustersBuilder(0).getNodesBuilder(0).addFaultsBuilder().setNode("a-disk2");
        NodeStatus.Builder node = status.getClustersBuilder(0)
                .addNodesBuilder()
                .setName("a-disk2")
                .setHealth(Health.SUSPECT);
        String text = new StatusText(Ansi.OFF).render(status.build());
        assertTrue(text.lines().anyMatch(line -> line.matches(".* a-disk2 +disk failed .*")), text);
        assertTrue(text.lines().anyMatch(line -> line.matches(".* a-disk1 .* healthy .*")), text);
        assertTrue(StatusJson.render(status.build(), NOW).contains("\"suspect\""));

        node.setHealth(Health.DEAD);
        text = new StatusText(Ansi.OFF).render(status.build());
        assertTrue(text.contains(" DEAD (disk failed) "), text);

        node.setMaintenanceUntilMillis(NOW.toEpochMilli());
        text = new StatusText(Ansi.OFF).render(status.build());
        assertTrue(text.contains(" disk failed, in maintenance until "), text);
    }

    @Test
    void theSilenceOfANodeInMaintenanceIsExpected() {
        GetStatusReply.Builder status = STATUS.toBuilder();
        Instant until = LocalDateTime.of(2026, 1, 2, 15, 30)
                .atZone(ZoneId.systemDefault())
                .toInstant();
        NodeStatus.Builder node =
                status.getClustersBuilder(0).getNodesBuilder(0).setMaintenanceUntilMillis(until.toEpochMilli());
        assertTrue(new StatusText(Ansi.OFF)
                .render(status.build())
                .contains("healthy, in maintenance until 2026-01-02 15:30"));
        node.setHealth(Health.DEAD).setSilentMillis(90_000);
        String text = new StatusText(Ansi.OFF).render(status.build());
        assertTrue(text.contains("in maintenance until 2026-01-02 15:30, unreachable for 90 s"), text);
        assertFalse(text.contains("DEAD"), text);
        assertTrue(StatusJson.render(status.build(), NOW).contains(until.toString()));
    }

    @Test
    void aClusterIsNotMirroredBeforeTheMirrorHasNodes() {
        GetStatusReply.Builder status = STATUS.toBuilder();
        PairStatus.Builder pair = status.getClustersBuilder(0)
                .getPairBuilder()
                .setPartner("second")
                .setServes(true);
        assertTrue(new StatusText(Ansi.OFF).render(status.build()).contains("mirrored by second"));
        pair.setAwaitsPartner(true);
        String text = new StatusText(Ansi.OFF).render(status.build());
        assertTrue(text.contains("no copies: second has no nodes yet"), text);
        assertFalse(text.contains("mirrored by"), text);
    }

    @Test
    void replicasThatTakeNoPartAreShownWithTheReason() {
        GetStatusReply.Builder status = STATUS.toBuilder();
        status.getClustersBuilder(0)
                .getNodesBuilder(0)
                .setHealth(Health.HEALTHY)
                .setReplica(replica(ReplicaState.REPLICA_HALTED, "0 MiB left"));
        String text = new StatusText(Ansi.OFF).render(status.build());
        assertTrue(text.lines().anyMatch(line -> line.contains("a-disk1") && line.contains("replica HALTED")), text);
        assertTrue(text.contains("node a-disk1 is halted (0 MiB left)"), text);
        assertEquals(List.of("node a-disk1 is halted (0 MiB left)"), Replicas.notRunning(status.build()));
        JsonObject node = JsonParser.parseString(StatusJson.render(status.build(), NOW))
                .getAsJsonObject()
                .getAsJsonArray("clusters")
                .get(0)
                .getAsJsonObject()
                .getAsJsonArray("nodes")
                .get(0)
                .getAsJsonObject();
        assertEquals("halted", node.get("replica").getAsString());
        assertEquals("0 MiB left", node.get("replica_detail").getAsString());
        assertEquals(List.of(), Replicas.notRunning(STATUS));
    }

    @Test
    void eachSupernodeSaysBestHowItIsItself() {
        GetStatusReply leader = GetStatusReply.newBuilder()
                .addSupernodes(supernode("a:7400", true).setReplica(replica(ReplicaState.REPLICA_RUNNING, "")))
                .addSupernodes(supernode("b:7400", false))
                .addSupernodes(supernode("c:7400", false))
                .setInodes(11)
                .build();
        GetStatusReply halted = GetStatusReply.newBuilder()
                .setRefusal(Refusals.notLeader("a:7400"))
                .addSupernodes(supernode("a:7400", false))
                .addSupernodes(supernode("b:7400", false).setReplica(replica(ReplicaState.REPLICA_HALTED, "full")))
                .addSupernodes(supernode("c:7400", false))
                .build();
        Map<String, GetStatusReply> replies = new LinkedHashMap<>();
        replies.put("b:7400", halted);
        replies.put("a:7400", leader);

        GetStatusReply merged = StatusMerge.of(replies, Set.of("c:7400"));

        assertEquals(11, merged.getInodes());
        assertEquals(
                List.of("running", "halted", "unreachable"),
                merged.getSupernodesList().stream()
                        .map(supernode -> Replicas.state(supernode.getReplica()))
                        .toList());
        assertEquals(List.of("supernode b:7400 is halted (full)"), Replicas.notRunning(merged));
    }

    @Test
    void withoutALeaderTheLastKnownStateIsShownWithItsAge() {
        GetStatusReply stale = lastKnown().setStateAgeMillis(12_300).build();
        String text = new StatusText(Ansi.OFF).render(stale);
        assertTrue(text.contains("No leader. Last known state, from 12 s ago:"), text);
        assertTrue(text.contains("Cluster first: "), text);
        assertTrue(text.lines().anyMatch(line -> line.matches(" +a:7400 +- +unreachable")), text);
        assertTrue(text.lines().anyMatch(line -> line.matches(" +c +/mnt/dbfs +unknown +0")), text);
        JsonObject json = JsonParser.parseString(StatusJson.render(stale, NOW)).getAsJsonObject();
        assertTrue(json.get("leader").isJsonNull());
        assertEquals(12.3, json.get("state_age_seconds").getAsDouble());
        assertEquals(11, json.get("inodes").getAsLong());
        assertEquals(
                "unreachable",
                json.getAsJsonArray("supernodes")
                        .get(0)
                        .getAsJsonObject()
                        .get("health")
                        .getAsString());
    }

    @Test
    void aStateFromBeforeAStartHasNoAge() {
        GetStatusReply stale = lastKnown().clearClusters().build();
        String text = new StatusText(Ansi.OFF).render(stale);
        assertTrue(text.contains("Last known state, from before the supernode was started:"), text);
        assertFalse(text.contains("start nodes"), text);
        JsonObject json = JsonParser.parseString(StatusJson.render(stale, NOW)).getAsJsonObject();
        assertTrue(json.get("state_age_seconds").isJsonNull());
    }

    @Test
    void aStateThatNobodyKnowsIsNotAnEmptyOne() {
        GetStatusReply nothing = lastKnown().clearClusters().clearInodes().build();
        String text = new StatusText(Ansi.OFF).render(nothing);
        assertTrue(text.contains("no responding supernode has an earlier state"), text);
        assertFalse(text.contains("inodes"), text);
        JsonObject json =
                JsonParser.parseString(StatusJson.render(nothing, NOW)).getAsJsonObject();
        assertTrue(json.get("inodes").isJsonNull());
    }

    private static GetStatusReply.Builder lastKnown() {
        GetStatusReply.Builder stale = STATUS.toBuilder().setRefusal(Refusals.notLeader(""));
        stale.getSupernodesBuilder(0).setLeads(false).setReplica(replica(ReplicaState.REPLICA_UNREACHABLE, ""));
        return stale;
    }

    @Test
    void aClusterWithoutALeaderIsNotAnEmptyOne() {
        GetStatusReply.Builder status = STATUS.toBuilder();
        status.getClustersBuilder(0).clearLeader();
        String lastKnown = new StatusText(Ansi.OFF).render(status.build());
        assertTrue(lastKnown.contains("Cluster first: no leader, last known: 2 replicas, 3 files"), lastKnown);
        status.getClustersBuilder(0).clearFigures();
        String unknown = new StatusText(Ansi.OFF).render(status.build());
        assertTrue(unknown.contains("Cluster first: no leader, files and chunks unknown"), unknown);
        JsonObject cluster = JsonParser.parseString(StatusJson.render(status.build(), NOW))
                .getAsJsonObject()
                .getAsJsonArray("clusters")
                .get(0)
                .getAsJsonObject();
        assertTrue(cluster.get("files").isJsonNull());
        assertTrue(cluster.get("chunks_lost").isJsonNull());
    }

    private static SupernodeStatus.Builder supernode(String address, boolean leads) {
        return SupernodeStatus.newBuilder().setAddress(address).setLeads(leads);
    }

    private static ReplicaStatus replica(ReplicaState state, String detail) {
        return ReplicaStatus.newBuilder().setState(state).setDetail(detail).build();
    }

    @Test
    void aSystemWithoutAClusterSaysWhatToDo() {
        String text = new StatusText(Ansi.OFF)
                .render(STATUS.toBuilder().clearClusters().build());
        assertTrue(text.contains("No cluster has registered yet: start nodes."), text);
    }

    @Test
    void programsReadTheSame() {
        JsonObject json = JsonParser.parseString(StatusJson.render(STATUS, NOW)).getAsJsonObject();
        assertEquals("2026-01-02T03:04:05.678Z", json.get("time").getAsString());
        assertEquals("a:7400", json.get("leader").getAsString());
        assertEquals(0, json.get("state_age_seconds").getAsDouble());
        JsonObject cluster = json.getAsJsonArray("clusters").get(0).getAsJsonObject();
        assertEquals("first", cluster.get("name").getAsString());
        assertEquals(1, cluster.get("chunks_below_copies").getAsLong());
        assertEquals(3 << 20, cluster.get("stored_bytes").getAsLong());
        assertEquals(1 << 20, cluster.get("referenced_bytes").getAsLong());
        assertEquals(4, cluster.get("chunks_misplaced").getAsLong());
        JsonObject node = cluster.getAsJsonArray("nodes").get(0).getAsJsonObject();
        assertEquals(7, node.get("id").getAsInt());
        assertTrue(node.get("leads").getAsBoolean());
        JsonObject mount = json.getAsJsonArray("mounts").get(0).getAsJsonObject();
        assertEquals("healthy", mount.get("health").getAsString());
        assertEquals("18446744073709551615", mount.get("session").getAsString());
        assertEquals(11, json.get("inodes").getAsLong());
    }

    @Test
    void aSystemWithoutSecurityIsWarnedAbout() {
        GetStatusReply off =
                STATUS.toBuilder().setProtection(Protection.PROTECTION_OFF).build();
        assertTrue(new StatusText(Ansi.OFF).render(off).contains("\nWARNING: this system runs without security"));
        assertEquals(
                "off",
                JsonParser.parseString(StatusJson.render(off, NOW))
                        .getAsJsonObject()
                        .get("security")
                        .getAsString());
        GetStatusReply required =
                STATUS.toBuilder().setProtection(Protection.PROTECTION_REQUIRED).build();
        assertFalse(new StatusText(Ansi.OFF).render(required).contains("WARNING"));
        assertTrue(new StatusText(Ansi.OFF).render(off).startsWith("Health: see the warnings below"));
    }
}
