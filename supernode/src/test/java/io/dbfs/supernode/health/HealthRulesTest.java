package io.dbfs.supernode.health;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.dbfs.common.HealthCode;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.proto.CertificateRecord;
import io.dbfs.proto.ClusterFigures;
import io.dbfs.proto.ClusterStatus;
import io.dbfs.proto.DirectoryProtection;
import io.dbfs.proto.DirectoryStatus;
import io.dbfs.proto.DiskClass;
import io.dbfs.proto.ExpectedMount;
import io.dbfs.proto.GetStatusReply;
import io.dbfs.proto.Health;
import io.dbfs.proto.HostLoad;
import io.dbfs.proto.MirrorLag;
import io.dbfs.proto.MountStatus;
import io.dbfs.proto.NodeStatus;
import io.dbfs.proto.PairStatus;
import io.dbfs.proto.ProcessFigures;
import io.dbfs.proto.Protection;
import io.dbfs.proto.RecoveryDirectory;
import io.dbfs.proto.ReplicaState;
import io.dbfs.proto.ReplicaStatus;
import io.dbfs.proto.ScheduledBackupStatus;
import io.dbfs.proto.SlowMount;
import io.dbfs.proto.SlowOperation;
import io.dbfs.proto.SupernodeStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Each code is found when it is made true in a system that is healthy otherwise, and nothing else is. */
class HealthRulesTest {
    private static final Instant NOW = Instant.ofEpochSecond(1_000_000_000);
    private static final long GIB = 1L << 30;
    private static final long MINUTE = Duration.ofMinutes(1).toMillis();
    private static final long HOUR = Duration.ofHours(1).toMillis();

    private final GetStatusReply.Builder status = healthy();
    private final List<SlowOperation> slow = new ArrayList<>();
    private final List<RecoveryDirectory> recovered = new ArrayList<>();
    private final List<CertificateRecord> unrenewed = new ArrayList<>();
    private final Map<HealthCode, String> details = new EnumMap<>(HealthCode.class);

    /** Three hosts with a supernode process and a node each, and a mount. */
    private static GetStatusReply.Builder healthy() {
        GetStatusReply.Builder status = GetStatusReply.newBuilder()
                .setFeatureLevel(FeatureLevel.NEWEST)
                .setProtection(Protection.PROTECTION_REQUIRED);
        ClusterStatus.Builder cluster = ClusterStatus.newBuilder()
                .setName("first")
                .setLeader("a:7500")
                .setReplicas(2)
                .setFreeBytes(100 * GIB)
                .setFigures(ClusterFigures.newBuilder().setChunks(1000));
        for (String host : List.of("a", "b", "c")) {
            status.addSupernodes(SupernodeStatus.newBuilder()
                    .setAddress(host + ":7400")
                    .setVersion("1")
                    .setReplica(running()));
            cluster.addNodes(NodeStatus.newBuilder()
                    .setName(host + "-disk1")
                    .setAddress(host + ":7500")
                    .setHost(host)
                    .setVersion("1")
                    .setVotes(true)
                    .setHealth(Health.HEALTHY)
                    .setReplica(running())
                    .setLoad(HostLoad.newBuilder().setDiskTotalBytes(200 * GIB))
                    .setUsableFreeBytes(100 * GIB)
                    .setChunkBytes(50 * GIB));
        }
        return status.addClusters(cluster)
                .addMounts(MountStatus.newBuilder().setHost("d").setMountPoint("/mnt"));
    }

    private static ReplicaStatus running() {
        return ReplicaStatus.newBuilder().setState(ReplicaState.REPLICA_RUNNING).build();
    }

    private ClusterStatus.Builder cluster() {
        return status.getClustersBuilder(0);
    }

    private NodeStatus.Builder node() {
        return cluster().getNodesBuilder(2);
    }

    private PairStatus.Builder mirror() {
        return cluster().getPairBuilder().setPartner("second").setMirror(true).setLag(MirrorLag.getDefaultInstance());
    }

    private Set<HealthCode> find() {
        HealthInputs system = new HealthInputs(
                status.build(),
                NOW,
                List.of(SlowMount.newBuilder()
                        .setHost("d")
                        .setMountPoint("/mnt")
                        .addAllOperations(slow)
                        .build()),
                List.of(),
                recovered,
                unrenewed,
                List.of(ExpectedMount.newBuilder()
                        .setHost("d")
                        .setMountPoint("/mnt")
                        .build()));
        Set<HealthCode> codes = EnumSet.noneOf(HealthCode.class);
        HealthRules.ALL.forEach(rule -> rule.check(system, finding -> {
            assertFalse(finding.subject().isEmpty() || finding.detail().isEmpty(), finding::toString);
            codes.add(finding.code());
            details.put(finding.code(), finding.detail());
        }));
        return codes;
    }

    private void finds(HealthCode code, Runnable fault) {
        fault.run();
        assertEquals(Set.of(code), find());
    }

    @Test
    void aHealthySystemHasNoFindings() {
        assertEquals(Set.of(), find());
    }

    private static void addClusterFaults(Map<HealthCode, Consumer<HealthRulesTest>> faults) {
        faults.put(
                HealthCode.CHUNKS_LOST,
                system -> system.cluster().getFiguresBuilder().setChunksLost(1));
        faults.put(
                HealthCode.CHUNKS_UNDER_REPLICATED,
                system -> system.cluster().getFiguresBuilder().setChunksBelowCopies(1));
        faults.put(
                HealthCode.CHUNKS_TOO_CLOSE,
                system -> system.cluster().getFiguresBuilder().setChunksMisplaced(1));
        faults.put(HealthCode.CLUSTER_WITHOUT_LEADER, system -> system.cluster().clearLeader());
        faults.put(HealthCode.CLUSTER_QUORUM_AT_RISK, system -> system.node().setVotes(false));
        faults.put(
                HealthCode.CLUSTER_ON_ONE_HOST,
                system -> system.cluster().getNodesBuilderList().forEach(node -> node.setHost("a")));
        faults.put(HealthCode.CLUSTER_SHORT_OF_NODES, system -> system.cluster().setReplicas(4));
        faults.put(HealthCode.CLUSTER_FULL, system -> system.cluster().setFreeBytes(0));
        faults.put(
                HealthCode.CLUSTER_WITHOUT_SPARE_SPACE, system -> system.node().setChunkBytes(201 * GIB));
        faults.put(HealthCode.CLUSTER_FAILED_OVER, system -> system.mirror().setServes(true));
        faults.put(HealthCode.MIRROR_STOPPED, system -> system.mirror().clearLag());
        faults.put(
                HealthCode.MIRROR_LAGS,
                system -> system.mirror().getLagBuilder().setMillis(11 * MINUTE));
        faults.put(
                HealthCode.MIRROR_INCOMPLETE,
                system -> system.mirror().getLagBuilder().setCompares(true));
        faults.put(
                HealthCode.FILES_RETAINED,
                system -> system.cluster().getFiguresBuilder().setRetainedFiles(1));
        faults.put(HealthCode.MIRROR_OUT_OF_SYNC, system -> system.mirror().setSync(true));
    }

    private static void addNodeFaults(Map<HealthCode, Consumer<HealthRulesTest>> faults) {
        faults.put(
                HealthCode.NODE_NOT_JOINED,
                system -> system.node().addNeighborsBuilder().setName("a-disk1").setAddress("c:7510"));
        faults.put(HealthCode.NODE_DEAD, system -> system.addNode().setHealth(Health.DEAD));
        faults.put(HealthCode.NODE_SILENT, system -> system.addNode().setHealth(Health.SUSPECT));
        faults.put(
                HealthCode.NODE_STOPPED,
                system -> system.addNode().setHealth(Health.DEAD).setStopped(true));
        faults.put(
                HealthCode.NODE_MAINTENANCE_ENDS,
                system ->
                        system.addNode().setHealth(Health.DEAD).setMaintenanceUntilMillis(NOW.toEpochMilli() + MINUTE));
        faults.put(
                HealthCode.NODE_SLOW,
                system -> system.slow.add(SlowOperation.newBuilder()
                        .setWaitingMillis(6000)
                        .setWaitsFor("node c:7500")
                        .build()));
        faults.put(
                HealthCode.REPLICA_HALTED,
                system -> system.addNode()
                        .setReplica(ReplicaStatus.newBuilder()
                                .setState(ReplicaState.REPLICA_HALTED)
                                .setDetail("disk full")));
        faults.put(
                HealthCode.REPLICA_REFILLING,
                system -> system.status
                        .getSupernodesBuilder(1)
                        .setReplica(ReplicaStatus.newBuilder()
                                .setState(ReplicaState.REPLICA_REFILLING)
                                .setDetail("was damaged")));
        faults.put(
                HealthCode.DISK_FAILED,
                system -> system.node().addFaultsBuilder().setNode("a-disk2").setCause("Input/output error"));
        faults.put(
                HealthCode.DISK_CLASS_FULL,
                system -> system.cluster().getFiguresBuilder().setChunksOverflowed(1));
        faults.put(
                HealthCode.ERASURE_BLOCKED,
                system -> system.cluster().getFiguresBuilder().setChunksErasureBlocked(1));
        faults.put(HealthCode.DISK_FULL, system -> system.node().setUsableFreeBytes(0));
        faults.put(HealthCode.DISK_NEARLY_FULL, system -> system.node().setUsableFreeBytes(19 * GIB));
        faults.put(
                HealthCode.DISK_SLOW,
                system -> system.node().getStorageBuilder().setSyncMicros(500_001));
        faults.put(
                HealthCode.DAMAGE_FOUND,
                system -> system.node().getStorageBuilder().setDamagedCopies(1));
        faults.put(
                HealthCode.SCRUB_OVERDUE,
                system -> system.node().getStorageBuilder().setScrubOverdueMillis(1));
        faults.put(
                HealthCode.DRAIN_STUCK, system -> system.node().setDrains(true).setShrunkMillis(HOUR + 1));
    }

    private static void addSpaceFaults(Map<HealthCode, Consumer<HealthRulesTest>> faults) {
        faults.put(
                HealthCode.CONTENT_BACKUP_FAILED,
                system -> system.status
                        .addBackupTargetsBuilder()
                        .setFailures(1)
                        .setFailure("on a: no space is left")
                        .getTargetBuilder()
                        .setName("offsite"));
        faults.put(
                HealthCode.CONTENT_BACKUP_OVERDUE,
                system -> system.status
                        .addBackupTargetsBuilder()
                        .setCreatedMillis(NOW.toEpochMilli() - 3 * HOUR)
                        .getTargetBuilder()
                        .setName("offsite")
                        .setIntervalSeconds(3600));
        faults.put(
                HealthCode.ROLLBACK_SUSPECTED,
                system -> system.status.getRollbackBuilder().setSuspected(true));
        faults.put(
                HealthCode.SNAPSHOT_OVERDUE,
                system -> system.status
                        .getSnapshotsBuilder()
                        .setScheduledNanos(TimeUnit.SECONDS.toNanos(NOW.getEpochSecond() - 7200))
                        .addScheduleBuilder()
                        .setIntervalSeconds(3600));
        faults.put(
                HealthCode.SNAPSHOTS_EXPIRED_EARLY,
                system -> system.status
                        .getSnapshotsBuilder()
                        .setExpiredEarlyNanos(TimeUnit.SECONDS.toNanos(NOW.getEpochSecond() - 60)));
        faults.put(
                HealthCode.QUOTAS_NOT_ENFORCED,
                system -> system.status.getQuotasBuilder().getSettingsBuilder().setUsers(1));
        faults.put(HealthCode.QUOTA_NEARLY_FULL, system -> {
            system.status
                    .getQuotasBuilder()
                    .setCounted(true)
                    .getSettingsBuilder()
                    .setUsers(1);
            system.status
                    .getQuotasBuilder()
                    .addNearlyFullBuilder()
                    .getQuotaBuilder()
                    .setBytes(1);
        });
    }

    private static void addProcessFaults(Map<HealthCode, Consumer<HealthRulesTest>> faults) {
        faults.put(
                HealthCode.CLOCK_OFF,
                system -> system.node().getProcessBuilder().setClockAheadMillis(-30_001));
        faults.put(
                HealthCode.CERTIFICATE_ENDS_SOON,
                system -> system.status
                        .getMountsBuilder(0)
                        .getProcessBuilder()
                        .setCertificateEndSeconds(NOW.plus(Duration.ofDays(13)).getEpochSecond()));
        faults.put(
                HealthCode.CERTIFICATE_NOT_RENEWED,
                system -> system.unrenewed.add(CertificateRecord.newBuilder()
                        .setRole("admin")
                        .setName("a")
                        .build()));
        faults.put(
                HealthCode.DESCRIPTORS_NEARLY_OUT,
                system -> system.node().getProcessBuilder().setOpenFiles(81).setOpenFilesMax(100));
        faults.put(
                HealthCode.MEMORY_NEARLY_OUT,
                system -> system.status
                        .getSupernodesBuilder(0)
                        .getProcessBuilder()
                        .setHeapUsedBytes(91)
                        .setHeapMaxBytes(100));
        faults.put(
                HealthCode.MOUNT_SILENT,
                system -> system.status.getMountsBuilder(0).setSilentMillis(10_001));
        faults.put(
                HealthCode.MOUNT_RESTARTED,
                system -> system.status.getMountsBuilder(0).getRestartsBuilder().setCrashes(1));
        faults.put(HealthCode.MOUNT_MISSING, system -> system.status.clearMounts());
        faults.put(
                HealthCode.MOUNT_STALLED,
                system -> system.slow.add(SlowOperation.newBuilder()
                        .setWaitingMillis(30_001)
                        .setWaitsFor("supernode")
                        .build()));
        faults.put(
                HealthCode.FILES_RECOVERED,
                system -> system.recovered.add(RecoveryDirectory.newBuilder()
                        .setPath("/lost+found/0/d-1")
                        .build()));
        faults.put(HealthCode.SUPERNODE_ALONE, system -> system.status.removeSupernodes(2));
        faults.put(
                HealthCode.SUPERNODE_SILENT,
                system -> system.status
                        .getSupernodesBuilder(2)
                        .setReplica(ReplicaStatus.newBuilder().setState(ReplicaState.REPLICA_UNREACHABLE)));
        faults.put(
                HealthCode.SUPERNODE_DISK_FULL,
                system -> system.status.getSupernodesBuilder(2).setDiskFull(true));
        faults.put(
                HealthCode.AUDIT_LOG_INCOMPLETE,
                system -> system.status.getSupernodesBuilder(2).setAuditLinesLost(1));
        faults.put(HealthCode.BACKUP_OVERDUE, system -> system.backups().setAgeMillis(49 * HOUR));
        faults.put(
                HealthCode.SYSTEM_MISMATCH,
                system -> system.status.addForeignPeersBuilder().setHost("b").setDetail("another system"));

        faults.put(HealthCode.VERSIONS_DIFFER, system -> system.node().setVersion("2"));
        faults.put(HealthCode.UPGRADE_NOT_FINALIZED, system -> system.status.setFeatureLevel(FeatureLevel.NEWEST - 1));
        faults.put(
                HealthCode.NOT_ENCRYPTED,
                system -> system.directory().setProtection(DirectoryProtection.DIRECTORY_PLAIN));
        faults.put(HealthCode.KEY_ON_DATA_DISK, system -> system.directory().setExposedKeyFile("/etc/dbfs/key"));
        faults.put(HealthCode.SECURITY_OFF, system -> system.status.setProtection(Protection.PROTECTION_OFF));
        faults.put(HealthCode.SECURITY_OPTIONAL, system -> system.status.setProtection(Protection.PROTECTION_OPTIONAL));
    }

    @Test
    void everyFaultIsFoundAlone() {
        Map<HealthCode, Consumer<HealthRulesTest>> faults = new EnumMap<>(HealthCode.class);
        addClusterFaults(faults);
        addNodeFaults(faults);
        addProcessFaults(faults);
        addSpaceFaults(faults);
        Set<HealthCode> untested = EnumSet.allOf(HealthCode.class);
        untested.removeAll(faults.keySet());
        assertEquals(Set.of(HealthCode.SUPERNODE_WITHOUT_LEADER), untested, "only dbfs health itself finds that");
        faults.forEach((code, fault) -> {
            HealthRulesTest system = new HealthRulesTest();
            system.finds(code, () -> fault.accept(system));
        });
    }

    private ScheduledBackupStatus.Builder backups() {
        return status.getSupernodesBuilder(2).getScheduledBackupsBuilder().setIntervalMillis(24 * HOUR);
    }

    @Test
    void lostChunksAloneDoNotPromiseARepair() {
        cluster().getFiguresBuilder().setChunksLost(14).setChunksBelowCopies(14);
        assertEquals(Set.of(HealthCode.CHUNKS_LOST), find());

        cluster().getFiguresBuilder().setChunksBelowCopies(15);
        assertEquals(Set.of(HealthCode.CHUNKS_LOST, HealthCode.CHUNKS_UNDER_REPLICATED), find());
    }

    @Test
    void aBackupThatIsLateIsReportedOnlyIfItFails() {
        backups().setAgeMillis(25 * HOUR);
        assertEquals(Set.of(), find());
        finds(HealthCode.BACKUP_OVERDUE, () -> backups().setFailure("cluster first has no leader"));
    }

    /** One without a vote. */
    private NodeStatus.Builder addNode() {
        return cluster()
                .addNodesBuilder()
                .mergeFrom(cluster().getNodes(0))
                .setName("a-disk2")
                .setAddress("a:7510")
                .setVotes(false);
    }

    @Test
    void blockedErasureCodingNamesTheDisksThatAcceptNoShards() {
        cluster().getFiguresBuilder().setChunksErasureBlocked(2);
        assertTrue(find().contains(HealthCode.ERASURE_BLOCKED));
        assertEquals("2 chunks; 3 disks on 3 hosts accept shards", details.get(HealthCode.ERASURE_BLOCKED));

        addNode().setDrains(true);
        cluster().getNodesBuilder(1).setUsableFreeBytes(0);
        node().setHealth(Health.DEAD);
        assertTrue(find().contains(HealthCode.ERASURE_BLOCKED));
        assertEquals(
                "2 chunks; 1 disk on 1 host accepts shards; b-disk1 is full, c-disk1 is unreachable,"
                        + " a-disk2 is marked for draining or removal",
                details.get(HealthCode.ERASURE_BLOCKED));

        addNode().setName("a-disk3").setUsableFreeBytes(0);
        assertTrue(find().contains(HealthCode.ERASURE_BLOCKED));
        assertTrue(details.getOrDefault(HealthCode.ERASURE_BLOCKED, "").endsWith("or removal, and 1 more"));
    }

    @Test
    void aFullDiskClassIsReportedWithTheHostsThatHaveSpace() {
        cluster().getFiguresBuilder().setChunksOverflowed(1);
        cluster().getNodesBuilderList().forEach(node -> node.getDiskBuilder().setDiskClass(DiskClass.DISK_HDD));
        addNode().getDiskBuilder().setDiskClass(DiskClass.DISK_SSD);
        node().setUsableFreeBytes(0);
        assertTrue(find().contains(HealthCode.DISK_CLASS_FULL));
        assertEquals(
                "1 chunk; ssd has space on 1 host, hdd has space on 2 hosts; c-disk1 is full",
                details.get(HealthCode.DISK_CLASS_FULL));
    }

    @Test
    void findingsAboutADiskNameItsPathAndDevice() {
        node().setHost("a").getDiskBuilder().setPath("/srv/hdd1").setDevice("/dev/sdb");
        finds(HealthCode.DISK_FULL, () -> node().setUsableFreeBytes(0));
        node().setHealth(Health.DEAD);
        assertTrue(find().contains(HealthCode.NODE_DEAD));
        for (HealthCode code : List.of(HealthCode.DISK_FULL, HealthCode.NODE_DEAD)) {
            assertTrue(details.getOrDefault(code, "").endsWith("; disk /srv/hdd1 (/dev/sdb) on a"), details::toString);
        }
    }

    @Test
    void aNodeInMaintenanceMayBeSilent() {
        addNode().setHealth(Health.DEAD).setMaintenanceUntilMillis(NOW.toEpochMilli() + HOUR);
        assertEquals(Set.of(), find());
    }

    @Test
    void noNumberThatAMountReportsStopsTheChecks() {
        MountStatus healthy = status.getMounts(0);
        for (FieldDescriptor field : ProcessFigures.getDescriptor().getFields()) {
            if (field.getJavaType() == FieldDescriptor.JavaType.LONG && !field.isRepeated()) {
                for (long value : List.of(Long.MIN_VALUE, -1L, Long.MAX_VALUE)) {
                    ProcessFigures.Builder process =
                            healthy.getProcess().toBuilder().setField(field, value);
                    status.setMounts(0, healthy.toBuilder().setProcess(process));
                    assertDoesNotThrow(this::find, field.getName() + " = " + value);
                }
            }
        }
    }

    @Test
    void aWaitForALockIsNoStall() {
        slow.add(SlowOperation.newBuilder()
                .setWaitingMillis(HOUR)
                .setWaitsFor("lock of pid 1 on b")
                .build());
        assertEquals(Set.of(), find());
    }

    /** As dbfs up makes it. */
    @Test
    void aSystemForOneHostCanBeHealthy() {
        status.removeSupernodes(2)
                .removeSupernodes(1)
                .setProtection(Protection.PROTECTION_OFF)
                .getSupernodesBuilder(0)
                .setAddress("127.0.0.1:7400");
        cluster().getNodesBuilderList().forEach(node -> node.setHost("here"));
        assertEquals(Set.of(), find());
    }

    @Test
    void anEnabledNodeThatIsAMemberIsNotReported() {
        node().addNeighborsBuilder().setName("a-disk1").setAddress("a:7500");
        assertEquals(Set.of(), find());
    }

    @Test
    void aClusterThatWaitsForItsNodesIsNotFull() {
        finds(HealthCode.CLUSTER_SHORT_OF_NODES, () -> cluster().setReplicas(4).setFreeBytes(0));
    }

    @Test
    void missingShardsAreNotReportedAsRepaired() {
        finds(HealthCode.DAMAGE_FOUND, () -> node().getStorageBuilder().setDamagedCopies(2));
        assertEquals("2 replicas or shards", details.get(HealthCode.DAMAGE_FOUND));
    }

    private DirectoryStatus.Builder directory() {
        return status.getEncryptionBuilder()
                .setRecoveryKey(ByteString.copyFromUtf8("key"))
                .addDirectoriesBuilder()
                .setMember("supernode a:7400");
    }
}
