package io.dbfs.cluster.member;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.common.ChunkId;
import io.dbfs.common.FsException;
import io.dbfs.machine.ReplicatedGroup.Member;
import io.dbfs.proto.ContentsCommand;
import io.dbfs.proto.Health;
import io.dbfs.proto.HeartbeatRequest;
import io.dbfs.proto.NodeRecord;
import io.dbfs.proto.NodeState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class NodeMonitorTest {
    private final AtomicLong nanos = new AtomicLong();
    private final NodeMonitor watch =
            new NodeMonitor(nanos::get, Duration.ofSeconds(3), Duration.ofSeconds(30), Duration.ofMinutes(10));

    @BeforeEach
    void twoNodes() {
        watch.begin(List.of(record(1), record(2)));
    }

    @Test
    void aSilentNodeIsSuspectThenDeadAndHealthyAgainWhenHeard() {
        assertEquals(Health.HEALTHY, watch.health(1));
        at(3);
        assertEquals(Health.SUSPECT, watch.health(1));
        assertEquals(List.of(), watch.candidates());
        at(30);
        assertEquals(Health.DEAD, watch.health(1));
        assertTrue(hear(1, 5));
        assertEquals(Health.HEALTHY, watch.health(1));
        assertEquals(5, watch.candidates().get(0).freeBytes());
    }

    @Test
    void votersAreFullIfThoseWithSpaceAreNoQuorum() {
        watch.update(List.of(record(1), record(2), record(3), record(4)));
        List<Member> members = IntStream.rangeClosed(1, 4)
                .mapToObj(id -> new Member(record(id).getRaftAddress(), id <= 3))
                .toList();
        hear(3, 0);
        hear(4, 0);
        assertFalse(watch.areVotersFull(members));
        hear(2, 0);
        assertTrue(watch.areVotersFull(members));
        hear(2, 1);
        assertFalse(watch.areVotersFull(members));
    }

    @Test
    void aNodeThatIsNotInTheTableIsNotHeard() {
        assertFalse(hear(9, 5));
        assertEquals(Health.DEAD, watch.health(9));
    }

    @Test
    void readersAreSentToHealthyCopiesFirstAndToDeadOnesOnlyIfThereIsNoOther() {
        at(4);
        hear(2, 0);
        assertEquals(
                List.of(2, 1), watch.chunk(new ChunkId(1), 1, List.of(1, 2)).getReplicasList());
        at(33);
        assertEquals(List.of(2), watch.chunk(new ChunkId(1), 1, List.of(1, 2)).getReplicasList());
        assertTrue(watch.chunk(new ChunkId(1), 1, List.of(1, 2)).getDeadReplica());
        assertFalse(watch.chunk(new ChunkId(1), 1, List.of(9, 2)).getDeadReplica(), "a removed node does not return");
        at(60);
        assertEquals(
                List.of(1, 2), watch.chunk(new ChunkId(1), 1, List.of(1, 2)).getReplicasList());
    }

    @Test
    void whatIsOnItsWayToANodeCountsAsTaken() {
        hear(1, 100);
        watch.expect(1, 60);
        assertEquals(40, freeOf(1));
    }

    @Test
    void aLeavingNodeGetsNoNewChunks() {
        watch.update(List.of(
                record(1), record(2).toBuilder().setState(NodeState.LEAVING).build()));
        assertEquals(1, watch.candidates().size());
    }

    @Test
    void aNodeThatStoppedInOrderGetsNothingNewAndIsWaitedForLonger() {
        watch.update(List.of(record(1), stopped(2)));
        assertEquals(Health.SUSPECT, watch.health(2));
        assertEquals(1, watch.candidates().size());
        at(599);
        assertEquals(Health.SUSPECT, watch.health(2));
        assertEquals(RepairBrake.Silence.NONE, watch.silences().get(1).silence());
        at(600);
        assertEquals(Health.DEAD, watch.health(2));
        assertEquals(RepairBrake.Silence.OVERDUE, watch.silences().get(1).silence());
    }

    @Test
    void aNodeInMaintenanceIsWaitedForUntilThatEnds() {
        watch.update(List.of(
                record(1), record(2).toBuilder().setMaintenanceUntilMillis(1).build()));
        assertEquals(Health.HEALTHY, watch.health(2));
        at(86_400);
        assertEquals(Health.SUSPECT, watch.health(2));
        assertEquals(RepairBrake.Silence.NONE, watch.silences().get(1).silence());
        assertEquals(RepairBrake.Silence.OVERDUE, watch.silences().get(0).silence());
        watch.update(List.of(record(1), record(2)));
        assertEquals(Health.DEAD, watch.health(2));
        assertEquals(RepairBrake.Silence.OVERDUE, watch.silences().get(1).silence());
    }

    @Test
    void maintenanceEndsByItselfWhenItsTimeIsOver() {
        AtomicLong millis = new AtomicLong(1_000_000);
        List<ContentsCommand> proposed = new ArrayList<>();
        Maintenance maintenance = new Maintenance(watch, () -> Instant.ofEpochMilli(millis.get()), proposed::add);
        long until = maintenance.command(2, 5000).getSetMaintenance().getUntilMillis();
        NodeRecord node = record(2).toBuilder().setMaintenanceUntilMillis(until).build();
        watch.update(List.of(record(1), node));
        assertEquals(5000, maintenance.leftMillis(node));
        maintenance.tick();
        assertEquals(List.of(), proposed);
        millis.addAndGet(5000);
        maintenance.tick();
        assertEquals(List.of(maintenance.command(2, 0)), proposed);
        assertThrows(FsException.class, () -> maintenance.command(2, Long.MAX_VALUE));
    }

    @Test
    void aNodeThatJoinsAfterAStopIsNotDeadForTheTimeItWasAway() {
        watch.update(List.of(record(1), stopped(2)));
        at(100);
        watch.update(List.of(record(1), record(2)));
        assertEquals(Health.HEALTHY, watch.health(2));
    }

    @Test
    void aNodeThatHasNotReportedYetGetsNoVote() {
        assertEquals(VoterPolicy.Standing.SILENT, watch.peers().get(0).standing());
        hear(1, 5);
        assertEquals(VoterPolicy.Standing.LIVE, watch.peers().get(0).standing());
        at(30);
        assertEquals(VoterPolicy.Standing.DEAD, watch.peers().get(0).standing());
    }

    @Test
    void aNodeWithMuchLessRoomThanTheOthersIsShortOfSpace() {
        hear(1, 100);
        hear(2, 1000);
        assertEquals(List.of(1), watch.shortOfSpace());
        hear(1, 900);
        assertEquals(List.of(), watch.shortOfSpace());
    }

    @Test
    void theHostIsTheOneReportedOrThatOfTheAddress() {
        watch.update(List.of(record(1), record(2).toBuilder().setHost("Rack").build()));
        assertEquals(
                List.of("host-1", "rack"),
                watch.candidates().stream().map(node -> node.domain().host()).toList());
    }

    private static NodeRecord stopped(int id) {
        return record(id).toBuilder().setStopped(true).build();
    }

    private void at(long seconds) {
        nanos.set(Duration.ofSeconds(seconds).toNanos());
    }

    private boolean hear(int node, long freeBytes) {
        return watch.onHeartbeat(HeartbeatRequest.newBuilder()
                .setNodeId(node)
                .setUsableFreeBytes(freeBytes)
                .build());
    }

    private long freeOf(int id) {
        return watch.candidates().stream()
                .filter(node -> node.nodeId() == id)
                .findFirst()
                .orElseThrow()
                .freeBytes();
    }

    private static NodeRecord record(int id) {
        return NodeRecord.newBuilder()
                .setNodeId(id)
                .setName("node-" + id)
                .setAddress("host-" + id + ":1")
                .setRaftAddress("host-" + id + ":2")
                .setState(NodeState.ACTIVE)
                .build();
    }
}
