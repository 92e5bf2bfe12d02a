package io.dbfs.supernode.health;

import io.dbfs.common.ClusterId;
import io.dbfs.common.SessionId;
import io.dbfs.common.security.TransportSecurity;
import io.dbfs.names.state.NamesReader;
import io.dbfs.proto.GetStatusReply;
import io.dbfs.proto.MountStatus;
import io.dbfs.proto.NamespaceRecord;
import io.dbfs.proto.Protection;
import io.dbfs.proto.QuotaSummary;
import io.dbfs.proto.RegisteredCluster;
import io.dbfs.proto.SessionRecord;
import io.dbfs.proto.SlowMount;
import io.dbfs.proto.SlowOperation;
import io.dbfs.proto.SupernodeStatus;
import io.dbfs.supernode.contentbackup.TargetSchedule;
import io.dbfs.supernode.encryption.DirectoryReports;
import io.dbfs.supernode.group.SupernodeState;
import io.dbfs.supernode.registry.ClusterCapacity;
import io.dbfs.supernode.registry.ClusterRegistry;
import io.dbfs.supernode.registry.Pairs;
import io.dbfs.supernode.session.MountReport;
import io.dbfs.supernode.session.SessionLeases;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Describes the system as this process knows it. Thread-safe. */
public final class SystemStatus {
    private final SupernodeState state;
    private final ClusterRegistry registry;
    private final SessionLeases leases;
    private final Supplier<List<SupernodeStatus>> supernodes;
    private final SupernodePeers peers;
    private final Supplier<QuotaSummary> quotas;
    private final DirectoryReports directories = new DirectoryReports(System::nanoTime);
    private final TransportSecurity security;
    private final InstantSource clock;
    private final UnrenewedCertificates unrenewed = new UnrenewedCertificates();

    /** @param supernodes returns all members of the supernode's group, with the leader marked */
    public SystemStatus(
            SupernodeState state,
            ClusterRegistry registry,
            SessionLeases leases,
            Supplier<List<SupernodeStatus>> supernodes,
            SupernodePeers peers,
            Supplier<QuotaSummary> quotas,
            TransportSecurity security,
            InstantSource clock) {
        this.security = security;
        this.state = state;
        this.registry = registry;
        this.leases = leases;
        this.supernodes = supernodes;
        this.peers = peers;
        this.quotas = quotas;
        this.clock = clock;
    }

    /** Returns the inputs of the health checks; empty unless this process leads and all nodes have reported to it. */
    public Optional<HealthInputs> healthInputs() {
        if (!state.leads()) {
            return Optional.empty();
        }
        return state.readHere(names -> {
            GetStatusReply status = describe(names);
            return status.getPartial()
                    ? Optional.empty()
                    : Optional.of(new HealthInputs(
                            withPeers(status),
                            clock.instant(),
                            slowOperations(names),
                            names.findingMutes(),
                            names.recoveryDirectories(),
                            unrenewed.find(names.security(), clock.instant()),
                            names.expectedMounts()));
        });
    }

    private GetStatusReply withPeers(GetStatusReply status) {
        return status.toBuilder()
                .clearSupernodes()
                .addAllSupernodes(
                        status.getSupernodesList().stream().map(peers::complete).toList())
                .build();
    }

    /** Operations that have waited for longer than a second, by mount. */
    List<SlowMount> slowOperations(NamesReader names) {
        Map<SessionId, SessionRecord> sessions = names.sessions();
        List<SlowMount> slow = new ArrayList<>();
        sessions.forEach((id, session) -> {
            List<SlowOperation> operations = leases.report(id).slow();
            if (!operations.isEmpty()) {
                slow.add(SlowMount.newBuilder()
                        .setHost(session.getHost())
                        .setMountPoint(session.getMountPoint())
                        .addAllOperations(operations.stream()
                                .map(operation -> named(operation, sessions))
                                .toList())
                        .build());
            }
        });
        return slow;
    }

    /** Identifies the holder of the awaited lock by its session. */
    private static SlowOperation named(SlowOperation operation, Map<SessionId, SessionRecord> sessions) {
        if (operation.getHolderSession() == 0) {
            return operation;
        }
        SessionRecord holder = sessions.get(new SessionId(operation.getHolderSession()));
        String host = holder == null ? "an unknown host" : holder.getHost();
        return operation.toBuilder()
                .setWaitsFor(WaitTarget.describeLock(operation.getHolderPid(), host))
                .build();
    }

    /** All members of the supernode's group, with the leader marked. */
    public List<SupernodeStatus> supernodes() {
        return supernodes.get();
    }

    /** Returns the status without the health findings. */
    public GetStatusReply describe(NamesReader names) {
        NamespaceRecord counts = names.namespace();
        ClusterCapacity capacity = registry.capacity();
        GetStatusReply.Builder reply = GetStatusReply.newBuilder()
                .addAllSupernodes(supernodes.get())
                .setFeatureLevel(state.featureLevel())
                .setSystemId(counts.getSystemId())
                .addAllForeignPeers(security.system().foreignPeers().recent())
                .setTotalBytes(capacity.totalBytes())
                .setFreeBytes(capacity.freeBytes())
                .setInodes(counts.getInodes())
                .setOrphans(counts.getOrphans())
                .setReleasesPending(counts.getReleasesPending())
                .setProtection(protection(names))
                .setEncryption(directories.describe(names.security()))
                .setQuotas(quotas.get())
                .setRollback(state.rollback())
                .setSnapshots(names.snapshots().summary())
                .addAllPins(names.pins());
        names.backupTargets()
                .forEach(target -> reply.addBackupTargets(TargetSchedule.withDueTime(target, clock.millis())));
        List<RegisteredCluster> clusters = names.clusters();
        reply.setPartial(registry.isPartial(
                clusters.stream().map(cluster -> new ClusterId(cluster.getId())).toList()));
        for (RegisteredCluster cluster : clusters) {
            reply.addClusters(
                    Pairs.describe(registry.status(new ClusterId(cluster.getId()), cluster.getName()), names));
        }
        Map<Long, Integer> held = new HashMap<>();
        names.leases()
                .journals()
                .forEach(journal -> held.merge(journal.getSession(), journal.getLeases(), Integer::sum));
        names.sessions()
                .forEach((id, session) -> reply.addMounts(mount(id, session, held.getOrDefault(id.value(), 0))));
        return reply.build();
    }

    private Protection protection(NamesReader names) {
        // The servers of `dbfs up` authenticate every peer, whatever the replicated state says.
        if (security.localPeers().isPresent()) {
            return Protection.PROTECTION_REQUIRED;
        }
        // A new system requires certificates before its CA is in the replicated state.
        boolean requiresCertificates = security.protectsServer() && !security.allowsPlain();
        return names.security()
                .authorities()
                .map(record ->
                        record.getAllowsPlain() ? Protection.PROTECTION_OPTIONAL : Protection.PROTECTION_REQUIRED)
                .orElse(requiresCertificates ? Protection.PROTECTION_REQUIRED : Protection.PROTECTION_OFF);
    }

    private MountStatus mount(SessionId id, SessionRecord session, int directoryLeases) {
        MountStatus.Builder mount = MountStatus.newBuilder();
        MountReport report = leases.report(id);
        report.quotaRevision().ifPresent(mount::setQuotaRevision);
        report.restarts().ifPresent(mount::setRestarts);
        return mount.setLeases(directoryLeases)
                .setSession(id.value())
                .setHost(session.getHost())
                .setMountPoint(session.getMountPoint())
                .setVersion(report.version().isEmpty() ? session.getVersion() : report.version())
                .setSilentMillis(leases.silentMillis(id))
                .setProcess(report.process())
                .build();
    }

    /** Returns the reports of data directories, which are part of the status. */
    public DirectoryReports directories() {
        return directories;
    }
}
