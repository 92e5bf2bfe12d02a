package io.dbfs.supernode.registry;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.common.Caller;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.security.SystemIdentity;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.machine.StateMachine;
import io.dbfs.machine.memory.LocalGroup;
import io.dbfs.machine.memory.MemoryKvStore;
import io.dbfs.names.SupernodeMachine;
import io.dbfs.names.state.NamesReader;
import io.dbfs.proto.ClusterDuty;
import io.dbfs.proto.ClusterFigures;
import io.dbfs.proto.InodeMark;
import io.dbfs.proto.NodeReport;
import io.dbfs.proto.RegisteredCluster;
import io.dbfs.supernode.group.SupernodeState;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;

final class ClusterAdmissionTest {
    private static final long ISSUER = 7;

    /** A leading supernode of an earlier release that has registered the cluster "first". */
    private static final class Leader {
        final SupernodeState state = new SupernodeState(
                new LocalGroup(
                        new SupernodeMachine(),
                        new MemoryKvStore(),
                        InstantSource.system(),
                        FeatureLevel.LOCAL_DECISIONS),
                raft -> raft,
                Caller.ROOT);
        final SystemIdentity identity = new SystemIdentity();
        final List<String> failures = new ArrayList<>();
        final SystemIdAssigner ids = new SystemIdAssigner(state, identity, UUID::randomUUID, failures::add);
        final RollbackGuard rollbacks = new RollbackGuard(state);
        final ClusterAdmission admission = new ClusterAdmission(state, ids, rollbacks);

        Leader(String clusterUuid) {
            state.registerCluster(RegisteredCluster.newBuilder()
                            .setName("first")
                            .setUuid(clusterUuid)
                            .build())
                    .join();
            rollbacks.begin(state.term(), ISSUER);
        }

        String finalizeUpgrade() {
            state.raiseFeatureLevel(FeatureLevel.NEWEST).join();
            return ids.id().join();
        }

        void admit(NodeReport.Builder report) {
            admission.admit(report.build()).join();
        }

        void assertRefuses(NodeReport.Builder report) {
            Throwable cause =
                    assertThrows(CompletionException.class, () -> admit(report)).getCause();
            assertTrue(cause instanceof FsException refusal && refusal.errno() == Errno.EXDEV, String.valueOf(cause));
            assertFalse(identity.foreignPeers().recent().isEmpty());
        }

        long lastInode() {
            return state.readHere(NamesReader::namespace).getLastInode();
        }
    }

    private final Leader leader = new Leader("u1");

    private static NodeReport.Builder report(String cluster, String uuid) {
        return NodeReport.newBuilder()
                .setCluster(cluster)
                .setClusterUuid(uuid)
                .setAddress("127.0.0.1:1")
                .setVersion("0.3.0")
                .setKnownLevel(FeatureLevel.NEWEST);
    }

    @Test
    void anUpgradedSystemGetsTheSameIdAgainAfterARestore() {
        assertEquals("", leader.ids.id().join());

        String id = leader.finalizeUpgrade();

        assertEquals(id, leader.identity.id());
        assertEquals(id, new Leader("u1").finalizeUpgrade());
        assertNotEquals(id, new Leader("u2").finalizeUpgrade());
    }

    @Test
    void metadataOfAnotherSystemStopsTheProcess() {
        leader.identity.adopt(new UUID(1, 1).toString());
        leader.state.raiseFeatureLevel(FeatureLevel.NEWEST).join();
        leader.state.assignSystemId(new UUID(2, 2).toString()).join();

        leader.ids.tick();

        assertEquals(1, leader.failures.size());
    }

    @Test
    void aClusterWithFilesJoinsOnlyTheNamespaceThatRegisteredIt() {
        leader.admit(report("first", "u1").setHoldsFiles(true));
        leader.admit(report("second", "u2"));

        leader.assertRefuses(report("second", "u2").setHoldsFiles(true));
        leader.assertRefuses(report("first", "u2").setHoldsFiles(true));
    }

    @Test
    void anUnknownClusterOfAnEarlierReleaseJoinsOnlyBeforeTheUpgradeIsFinalized() {
        NodeReport.Builder earlier =
                report("second", "u2").setVersion("0.2.0").setKnownLevel(FeatureLevel.LOCAL_DECISIONS);
        leader.admit(earlier);

        leader.finalizeUpgrade();

        leader.assertRefuses(earlier);
    }

    @Test
    void aMirrorThatIsNewerThanTheBackupRejoinsItsOwnSystemOnly() {
        String id = leader.finalizeUpgrade();
        NodeReport.Builder mirror = report("standby", "u2")
                .setHoldsFiles(true)
                .setDuty(ClusterDuty.newBuilder().setPartner("first"));

        leader.admit(mirror.setSystemId(id));
        leader.assertRefuses(mirror.setSystemId(new UUID(2, 2).toString()));
        leader.assertRefuses(mirror.clearSystemId());
    }

    @Test
    void aHigherMarkOfAnotherLeaderSkipsTheIdsOnce() {
        leader.finalizeUpgrade();
        long before = leader.lastInode();
        InodeMark.Builder mark =
                InodeMark.newBuilder().setLastInode(before + 1000).setIssuer(ISSUER);
        leader.admit(report("first", "u1").setInodeMark(mark));
        assertEquals(before, leader.lastInode());

        mark.setIssuer(ISSUER + 1);
        leader.admit(report("first", "u1").setInodeMark(mark));
        leader.admit(report("first", "u1").setInodeMark(mark));

        assertEquals(before + 1000 + StateMachine.RESTORE_GAP, leader.lastInode());
    }

    @Test
    void anUnknownEpochIsNotDeletedEvenBeforeTheUpgradeIsFinalized() {
        leader.state.raiseFeatureLevel(FeatureLevel.RELEASE_0_3).join();
        NodeReport.Builder report =
                report("first", "u1").setFigures(ClusterFigures.newBuilder().addEpochs(1));

        leader.admit(report);

        assertEquals(List.of(), leader.state.readHere(names -> names.snapshots().deletedOf(List.of(1L))));
        assertTrue(leader.state.rollback().getSuspected());
        leader.finalizeUpgrade();
        leader.admit(report);
        assertTrue(leader.state.readHere(names -> names.timeline().rollback()).getSuspected());
    }
}
