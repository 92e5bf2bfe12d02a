package io.dbfs.cluster.member;

import io.dbfs.cluster.contents.state.FailureDomain;
import io.dbfs.common.ChunkId;
import io.dbfs.machine.ReplicatedGroup.Member;
import io.dbfs.proto.ChunkInfo;
import io.dbfs.proto.DiskClass;
import io.dbfs.proto.DiskFacts;
import io.dbfs.proto.Health;
import io.dbfs.proto.HeartbeatRequest;
import io.dbfs.proto.HostLoad;
import io.dbfs.proto.ListedNode;
import io.dbfs.proto.NodeAddress;
import io.dbfs.proto.NodeRecord;
import io.dbfs.proto.NodeState;
import io.dbfs.raft.jraft.ReplicaSpace;
import io.dbfs.support.host.FilesystemShares;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Monitors the cluster's nodes for the leader: their records, last heartbeats, free space and load. Thread-safe. */
public final class NodeMonitor {
    /** A node is short of space if it has less than this share of the average free space in its disk class. */
    private static final double SHORT_OF_SPACE_SHARE = 0.5;

    private static final long UNKNOWN_FREE_BYTES = 1L << 30;
    /** Placed bytes are charged to a node for at most this long, and at least half of it, until its reports include them. */
    private static final long EXPECTED_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final LongSupplier nanoClock;
    private final long suspectNanos;
    private final long deadNanos;
    private final long restartNanos;
    private final Map<Integer, Monitored> nodes = new HashMap<>();

    /** @param restartTimeout how long after a planned stop a node is declared dead */
    public NodeMonitor(LongSupplier nanoClock, Duration suspectAfter, Duration deadAfter, Duration restartTimeout) {
        this.nanoClock = nanoClock;
        suspectNanos = suspectAfter.toNanos();
        deadNanos = deadAfter.toNanos();
        restartNanos = Math.max(deadNanos, restartTimeout.toNanos());
    }

    /** Called when leadership begins. Every node counts as just seen, because it had no leader to report to. */
    public synchronized void begin(Collection<NodeRecord> records) {
        nodes.clear();
        update(records);
    }

    /** Replaces the node table. */
    public synchronized void update(Collection<NodeRecord> records) {
        Map<Integer, Monitored> before = new HashMap<>(nodes);
        nodes.clear();
        for (NodeRecord node : records) {
            Monitored watched = before.get(node.getNodeId());
            nodes.put(
                    node.getNodeId(),
                    watched == null
                            ? new Monitored(node, nanoClock.getAsLong())
                            : watched.of(node, nanoClock.getAsLong()));
        }
    }

    /** Records a heartbeat; false if the node is not in the table. */
    public synchronized boolean onHeartbeat(HeartbeatRequest report) {
        Monitored node = nodes.get(report.getNodeId());
        if (node == null) {
            return false;
        }
        node.onHeartbeat(report, nanoClock.getAsLong());
        return true;
    }

    public synchronized Optional<NodeRecord> record(int nodeId) {
        return Optional.ofNullable(nodes.get(nodeId)).map(node -> node.record);
    }

    public synchronized List<NodeRecord> records() {
        return nodes.values().stream().map(node -> node.record).toList();
    }

    /** Returns the disks that count for the choice of a layout. A dead one counts until the restart timeout, so a reboot converts nothing. */
    public synchronized List<FailureDomain> expectedDisks() {
        return nodes.values().stream()
                .filter(node -> !node.disk().getMetadataOnly() && node.record.getState() != NodeState.LEAVING)
                .filter(node ->
                        node.record.getState() == NodeState.ACTIVE || silence(node) != RepairBrake.Absence.OVERDUE)
                .map(node -> node.domain)
                .toList();
    }

    public synchronized Health health(int nodeId) {
        return health(nodes.get(nodeId));
    }

    /** Nodes that may store new chunks. Nodes on one filesystem share its free space equally. */
    public synchronized List<Candidate> candidates() {
        return candidates(/* withExpected= */ true);
    }

    /** The same without charging placements that are not reported yet. */
    public synchronized List<Candidate> candidatesAsReported() {
        return candidates(/* withExpected= */ false);
    }

    private List<Candidate> candidates(boolean withExpected) {
        List<Monitored> eligible =
                nodes.values().stream().filter(this::takesChunks).toList();
        FilesystemShares shares = shares(eligible, withExpected);
        long mostFree = eligible.stream()
                .mapToLong(node -> node.freeBytes(shares))
                .max()
                .orElse(0);
        List<Candidate> candidates = new ArrayList<>();
        for (Monitored node : eligible) {
            // A node without a heartbeat since this leadership began is taken to have as much space as any.
            long free = node.report == null ? Math.max(mostFree, UNKNOWN_FREE_BYTES) : node.freeBytes(shares);
            candidates.add(new Candidate(
                    node.record.getNodeId(),
                    node.record.getAddress(),
                    node.domain,
                    free,
                    node.busy(),
                    node.disk().getDiskClass(),
                    storedBytes(node)));
        }
        return candidates;
    }

    private boolean takesChunks(Monitored node) {
        return isAvailable(node) && !node.disk().getMetadataOnly();
    }

    private boolean isAvailable(Monitored node) {
        return node.record.getState() == NodeState.ACTIVE && health(node) == Health.HEALTHY;
    }

    private static FilesystemShares shares(Collection<Monitored> nodes, boolean withExpected) {
        FilesystemShares shares = new FilesystemShares();
        nodes.forEach(node -> node.addTo(shares, withExpected));
        return shares;
    }

    /** How full the nodes are that may store new chunks, as last reported. */
    public synchronized FillLevels fillLevels() {
        return new FillLevels(nodes.values().stream()
                .filter(this::takesChunks)
                .flatMap(Monitored::space)
                .toList());
    }

    /** Nodes that may store new chunks and whose hosts, as last reported, have capacity to spare. */
    public synchronized Set<Integer> idle() {
        return idle(this::takesChunks);
    }

    /** Returns the first node of each process whose host has capacity to spare. */
    public synchronized Set<Integer> idleProcesses() {
        return idle(node -> isAvailable(node) && !node.disk().getChunksOnly());
    }

    private Set<Integer> idle(Predicate<Monitored> isEligible) {
        return nodes.values().stream()
                .filter(isEligible)
                .filter(node -> node.capacity.isLeft())
                .map(node -> node.record.getNodeId())
                .collect(Collectors.toSet());
    }

    /** Returns the last heartbeats of the reachable nodes. */
    public synchronized List<HeartbeatRequest> reports() {
        return nodes.values().stream()
                .filter(node -> health(node) == Health.HEALTHY)
                .flatMap(node -> Stream.ofNullable(node.report))
                .toList();
    }

    /** Returns the nodes whose first heartbeat to this leader is still expected. */
    public synchronized List<NodeRecord> unreported() {
        return nodes.values().stream()
                .filter(node -> node.report == null && health(node) == Health.HEALTHY)
                .map(node -> node.record)
                .toList();
    }

    /** Whether so many voters have only their reserve left that more metadata could halt the cluster. */
    public synchronized boolean areVotersFull(List<Member> members) {
        long full = nodes.values().stream()
                .filter(node -> members.contains(Member.voter(node.record.getRaftAddress())))
                .filter(node -> node.report != null && node.report.getUsableFreeBytes() <= 0)
                .count();
        return ReplicaSpace.isQuorumAtRisk(
                full, members.stream().filter(Member::votes).count());
    }

    /** Charges placed bytes to a node until its reports include them. */
    public synchronized void expect(int nodeId, long bytes) {
        Monitored node = nodes.get(nodeId);
        if (node != null) {
            node.expect(bytes, nanoClock.getAsLong());
        }
    }

    /** A chunk for readers: replicas on healthy nodes first, those on dead ones only if there are no others. */
    public synchronized ChunkInfo.Builder chunk(ChunkId id, int length, List<Integer> replicas) {
        ChunkInfo.Builder chunk = ChunkInfo.newBuilder().setId(id.value()).setLength(length);
        for (Health wanted : List.of(Health.HEALTHY, Health.SUSPECT)) {
            replicas.stream().filter(node -> health(nodes.get(node)) == wanted).forEach(chunk::addReplicas);
        }
        if (chunk.getReplicasList().stream()
                .anyMatch(node -> diskClass(node) == DiskClass.DISK_SSD && health(node) == Health.HEALTHY)) {
            replicas.stream()
                    .filter(node -> diskClass(node) == DiskClass.DISK_HDD)
                    .forEach(chunk::addSlowReplicas);
        }
        return chunk.getReplicasCount() == 0
                ? chunk.addAllReplicas(replicas)
                : chunk.setDeadReplica(
                        replicas.stream().filter(nodes::containsKey).count() > chunk.getReplicasCount());
    }

    public synchronized DiskClass diskClass(int nodeId) {
        Monitored node = nodes.get(nodeId);
        return node == null ? DiskClass.DISK_CLASS_UNSPECIFIED : node.disk().getDiskClass();
    }

    /** Addresses of these nodes; unknown ones are omitted. */
    public synchronized List<NodeAddress> addresses(Collection<Integer> ids) {
        List<NodeAddress> addresses = new ArrayList<>(ids.size());
        for (int id : ids) {
            Monitored node = nodes.get(id);
            if (node != null) {
                addresses.add(NodeAddress.newBuilder()
                        .setNodeId(id)
                        .setAddress(node.record.getAddress())
                        .build());
            }
        }
        return addresses;
    }

    /** Nodes with so little free space that surplus replicas are dropped there first. */
    public synchronized List<Integer> shortOfSpace() {
        FilesystemShares shares = shares(nodes.values(), /* withExpected= */ true);
        List<Monitored> reported = nodes.values().stream()
                .filter(node -> node.report != null && !node.disk().getMetadataOnly())
                .toList();
        Map<DiskClass, Double> averages = reported.stream()
                .collect(Collectors.groupingBy(
                        node -> node.disk().getDiskClass(), Collectors.averagingLong(node -> node.freeBytes(shares))));
        return reported.stream()
                .filter(node -> node.freeBytes(shares)
                        < averages.getOrDefault(node.disk().getDiskClass(), 0.0) * SHORT_OF_SPACE_SHARE)
                .map(node -> node.record.getNodeId())
                .toList();
    }

    /** Returns how long each active node has been unreachable. */
    synchronized List<RepairBrake.Monitored> silences() {
        return nodes.values().stream()
                .filter(node -> node.record.getState() == NodeState.ACTIVE)
                .map(node -> new RepairBrake.Monitored(node.record.getNodeId(), node.domain.host(), silence(node)))
                .toList();
    }

    private RepairBrake.Absence silence(Monitored node) {
        if (node.inMaintenance()) {
            return RepairBrake.Absence.NONE;
        }
        if (nanoClock.getAsLong() - node.seenNanos >= restartNanos) {
            return RepairBrake.Absence.OVERDUE;
        }
        if (node.record.getStopped()) {
            return RepairBrake.Absence.NONE;
        }
        return switch (health(node)) {
            case DEAD -> RepairBrake.Absence.DEAD;
            case SUSPECT -> RepairBrake.Absence.SUSPECT;
            case HEALTHY, HEALTH_UNSPECIFIED, UNRECOGNIZED -> RepairBrake.Absence.NONE;
        };
    }

    /** The nodes as candidates for voters. */
    public synchronized List<VoterPolicy.Peer> peers() {
        return nodes.values().stream()
                .filter(node -> !node.record.getRaftAddress().isEmpty())
                .map(this::peer)
                .toList();
    }

    /** Returns a known node as a candidate, even if it has no replica. */
    public synchronized VoterPolicy.Peer peer(int nodeId) {
        return peer(Objects.requireNonNull(nodes.get(nodeId)));
    }

    private VoterPolicy.Peer peer(Monitored node) {
        return new VoterPolicy.Peer(
                node.record.getRaftAddress(),
                node.domain,
                standing(node),
                node.record.getDisk().getDiskClass() == DiskClass.DISK_HDD);
    }

    private VoterPolicy.Standing standing(Monitored node) {
        if (node.record.getRetiring()) {
            return VoterPolicy.Standing.RETIRING;
        }
        Health health = health(node);
        if (node.record.getState() == NodeState.GONE || health == Health.DEAD) {
            return VoterPolicy.Standing.DEAD;
        }
        if (node.record.getState() == NodeState.LEAVING) {
            return VoterPolicy.Standing.LEAVING;
        }
        // Without a report, a node counts as healthy only because leadership has just begun.
        return health == Health.HEALTHY && node.report != null
                ? VoterPolicy.Standing.LIVE
                : VoterPolicy.Standing.SILENT;
    }

    /** The nodes for `dbfs node list`, without what only the Raft group knows. */
    public synchronized List<ListedNode.Builder> listed() {
        FilesystemShares shares = shares(nodes.values(), /* withExpected= */ true);
        return nodes.values().stream()
                .map(node -> ListedNode.newBuilder()
                        .setRecord(node.record)
                        .setHost(node.domain.host())
                        .setHealth(health(node))
                        .setUsableFreeBytes(node.freeBytes(shares))
                        .setChunkBytes(storedBytes(node))
                        .setSilentMillis(TimeUnit.NANOSECONDS.toMillis(nanoClock.getAsLong() - node.seenNanos)))
                .sorted(Comparator.comparingInt(node -> node.getRecord().getNodeId()))
                .toList();
    }

    /** Bytes of a node's chunks, as last reported. */
    public synchronized long storedBytes(int nodeId) {
        Monitored node = nodes.get(nodeId);
        return node == null ? 0 : storedBytes(node);
    }

    private static long storedBytes(Monitored node) {
        return node.report == null ? 0 : node.report.getChunkBytes();
    }

    private Health health(@Nullable Monitored node) {
        if (node == null) {
            return Health.DEAD;
        }
        long silence = nanoClock.getAsLong() - node.seenNanos;
        boolean stopped = node.record.getStopped();
        if (!node.inMaintenance() && silence >= (stopped ? restartNanos : deadNanos)) {
            return Health.DEAD;
        }
        return stopped || silence >= suspectNanos ? Health.SUSPECT : Health.HEALTHY;
    }

    private static final class Monitored {
        private final SpareCapacity capacity = new SpareCapacity();
        private NodeRecord record;
        private FailureDomain domain;
        private long seenNanos;
        /** Bytes placed since the last rotation, and in the interval before it. */
        private long expectedBytes;

        private long expectedBeforeBytes;
        private long rotatedNanos;
        private @Nullable HeartbeatRequest report;

        Monitored(NodeRecord record, long nowNanos) {
            this.record = record;
            domain = FailureDomain.of(record);
            seenNanos = nowNanos;
            rotatedNanos = nowNanos;
        }

        Monitored of(NodeRecord newRecord, long nowNanos) {
            if (record.getStopped() && !newRecord.getStopped()) {
                // It has just rejoined, and its first heartbeat is still to come.
                seenNanos = nowNanos;
            }
            record = newRecord;
            domain = FailureDomain.of(newRecord);
            return this;
        }

        void onHeartbeat(HeartbeatRequest newReport, long nowNanos) {
            report = newReport;
            seenNanos = nowNanos;
            capacity.onHeartbeat(newReport, nowNanos);
            rotate(nowNanos);
        }

        void expect(long bytes, long nowNanos) {
            rotate(nowNanos);
            expectedBytes += bytes;
        }

        /** Rotates the two intervals: older placements are part of the node's reports by now. */
        private void rotate(long nowNanos) {
            if (nowNanos - rotatedNanos >= EXPECTED_NANOS / 2) {
                boolean all = nowNanos - rotatedNanos >= EXPECTED_NANOS;
                expectedBeforeBytes = all ? 0 : expectedBytes;
                expectedBytes = 0;
                rotatedNanos = nowNanos;
            }
        }

        void addTo(FilesystemShares shares, boolean withExpected) {
            if (report != null && !disk().getMetadataOnly()) {
                shares.add(
                        name(),
                        report.getFilesystem(),
                        report.getUsableFreeBytes(),
                        withExpected ? expectedBytes + expectedBeforeBytes : 0);
            }
        }

        long freeBytes(FilesystemShares shares) {
            if (report == null) {
                return 0;
            }
            return disk().getMetadataOnly()
                    ? report.getUsableFreeBytes()
                    : shares.freeBytes(name(), report.getFilesystem());
        }

        DiskFacts disk() {
            return report == null ? record.getDisk() : report.getDisk();
        }

        /** Empty before the first report. */
        Stream<FillLevels.Space> space() {
            return Stream.ofNullable(report)
                    .map(known -> new FillLevels.Space(
                            record.getNodeId(),
                            known.getFilesystem(),
                            known.getChunkBytes(),
                            known.getUsableFreeBytes(),
                            disk().getDiskClass() == DiskClass.DISK_HDD));
        }

        boolean inMaintenance() {
            return record.getMaintenanceUntilMillis() != 0;
        }

        private String name() {
            return Integer.toString(record.getNodeId());
        }

        double busy() {
            if (report == null) {
                return 0;
            }
            HostLoad load = report.getLoad();
            return Math.max(0, Math.min(1, Math.max(load.getCpu(), load.getDiskBusy())));
        }
    }
}
