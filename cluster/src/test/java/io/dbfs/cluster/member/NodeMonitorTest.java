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
    private final NodeMonitor monitor =
            new NodeMonitor(nanos::get, Duration.ofSeconds(3), Duration.ofSeconds(30), Duration.ofMinutes(10));

    @BeforeEach
    void twoNodes() {
        monitor.begin(List.of(record(1), record(2)));
    }

    @Test
    void aSilentNodeIsSuspectThenDeadAndHealthyAgainWhenHeard() {
        assertEquals(Health.HEALTHY, monitor.health(1));
        at(3);
        assertEquals(Health.SUSPECT, monitor.health(1));
        assertEquals(List.of(), monitor.candidates());
        at(30);
        assertEquals(Health.DEAD, monitor.health(1));
        assertTrue(hear(1, 5));
        assertEquals(Health.HEALTHY, monitor.health(1));
        assertEquals(5, monitor.candidates().get(0).freeBytes());
    }

    @Test
    void votersAreFullIfThoseWithSpaceAreNoQuorum() {
        monitor.update(List.of(record(1), record(2), record(3), record(4)));
        List<Member> members = IntStream.rangeClosed(1, 4)
                .mapToObj(id -> new Member(record(id).getRaftAddress(), id <= 3))
                .toList();
        hear(3, 0);
        hear(4, 0);
        assertFalse(monitor.areVotersFull(members));
        hear(2, 0);
        assertTrue(monitor.areVotersFull(members));
        hear(2, 1);
        assertFalse(monitor.areVotersFull(members));
    }

    @Test
    void aNodeThatIsNotInTheTableIsNotHeard() {
        assertFalse(hear(9, 5));
        assertEquals(Health.DEAD, monitor.health(9));
    }

    @Test
    void readersAreSentToHealthyCopiesFirstAndToDeadOnesOnlyIfThereIsNoOther() {
        at(4);
        hear(2, 0);
        assertEquals(
                List.of(2, 1), monitor.chunk(new ChunkId(1), 1, List.of(1, 2)).getReplicasList());
        at(33);
        assertEquals(List.of(2), monitor.chunk(new ChunkId(1), 1, List.of(1, 2)).getReplicasList());
        assertTrue(monitor.chunk(new ChunkId(1), 1, List.of(1, 2)).getDeadReplica());
        assertFalse(monitor.chunk(new ChunkId(1), 1, List.of(9, 2)).getDeadReplica(), "a removed node does not return");
        at(60);
        assertEquals(
                List.of(1, 2), monitor.chunk(new ChunkId(1), 1, List.of(1, 2)).getReplicasList());
    }

    @Test
    void whatIsOnItsWayToANodeCountsAsTaken() {
        hear(1, 100);
        monitor.expect(1, 60);
        assertEquals(40, freeOf(1));
    }

    @Test
    void aLeavingNodeGetsNoNewChunks() {
        monitor.update(List.of(
                record(1), record(2).toBuilder().setState(NodeState.LEAVING).build()));
        assertEquals(1, monitor.candidates().size());
    }

    @Test
    void aNodeThatStoppedInOrderGetsNothingNewAndIsWaitedForLonger() {
        monitor.update(List.of(record(1), stopped(2)));
        assertEquals(Health.SUSPECT, monitor.health(2));
        assertEquals(1, monitor.candidates().size());
        at(599);
        assertEquals(Health.SUSPECT, monitor.health(2));
        assertEquals(RepairBrake.Absence.NONE, monitor.silences().get(1).silence());
        at(600);
        assertEquals(Health.DEAD, monitor.health(2));
        assertEquals(RepairBrake.Absence.OVERDUE, monitor.silences().get(1).silence());
    }

    @Test
    void aNodeInMaintenanceIsWaitedForUntilThatEnds() {
        monitor.update(List.of(
                record(1), record(2).toBuilder().setMaintenanceUntilMillis(1).build()));
        assertEquals(Health.HEALTHY, monitor.health(2));
        at(86_400);
        assertEquals(Health.SUSPECT, monitor.health(2));
        assertEquals(RepairBrake.Absence.NONE, monitor.silences().get(1).silence());
        assertEquals(RepairBrake.Absence.OVERDUE, monitor.silences().get(0).silence());
        monitor.update(List.of(record(1), record(2)));
        assertEquals(Health.DEAD, monitor.health(2));
        assertEquals(RepairBrake.Absence.OVERDUE, monitor.silences().get(1).silence());
    }

    @Test
    void maintenanceEndsByItselfWhenItsTimeIsOver() {
        AtomicLong millis = new AtomicLong(1_000_000);
        List<ContentsCommand> proposed = new ArrayList<>();
        Maintenance maintenance = new Maintenance(monitor, () -> Instant.ofEpochMilli(millis.get()), proposed::add);
        long until = maintenance.command(2, 5000).getSetMaintenance().getUntilMillis();
        NodeRecord node = record(2).toBuilder().setMaintenanceUntilMillis(until).build();
        monitor.update(List.of(record(1), node));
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
        monitor.update(List.of(record(1), stopped(2)));
        at(100);
        monitor.update(List.of(record(1), record(2)));
        assertEquals(Health.HEALTHY, monitor.health(2));
    }

    @Test
    void aNodeThatHasNotReportedYetGetsNoVote() {
        assertEquals(VoterPolicy.Standing.SILENT, monitor.peers().get(0).standing());
        hear(1, 5);
        assertEquals(VoterPolicy.Standing.LIVE, monitor.peers().get(0).standing());
        at(30);
        assertEquals(VoterPolicy.Standing.DEAD, monitor.peers().get(0).standing());
    }

    @Test
    void aNodeWithMuchLessRoomThanTheOthersIsShortOfSpace() {
        hear(1, 100);
        hear(2, 1000);
        assertEquals(List.of(1), monitor.shortOfSpace());
        hear(1, 900);
        assertEquals(List.of(), monitor.shortOfSpace());
    }

    @Test
    void theHostIsTheOneReportedOrThatOfTheAddress() {
        monitor.update(List.of(record(1), record(2).toBuilder().setHost("Rack").build()));
        assertEquals(
                List.of("host-1", "rack"),
                monitor.candidates().stream().map(node -> node.domain().host()).toList());
    }

    private static NodeRecord stopped(int id) {
        return record(id).toBuilder().setStopped(true).build();
    }

    private void at(long seconds) {
        nanos.set(Duration.ofSeconds(seconds).toNanos());
    }

    private boolean hear(int node, long freeBytes) {
        return monitor.onHeartbeat(HeartbeatRequest.newBuilder()
                .setNodeId(node)
                .setUsableFreeBytes(freeBytes)
                .build());
    }

    private long freeOf(int id) {
        return monitor.candidates().stream()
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
