package io.dbfs.supernode;

import io.dbfs.common.Caller;
import io.dbfs.common.InodeId;
import io.dbfs.common.TimeSource;
import io.dbfs.common.concurrent.RunningClock;
import io.dbfs.common.metrics.Metrics;
import io.dbfs.common.security.TransportSecurity;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.machine.ReplicatedGroup;
import io.dbfs.machine.ReplicatedGroup.Leadership;
import io.dbfs.names.state.NamesReader;
import io.dbfs.proto.GetStatusReply;
import io.dbfs.proto.SupernodeRecord;
import io.dbfs.proto.SupernodeStatus;
import io.dbfs.raft.ChangeLogService;
import io.dbfs.raft.backup.BackupService;
import io.dbfs.rpc.Channels;
import io.dbfs.supernode.encryption.DirectoryReports;
import io.dbfs.supernode.encryption.KeyRing;
import io.dbfs.supernode.encryption.NodeKeys;
import io.dbfs.supernode.export.ExportedStreams;
import io.dbfs.supernode.export.SessionOwners;
import io.dbfs.supernode.group.Departure;
import io.dbfs.supernode.group.MemberQuery;
import io.dbfs.supernode.group.Membership;
import io.dbfs.supernode.group.Promotion;
import io.dbfs.supernode.group.SupernodeState;
import io.dbfs.supernode.health.ActivityRecorder;
import io.dbfs.supernode.health.HealthChecksService;
import io.dbfs.supernode.health.HealthMonitor;
import io.dbfs.supernode.health.SupernodePeers;
import io.dbfs.supernode.health.SystemActivity;
import io.dbfs.supernode.health.SystemStatus;
import io.dbfs.supernode.namespace.ContentsDropper;
import io.dbfs.supernode.namespace.ExportedNames;
import io.dbfs.supernode.namespace.LeasesService;
import io.dbfs.supernode.namespace.MissedDeletions;
import io.dbfs.supernode.namespace.NameIndexer;
import io.dbfs.supernode.namespace.NamesService;
import io.dbfs.supernode.namespace.NamespaceChecksService;
import io.dbfs.supernode.namespace.ReleaseWorker;
import io.dbfs.supernode.quota.ExportBackstop;
import io.dbfs.supernode.quota.QuotaMonitor;
import io.dbfs.supernode.quota.QuotasService;
import io.dbfs.supernode.quota.Usage;
import io.dbfs.supernode.registry.ClusterAdmission;
import io.dbfs.supernode.registry.ClusterRegistry;
import io.dbfs.supernode.registry.MirrorPairs;
import io.dbfs.supernode.registry.RollbackGuard;
import io.dbfs.supernode.registry.ServedHomes;
import io.dbfs.supernode.registry.SystemIdAssigner;
import io.dbfs.supernode.registry.UpgradeFinalizer;
import io.dbfs.supernode.session.MountProfiles;
import io.dbfs.supernode.session.OrphanHolders;
import io.dbfs.supernode.session.SessionLeases;
import io.dbfs.supernode.session.SessionReaper;
import io.dbfs.supernode.session.SessionsService;
import io.dbfs.supernode.snapshot.SnapshotCoordinator;
import io.dbfs.support.invalidation.InvalidationService;
import io.dbfs.support.invalidation.InvalidationSubscribers;
import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import java.time.InstantSource;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The services and background work of one supernode process, independent of how its group and clocks are implemented.
 * Thread-safe.
 */
final class Supernode implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Supernode.class);

    private final ReplicatedGroup group;
    private final Membership membership;
    private final Promotion promotion;
    private final Departure departure;
    private final GroupStatus status;
    private final DiskReserve disk;
    private final SupernodeState state;
    private final ClusterRegistry registry;
    private final SessionLeases leases;
    private final MountProfiles profiles;
    private final SessionReaper reaper;
    private final OrphanHolders orphans;
    private final ReleaseWorker releases;
    private final MissedDeletions missedDeletions;
    private final SessionOwners owners;
    private final InvalidationSubscribers subscribers;
    private final InvalidationService watching;
    private final LeasesService directoryLeases;
    private final ChangeLogService changeLog;
    private final BackupService backup;
    private final LeaderContact leaderContact;
    private final UpgradeFinalizer upgrade;
    private final NameIndexer indexer;
    private final MirrorPairs mirrors;
    private final SupernodePeers peers;
    private final SystemStatus system;
    private final HealthMonitor health;
    private final SystemActivity activity;
    private final ActivityRecorder history;
    private final SystemIdAssigner systemId;
    private final RollbackGuard rollbacks;
    private final Usage usage;
    private final QuotaMonitor quotas;

    /**
     * @param initial returns the initial processes of the group
     * @param joins whether this process waits to be added instead
     * @param rootOwner owner of the root directory, if this process creates the namespace
     * @param failed receives the reason if the process must stop
     * @param nanoTime monotonic clock
     */
    Supernode(
            ReplicatedGroup group,
            Supplier<SupernodeMember> self,
            Supplier<List<SupernodeMember>> initial,
            boolean joins,
            ContentsDropper dropper,
            MemberQuery memberQuery,
            BiFunction<Supplier<List<String>>, Predicate<InodeId>, Usage> countUsage,
            LocalHealthInputs figures,
            Timeouts timeouts,
            Caller rootOwner,
            TransportSecurity security,
            Consumer<String> failed,
            LongSupplier nanoTime,
            RandomGenerator random) {
        this.group = group;
        this.disk = figures.disk();
        state = new SupernodeState(group, this::apiAddress, rootOwner);
        systemId = new SystemIdAssigner(state, security.system(), UUID::randomUUID, failed);
        rollbacks = new RollbackGuard(state);
        membership = new Membership(state, group, () -> records(initial.get()), memberQuery, nanoTime);
        promotion = new Promotion(state, group, () -> otherRecords(self.get()), memberQuery);
        departure = new Departure(() -> self.get().raftAddress(), () -> others(self.get()), memberQuery);
        status = new GroupStatus(group, self, joins, membership, departure, figures);
        registry = new ClusterRegistry(
                nanoTime,
                random,
                () -> state.readHere(names -> ServedHomes.of(names.clusters(), names.clusterPairs())));
        mirrors =
                new MirrorPairs(state, registry, timeouts.cluster(), new TimeSource(InstantSource.system(), nanoTime));
        leases = new SessionLeases(timeouts.session(), new RunningClock(nanoTime));
        profiles = new MountProfiles(nanoTime);
        peers = new SupernodePeers(() -> others(self.get()), memberQuery, InstantSource.system());
        orphans = new OrphanHolders(state);
        usage = countUsage.apply(this::addresses, orphans::isOpen);
        quotas = new QuotaMonitor(state, usage);
        system = new SystemStatus(
                state, registry, leases, status::list, peers, quotas::summary, security, InstantSource.system());
        health = new HealthMonitor(system::healthInputs);
        activity = new SystemActivity(system, leases);
        history = new ActivityRecorder(InstantSource.system());
        reaper = new SessionReaper(state, leases);
        releases = new ReleaseWorker(state, registry, dropper);
        missedDeletions = new MissedDeletions(state, releases, dropper);
        owners = new SessionOwners(state);
        subscribers = new InvalidationSubscribers(nanoTime);
        directoryLeases = new LeasesService(state, registry, subscribers, disk::refusesGrowth, InstantSource.system());
        watching = new InvalidationService(
                subscribers,
                session -> owners.require(session).thenCompose(own -> group.readBarrier()),
                failure -> state.replies().refusal("watch", failure),
                nanoTime);
        changeLog = new ChangeLogService(group, state.replies());
        backup = new BackupService(group, state.replies(), releases, nanoTime, this::isEncrypted);
        leaderContact = new LeaderContact(nanoTime);
        upgrade = new UpgradeFinalizer(state, registry, () -> others(self.get()), memberQuery);
        indexer = new NameIndexer(state);
        group.addListener(this::onLeadership);
    }

    private void onLeadership(Leadership now) {
        if (now.leads()) {
            subscribers.succeed();
            rollbacks.begin(now.term(), UUID.randomUUID().getLeastSignificantBits());
            beginAtNewestLevel();
            systemId.tick();
        }
        leaderContact.changed(!now.leaderRaftAddress().isEmpty());
    }

    /**
     * The first leader of a new namespace has no earlier release to wait for: the initial members are of one build. A namespace that
     * already has a level is not new, even if it has no files, and waits for {@code dbfs upgrade finalize}.
     */
    private void beginAtNewestLevel() {
        if (state.featureLevel() == FeatureLevel.FIRST
                && state.readHere(NamesReader::namespace).getLastInode() == 0) {
            CompletableFuture<Void> _ = state.raiseFeatureLevel(FeatureLevel.NEWEST)
                    .handle((level, failure) -> {
                        if (failure != null) {
                            LOG.warn(
                                    "the new namespace stays at an earlier feature level; see: dbfs upgrade finalize",
                                    failure);
                        }
                        return null;
                    });
            systemId.create();
        }
    }

    private static List<SupernodeRecord> records(List<SupernodeMember> members) {
        return members.stream()
                .map(member -> SupernodeRecord.newBuilder()
                        .setRaftAddress(member.raftAddress())
                        .setAddress(member.apiAddress())
                        .build())
                .toList();
    }

    SupernodeState state() {
        return state;
    }

    /** Returns the keys of encryption at rest, which are sealed with this key. */
    KeyRing keyRing(Supplier<byte[]> groupKey) {
        return new KeyRing(state, registry, new NodeKeys(groupKey));
    }

    Usage usage() {
        return usage;
    }

    DirectoryReports directories() {
        return system.directories();
    }

    SnapshotCoordinator snapshotCoordinator(Channels channels) {
        return new SnapshotCoordinator(group, state, registry, channels, disk::isLow, TimeSource.SYSTEM);
    }

    private boolean isEncrypted() {
        return !state.readHere(
                names -> names.security().encryption().getRecoveryKey().isEmpty());
    }

    private List<SupernodeRecord> otherRecords(SupernodeMember self) {
        return membership.list().stream()
                .filter(member -> !member.getRaftAddress().equals(self.raftAddress()))
                .toList();
    }

    private List<String> others(SupernodeMember self) {
        return otherRecords(self).stream().map(SupernodeRecord::getAddress).toList();
    }

    /** API addresses of all processes, as far as this one knows. */
    List<String> addresses() {
        return membership.list().stream().map(SupernodeRecord::getAddress).toList();
    }

    /** As {@link Departure#removed}. */
    CompletableFuture<Void> removed() {
        return departure.removed();
    }

    List<ServerServiceDefinition> services() {
        return List.of(
                new ExportedNames(
                                state,
                                new NamesService(state, registry, orphans, subscribers, disk::refusesGrowth),
                                new ExportBackstop(usage)::admit)
                        .bindService(),
                new QuotasService(state, usage).bindService(),
                ServerInterceptors.intercept(watching, new ExportedStreams(state)),
                directoryLeases.bindService(),
                changeLog.bindService(),
                new SessionsService(state, leases, reaper, orphans, owners, profiles).bindService(),
                new RegistryService(
                                state,
                                registry,
                                system,
                                health,
                                membership,
                                promotion,
                                leaderContact::lostMillis,
                                upgrade,
                                mirrors,
                                new ClusterAdmission(state, systemId, rollbacks))
                        .bindService(),
                new HealthChecksService(state, system, activity, history, profiles, health, InstantSource.system())
                        .bindService(),
                backup.bindService(),
                new NamespaceChecksService(state, orphans, releases).bindService());
    }

    /** Registers the metrics of the system, as its supernode knows them. */
    void describe(Metrics metrics) {
        new SupernodeMetrics(state, registry, health::findings).describe(metrics);
        quotas.describe(metrics);
        usage.describe(metrics);
    }

    /** Background work; called once a second. */
    void tick() {
        Leadership leadership = group.leadership();
        if (leadership.leads() || leadership.leaderRaftAddress().isEmpty()) {
            registry.removeUnreachable();
        } else {
            registry.clear();
        }
        systemId.tick();
        reaper.tick();
        directoryLeases.tick();
        orphans.tick();
        releases.tick();
        missedDeletions.tick();
        backup.tick();
        indexer.tick();
        mirrors.tick();
        quotas.tick();
        disk.check();
        if (!promotion.isRunning()) {
            membership.tick();
        }
        departure.tick(leaderContact.lostMillis());
        peers.tick(leadership.leads());
        health.check();
        disk.observe(
                health.checkedStatus().map(GetStatusReply::getSupernodesList).orElse(List.of()));
        health.checkedStatus().ifPresent(checked -> history.add(state.readHere(activity::ofAllMounts), checked));
    }

    /** Ends the streams, which last as long as their clients. */
    @Override
    public void close() {
        watching.close();
        changeLog.close();
        backup.close();
    }

    /** Clients of a process that was removed are sent to the present leader. */
    private String apiAddress(String raftAddress) {
        return departure
                .remaining()
                .map(members -> members.stream()
                        .filter(SupernodeStatus::getLeads)
                        .map(SupernodeStatus::getAddress)
                        .findFirst()
                        .orElse(""))
                .orElseGet(() -> membership.apiAddress(raftAddress));
    }
}
