package io.dbfs.supernode.registry;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.common.Caller;
import io.dbfs.common.ClusterId;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.TimeSource;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.machine.memory.LocalGroup;
import io.dbfs.machine.memory.MemoryKvStore;
import io.dbfs.names.SupernodeMachine;
import io.dbfs.names.state.NamesReader;
import io.dbfs.proto.ChangeMirrorRequest;
import io.dbfs.proto.ClusterDuty;
import io.dbfs.proto.ClusterFigures;
import io.dbfs.proto.ClusterPair;
import io.dbfs.proto.MirrorChange;
import io.dbfs.proto.MirrorLag;
import io.dbfs.proto.MirrorSync;
import io.dbfs.proto.NodeReport;
import io.dbfs.proto.RegisteredCluster;
import io.dbfs.proto.RollbackStatus;
import io.dbfs.supernode.group.SupernodeState;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class MirrorPairsTest {
    private static final String HOME = "home";
    private static final String MIRROR = "mirror";
    private static final MirrorLag COPIED = MirrorLag.getDefaultInstance();

    private static final Duration DEAD_AFTER = Duration.ofMinutes(1);

    private final LocalGroup group =
            new LocalGroup(new SupernodeMachine(), new MemoryKvStore(), () -> Instant.ofEpochSecond(1));
    private final SupernodeState state = new SupernodeState(group, raftAddress -> "", Caller.ROOT);
    private long nanos;
    private final ClusterRegistry registry = new ClusterRegistry(() -> nanos, new SplittableRandom(1));
    private final TimeSource time = new TimeSource(InstantSource.fixed(Instant.ofEpochSecond(1)), () -> nanos);
    private final MirrorPairs pairs = new MirrorPairs(state, registry, Optional.of(DEAD_AFTER), time);

    @BeforeEach
    void begin() {
        register(HOME);
        assertTrue(change(MirrorChange.MIRROR));
        register(MIRROR);
        report(HOME, 1, true, COPIED);
        report(MIRROR, 1, false, COPIED);
    }

    @AfterEach
    void close() {
        group.close();
    }

    @Test
    void oneOfTheTwoServesAndTheOtherOneCopiesIt() {
        assertEquals("", report(HOME, 1, true, COPIED).getCopies());
        assertEquals(MirrorPairs.LEASE.toMillis(), report(HOME, 1, true, COPIED).getLeaseMillis());
        assertEquals(HOME, report(MIRROR, 1, false, COPIED).getCopies());
        assertEquals(0, report(MIRROR, 1, false, COPIED).getLeaseMillis());
    }

    @Test
    void theMirrorOfASilentClusterWaitsUntilItsLeaseHasEnded() {
        assertFalse(change(MirrorChange.FAIL));
        pass(MirrorPairs.LEASE);
        report(MIRROR, 1, false, COPIED);
        pairs.tick();
        assertFalse(report(MIRROR, 1, false, COPIED).getServes());
        pass(MirrorPairs.MARGIN);
        pairs.tick();
        ClusterDuty duty = report(MIRROR, 1, false, COPIED);
        assertTrue(duty.getServes());
        assertEquals(2, duty.getEpoch());
        assertFalse(change(MirrorChange.FAIL));
        report(MIRROR, 2, true, COPIED);
        assertTrue(change(MirrorChange.FAIL));
        assertEquals(MIRROR, report(HOME, 1, false, COPIED).getCopies());
    }

    @Test
    void aClusterThatIsSilentForLongIsReplacedByItself() {
        pass(DEAD_AFTER.minusSeconds(1));
        pairs.tick();
        report(HOME, 1, true, COPIED);
        pass(DEAD_AFTER.minusSeconds(1));
        report(MIRROR, 1, false, COPIED);
        pairs.tick();
        pairs.tick();
        assertFalse(report(MIRROR, 1, false, COPIED).getServes());
        pass(Duration.ofSeconds(1));
        pairs.tick();
        pairs.tick();
        assertTrue(report(MIRROR, 1, false, COPIED).getServes());
        assertFalse(report(HOME, 1, true, COPIED).getServes());
    }

    @Test
    void theMirrorOfAClusterThatConfirmsItsStopFollowsAtOnce() {
        assertFalse(change(MirrorChange.FAIL));
        assertEquals(0, report(HOME, 1, true, COPIED).getLeaseMillis());
        pairs.tick();
        assertFalse(report(MIRROR, 1, false, COPIED).getServes());
        report(HOME, 1, false, COPIED);
        pairs.tick();
        assertTrue(report(MIRROR, 1, false, COPIED).getServes());
    }

    @Test
    void aPlannedChangeWaitsForTheLastCopiesAndIsGivenUpWithoutThem() {
        fail();
        report(HOME, 2, false, COPIED);
        assertFalse(change(MirrorChange.RECOVER));
        report(MIRROR, 2, false, COPIED);
        assertTrue(report(HOME, 2, false, COPIED).getChecksComplete());
        pairs.tick();
        assertFalse(report(HOME, 2, false, COPIED).getServes());
        pass(Duration.ofSeconds(10));
        pairs.tick();
        assertTrue(report(MIRROR, 2, false, COPIED).getLeaseMillis() > 0);
        report(HOME, 2, false, COPIED);
        assertFalse(change(MirrorChange.RECOVER));
        report(MIRROR, 2, false, COPIED);
        report(HOME, 2, false, MirrorLag.newBuilder().setComplete(true).build());
        pairs.tick();
        assertTrue(report(HOME, 2, false, COPIED).getServes());
    }

    @Test
    void clientsWaitForCopiesWhileTheseAreInTime() {
        MirrorLag complete = MirrorLag.newBuilder().setComplete(true).build();
        assertTrue(pairs.change(
                        request(MirrorChange.MIRROR).toBuilder().setSync(true).build())
                .join()
                .getDone());
        assertFalse(report(HOME, 1, true, COPIED).getAwaitsCopies());
        report(MIRROR, 1, false, complete);
        assertTrue(report(HOME, 1, true, COPIED).getAwaitsCopies());
        report(MIRROR, 1, false, complete);
        assertEquals(MirrorSync.SYNC_BEGINS, sync());
        homeReports(true, false);
        assertEquals(MirrorSync.SYNC_AWAITED, sync());
        assertTrue(report(MIRROR, 1, false, COPIED).getChecksComplete());
        report(MIRROR, 1, false, complete);
        assertEquals(MirrorSync.IN_SYNC, sync());
        assertFalse(homeReports(true, true).getAwaitsCopies());
        assertEquals(MirrorSync.OUT_OF_SYNC, sync());
    }

    private void becomeInSync() {
        assertTrue(pairs.change(
                        request(MirrorChange.MIRROR).toBuilder().setSync(true).build())
                .join()
                .getDone());
        report(MIRROR, 1, false, COPIED);
        homeReports(true, false);
        report(MIRROR, 1, false, MirrorLag.newBuilder().setComplete(true).build());
        assertEquals(MirrorSync.IN_SYNC, sync());
    }

    @Test
    void anIncompleteMirrorIsNotInSync() {
        becomeInSync();
        report(MIRROR, 1, false, MirrorLag.newBuilder().setCompares(true).build());
        assertEquals(MirrorSync.OUT_OF_SYNC, sync());
    }

    @Test
    void aMirrorThatHasStartedEmptyIsNotInSyncAndIsNotAwaited() {
        becomeInSync();
        report(report(MIRROR, 0, false));
        assertEquals(MirrorSync.OUT_OF_SYNC, sync());
        report(report(MIRROR, 1, false));
        assertEquals(MirrorSync.OUT_OF_SYNC, sync());
    }

    @Test
    void aClusterAcknowledgesNothingAloneOnceItsFailoverHasBegun() {
        becomeInSync();
        assertFalse(change(MirrorChange.FAIL));
        assertTrue(homeReports(true, true).getAwaitsCopies());
    }

    @Test
    void aReportFromAnEarlierEpochPermitsNoFailback() {
        fail();
        report(HOME, 1, false, COPIED);
        assertEquals(Errno.EBUSY, refusal(request(MirrorChange.RECOVER)));
    }

    @Test
    void theAnswerToAnEarlierCheckDoesNotFinishAFailback() {
        fail();
        report(HOME, 2, false, COPIED);
        assertFalse(change(MirrorChange.RECOVER));
        report(MIRROR, 2, false, COPIED);
        long check = report(HOME, 2, false, COPIED).getCheck();
        for (long answered : List.of(check - 1, check)) {
            report(
                    HOME,
                    2,
                    false,
                    MirrorLag.newBuilder().setComplete(true).setCheck(answered).build());
            pairs.tick();
            assertEquals(answered == check, report(HOME, 2, false, COPIED).getServes());
        }
    }

    @Test
    void onlyAFailoverThatMayHaveLostDataIsRecordedAsAGap() {
        becomeInSync();
        fail();
        assertEquals(0, state.readHere(NamesReader::clusterPairs).get(0).getGapsCount());
        report(HOME, 2, false, COPIED);
        assertFalse(pairs.change(request(MirrorChange.FAIL).toBuilder()
                        .setCluster(MIRROR)
                        .build())
                .join()
                .getDone());
        report(MIRROR, 2, false, COPIED);
        pairs.tick();
        assertEquals(1, state.readHere(NamesReader::clusterPairs).get(0).getGapsCount());
    }

    private MirrorSync sync() {
        return state.readHere(NamesReader::clusterPairs).get(0).getSyncState();
    }

    private ClusterDuty homeReports(boolean awaitsCopies, boolean late) {
        return report(report(HOME, 1, true).setAwaitsCopies(awaitsCopies).setCopiesLate(late));
    }

    @Test
    void aMirrorThatLacksFilesFollowsOnlyByForce() {
        report(MIRROR, 1, false, MirrorLag.newBuilder().setCompares(true).build());
        assertEquals(Errno.EBUSY, refusal(request(MirrorChange.FAIL)));
        assertFalse(pairs.change(
                        request(MirrorChange.FAIL).toBuilder().setForce(true).build())
                .join()
                .getDone());
    }

    @Test
    void aClusterThatMayHaveLostChunksTakesOverOnlyByForce() {
        ClusterFigures lost = ClusterFigures.newBuilder().setChunksLost(1).build();
        ClusterFigures auditing = ClusterFigures.newBuilder()
                .setRollback(RollbackStatus.newBuilder().setAuditing(true))
                .build();
        report(report(MIRROR, 1, false).setLag(COPIED).setFigures(lost));
        assertEquals(Errno.EBUSY, refusal(request(MirrorChange.FAIL)));
        report(report(MIRROR, 1, false).setLag(COPIED).setFigures(ClusterFigures.getDefaultInstance()));
        fail();
        ClusterFigures counting =
                ClusterFigures.newBuilder().setCountingLost(true).build();
        for (ClusterFigures figures : List.of(counting, auditing, lost)) {
            report(report(HOME, 2, false).setLag(COPIED).setFigures(figures));
            assertEquals(Errno.EBUSY, refusal(request(MirrorChange.RECOVER)));
        }
        assertFalse(pairs.change(
                        request(MirrorChange.RECOVER).toBuilder().setForce(true).build())
                .join()
                .getDone());
    }

    @Test
    void aClusterWithFilesOfItsOwnDoesNotBecomeAMirror() {
        register("other");
        register("third");
        ChangeMirrorRequest request = ChangeMirrorRequest.newBuilder()
                .setChange(MirrorChange.MIRROR)
                .setCluster("other")
                .setMirror("third")
                .build();
        assertEquals(Errno.EEXIST, refusal(request));
    }

    @Test
    void withoutItsMirrorAClusterNeedsNoLease() {
        assertTrue(change(MirrorChange.UNMIRROR));
        assertTrue(report(HOME, 1, true, COPIED).getAlone());
        assertEquals("", report(MIRROR, 1, false, COPIED).getCopies());
        assertEquals(Errno.EBUSY, refusal(request(MirrorChange.FAIL)));
    }

    @Test
    void aSupernodeFromAnOlderBackupLearnsWhichClusterServes() {
        ClusterDuty first = report(HOME, 1, true, COPIED);
        fail();
        ClusterDuty mirror = report(MIRROR, 2, true, COPIED);
        ClusterDuty home = report(HOME, 2, false, COPIED);
        ClusterPair expected = state.readHere(NamesReader::clusterPairs).get(0);
        for (String cluster : List.of(MIRROR, HOME)) {
            ClusterDuty duty = cluster.equals(MIRROR) ? mirror : home;
            try (LocalGroup restored =
                    new LocalGroup(new SupernodeMachine(), new MemoryKvStore(), () -> Instant.ofEpochSecond(1))) {
                SupernodeState older = new SupernodeState(restored, raftAddress -> "", Caller.ROOT);
                MirrorPairs recalling = new MirrorPairs(older, registry, Optional.empty(), time);
                recalling.recall(recorded(HOME, first)).join();
                assertFalse(older.readHere(NamesReader::clusterPairs).get(0).getMirrorServes());
                recalling.recall(recorded(cluster, duty)).join();
                recalling.recall(recorded(HOME, first)).join();
                ClusterPair pair = older.readHere(NamesReader::clusterPairs).get(0);
                assertEquals(List.of(HOME, MIRROR, 2L), List.of(pair.getHome(), pair.getMirror(), pair.getEpoch()));
                assertEquals(expected.getMirrorServes(), pair.getMirrorServes());
                assertFalse(pair.getDetached());
            }
        }
    }

    private static NodeReport recorded(String cluster, ClusterDuty duty) {
        return report(cluster, duty.getEpoch(), false).setDuty(duty).build();
    }

    private void fail() {
        assertFalse(change(MirrorChange.FAIL));
        report(HOME, 1, false, COPIED);
        pairs.tick();
        report(MIRROR, 2, true, COPIED);
        assertTrue(change(MirrorChange.FAIL));
    }

    private void register(String name) {
        assertTrue(state.registerCluster(RegisteredCluster.newBuilder()
                                .setName(name)
                                .setUuid(name)
                                .build())
                        .join()
                        .getClusterId()
                > 0);
    }

    private ClusterDuty report(String cluster, long epoch, boolean serving, MirrorLag lag) {
        return report(report(cluster, epoch, serving).setLag(lag));
    }

    private static NodeReport.Builder report(String cluster, long epoch, boolean serving) {
        return NodeReport.newBuilder()
                .setCluster(cluster)
                .setNodeId(1)
                .setLeads(true)
                .setFeatureLevel(FeatureLevel.NEWEST)
                .setDutyEpoch(epoch)
                .setServing(serving);
    }

    private ClusterDuty report(NodeReport.Builder report) {
        ClusterId id = new ClusterId(state.readHere(names -> names.cluster(report.getCluster()))
                .orElseThrow()
                .getId());
        registry.onReport(id, report.build());
        return pairs.duty(report.build()).join().orElseThrow();
    }

    private boolean change(MirrorChange change) {
        return pairs.change(request(change)).join().getDone();
    }

    private static ChangeMirrorRequest request(MirrorChange change) {
        return ChangeMirrorRequest.newBuilder()
                .setChange(change)
                .setCluster(HOME)
                .setMirror(MIRROR)
                .build();
    }

    private Errno refusal(ChangeMirrorRequest request) {
        CompletionException refused = assertThrows(
                CompletionException.class, () -> pairs.change(request).join());
        return assertInstanceOf(FsException.class, refused.getCause()).errno();
    }

    private void pass(Duration time) {
        nanos += time.toNanos();
    }
}
