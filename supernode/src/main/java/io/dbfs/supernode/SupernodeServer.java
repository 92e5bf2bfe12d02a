package io.dbfs.supernode;

import io.dbfs.common.Caller;
import io.dbfs.common.DataDirectory;
import io.dbfs.common.DataDirectoryException;
import io.dbfs.common.TimeSource;
import io.dbfs.common.metrics.Metrics;
import io.dbfs.common.security.TransportSecurity;
import io.dbfs.machine.ReplicatedGroup;
import io.dbfs.names.SupernodeMachine;
import io.dbfs.raft.GroupNames;
import io.dbfs.raft.StateScrub;
import io.dbfs.raft.backup.BackupReader;
import io.dbfs.raft.jraft.GroupConfig;
import io.dbfs.raft.jraft.JRaftGroups;
import io.dbfs.raft.jraft.LostReplica;
import io.dbfs.raft.jraft.ReadMode;
import io.dbfs.raft.jraft.ReplicaSpec;
import io.dbfs.raft.jraft.RestoredReplica;
import io.dbfs.raft.rocksdb.RocksKvStore;
import io.dbfs.raft.rocksdb.RocksOptions;
import io.dbfs.rpc.Channels;
import io.dbfs.rpc.HostPort;
import io.dbfs.rpc.RpcServer;
import io.dbfs.rpc.wire.WireServer;
import io.dbfs.search.IndexRunner;
import io.dbfs.search.InodeIndexer;
import io.dbfs.search.SearchService;
import io.dbfs.search.SearchStorage;
import io.dbfs.supernode.authority.AuthorityFiles;
import io.dbfs.supernode.authority.WebConsoleService;
import io.dbfs.supernode.backup.BackupWorker;
import io.dbfs.supernode.group.GrpcMemberQuery;
import io.dbfs.supernode.namespace.GrpcContentsDropper;
import io.dbfs.supernode.quota.Usage;
import io.dbfs.supernode.quota.UsageStorage;
import io.dbfs.supernode.snapshot.SnapshotCoordinator;
import io.dbfs.supernode.snapshot.SnapshotsService;
import io.dbfs.support.audit.AuditLog;
import io.dbfs.support.audit.AuditTail;
import io.dbfs.support.audit.AuditedCalls;
import io.dbfs.support.host.DiskSpace;
import io.dbfs.support.host.ProcessProbe;
import io.dbfs.support.http.ConsoleLinks;
import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.lucene.store.FSDirectory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A running process of the supernode. Thread-safe. */
public final class SupernodeServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SupernodeServer.class);
    /** The ID of the Raft group. */
    public static final String GROUP_ID = GroupNames.SUPERNODE;

    private static final String STATE_FOLDER = "state";
    private static final String RAFT_FOLDER = "raft";
    private static final String SEARCH_FOLDER = "search";
    private static final String USAGE_FOLDER = "usage";

    private final String address;
    private final Supplier<List<String>> members;
    private final BooleanSupplier rejoined;
    private final CompletableFuture<String> failed;
    private final Resources resources;
    private final ConsoleLinks consoleLinks;

    record Serving(int port, Supplier<List<String>> members, ConsoleLinks consoleLinks) {}

    SupernodeServer(
            String address,
            Serving serving,
            BooleanSupplier rejoined,
            CompletableFuture<String> failed,
            Resources resources) {
        this.address = address;
        this.rejoined = rejoined;
        this.members = serving.members();
        this.consoleLinks = serving.consoleLinks();
        this.failed = failed;
        this.resources = resources;
    }

    /**
     * Starts the server and joins the group. Returns before a leader is elected; until then every request is refused with
     * NOT_LEADER.
     *
     * @throws io.dbfs.common.DataDirectoryException if the data directory is in use or belongs to another process
     * @throws IOException if an address cannot be bound or the data directory cannot be read
     */
    public static SupernodeServer start(SupernodeConfig config) throws IOException {
        return start(config, TransportSecurity.off(), Optional.empty());
    }

    /**
     * As {@link #start(SupernodeConfig)}, for a process that can certify others.
     *
     * @param security protects its connections
     * @param authority directory of its {@link AuthorityFiles} and its audit log
     */
    public static SupernodeServer start(SupernodeConfig config, TransportSecurity security, Optional<Path> authority)
            throws IOException {
        Resources resources = new Resources();
        try {
            DataDirectory directory = resources.add(
                    DataDirectory.open(config.dataDir(), GROUP_ID, config.self().raftAddress()));
            WireServer wire = resources.add(WireServer.start(wireBind(config).resolve(), List.of(), security));
            wire.security().system().storeIn(List.of(directory.path()));
            JRaftGroups groups = resources.add(new JRaftGroups(InstantSource.system(), System::nanoTime));
            resources.measure(groups::describe);
            if (config.joins() || hasLostItsData(config, directory, groups, wire)) {
                LostReplica.join(groupConfig(config, directory), directory.resolve(STATE_FOLDER));
            }
            CompletableFuture<String> failed = new CompletableFuture<>();
            ReplicatedGroup group =
                    resources.add(groups.open(replica(config, directory, wire.security(), failed::complete), wire));
            DiskReserve disk = new DiskReserve(config.reserveBytes(), usableBytes(directory.path()));
            Serving serving = serve(
                    group,
                    config::self,
                    config::members,
                    config.joins(),
                    disk,
                    backups(config, wire.security()),
                    config.apiBind(),
                    wire,
                    new Timeouts(config.sessionLease(), config.clusterDeadAfter()),
                    config.rootOwner(),
                    () -> FSDirectory.open(directory.resolve(SEARCH_FOLDER)),
                    UsageStorage.in(directory.resolve(USAGE_FOLDER)),
                    authority,
                    failed::complete,
                    resources);
            LOG.info(
                    "supernode listening at {}, raft at {}, data in {}",
                    config.apiBind(),
                    config.self().raftAddress(),
                    directory.path());
            return new SupernodeServer(config.self().apiAddress(), serving, group::hasCaughtUp, failed, resources);
        } catch (IOException | RuntimeException failure) {
            resources.close();
            throw failure;
        }
    }

    /**
     * The initial process may restart with an empty disk after others have joined. It must not create a new supernode,
     * which nodes and mounts would mistake for their own.
     */
    private static boolean hasLostItsData(
            SupernodeConfig config, DataDirectory directory, JRaftGroups groups, WireServer wire)
            throws DataDirectoryException {
        GroupConfig group = groupConfig(config, directory);
        if (!LostReplica.isEmpty(group, directory.resolve(STATE_FOLDER))) {
            return false;
        }
        String system = wire.security().system().id();
        boolean lost = config.members().size() == 1
                ? groups.isMember(group, wire)
                : !system.isEmpty() || isInUse(config, wire.security());
        if (lost) {
            LOG.warn(
                    "{} is empty, but this process is a member of a supernode: restoring it from the other members",
                    directory.path());
        } else if (!system.isEmpty()) {
            throw new DataDirectoryException(
                    "data directory " + directory.path() + " belongs to system " + system
                            + ", but its metadata is missing; put its raft and state subdirectories back, or run: dbfs backup restore");
        }
        return lost;
    }

    /** Whether another initial member answers that it has a namespace with clusters. Empty members must not outvote it. */
    private static boolean isInUse(SupernodeConfig config, TransportSecurity security) {
        try (Channels channels = new Channels(security)) {
            GrpcMemberQuery query = new GrpcMemberQuery(channels);
            List<CompletableFuture<Boolean>> answers = config.members().stream()
                    .filter(member -> !member.equals(config.self()))
                    .map(member -> query.status(member.apiAddress())
                            .handle((status, unreachable) -> unreachable == null && status.getClustersCount() > 0))
                    .toList();
            return answers.stream().anyMatch(CompletableFuture::join);
        }
    }

    /** Whether a data directory contains a replica of the namespace. */
    public static boolean hasMetadata(Path dataDir) {
        return Files.exists(dataDir.resolve(RAFT_FOLDER)) || Files.exists(dataDir.resolve(STATE_FOLDER));
    }

    /** Whether a directory belongs to the member with this Raft address. */
    public static boolean isDataOf(Path dataDir, String raftAddress) {
        return DataDirectory.isOf(dataDir, GROUP_ID, raftAddress);
    }

    /**
     * Prepares an empty data directory for a process that replaces one whose data is lost, under the same address. The other
     * processes transfer the state to it before it votes.
     *
     * @throws io.dbfs.common.DataDirectoryException if the directory is not empty, or if the others are not a majority
     */
    public static void replaceLost(SupernodeConfig config) throws IOException {
        try (DataDirectory directory =
                DataDirectory.open(config.dataDir(), GROUP_ID, config.self().raftAddress())) {
            if (config.joins()) {
                LostReplica.join(groupConfig(config, directory), directory.resolve(STATE_FOLDER));
            } else {
                LostReplica.replace(groupConfig(config, directory), directory.resolve(STATE_FOLDER));
            }
        }
    }

    /**
     * Prepares the data directory of a process from a backup, as {@link RestoredReplica#create}.
     *
     * @param backup of the group {@link #GROUP_ID}
     */
    public static boolean restore(SupernodeConfig config, BackupReader backup) throws IOException {
        try (DataDirectory directory =
                DataDirectory.open(config.dataDir(), GROUP_ID, config.self().raftAddress())) {
            backup.requireSystemOf(List.of(directory.path()));
            boolean restored =
                    RestoredReplica.create(replica(config, directory, TransportSecurity.off(), fatal -> {}), backup);
            if (restored) {
                backup.label(List.of(directory.path()));
            }
            return restored;
        }
    }

    /** Binds to the API's host, which clients know. */
    private static HostPort wireBind(SupernodeConfig config) {
        int port = HostPort.parse(config.self().raftAddress()).port();
        return HostPort.parse(config.apiBind()).withPort(port);
    }

    private static GroupConfig groupConfig(SupernodeConfig config, DataDirectory directory) {
        List<ReplicatedGroup.Member> members = config.joins()
                ? List.of()
                : config.members().stream()
                        .map(member -> ReplicatedGroup.Member.voter(member.raftAddress()))
                        .toList();
        return GroupConfig.of(GROUP_ID, config.self().raftAddress(), members, directory.resolve(RAFT_FOLDER))
                .withElectionTimeout(config.electionTimeout())
                .withReads(config.leaseReads() ? ReadMode.LEASE : ReadMode.READ_INDEX);
    }

    private static ReplicaSpec replica(
            SupernodeConfig config, DataDirectory directory, TransportSecurity security, Consumer<String> fatal)
            throws IOException {
        return new ReplicaSpec(
                groupConfig(config, directory).withSecurity(security),
                new SupernodeMachine(),
                directory.resolve(STATE_FOLDER),
                (state, damaged) -> RocksKvStore.open(state, RocksOptions.defaults(), damaged),
                usableBytes(directory.path()),
                directory::requireFeatureLevel,
                fatal);
    }

    private static Optional<BackupWorker> backups(SupernodeConfig config, TransportSecurity security) {
        return config.backups()
                .map(policy -> new BackupWorker(
                        policy,
                        config.self().raftAddress(),
                        config.reserveBytes(),
                        security,
                        TimeSource.SYSTEM,
                        new SplittableRandom()));
    }

    private static LongSupplier usableBytes(Path directory) {
        return () -> {
            try {
                return DiskSpace.of(directory).usableBytes();
            } catch (IOException failure) {
                throw new UncheckedIOException(failure);
            }
        };
    }

    /** Serves a group's namespace. Tests pass a group that is kept in memory. */
    static Serving serve(
            ReplicatedGroup group,
            Supplier<SupernodeMember> self,
            Supplier<List<SupernodeMember>> members,
            boolean joins,
            DiskReserve disk,
            Optional<BackupWorker> backups,
            String apiBind,
            WireServer wire,
            Timeouts timeouts,
            Caller rootOwner,
            SearchStorage.Place searchIndex,
            UsageStorage.Place usageIndex,
            Optional<Path> authority,
            Consumer<String> failed,
            Resources resources)
            throws IOException {
        Channels channels = resources.add(new Channels(wire.security()));
        AuditLog auditLog = resources.add(SecurityParts.auditLog(authority, InstantSource.system()));
        Supernode supernode = new Supernode(
                group,
                self,
                members,
                joins,
                new GrpcContentsDropper(channels),
                new GrpcMemberQuery(channels),
                (addresses, openOrphans) ->
                        resources.add(Usage.create(group, addresses, channels, usageIndex, openOrphans)),
                new LocalHealthInputs(
                        new ProcessProbe(wire.security(), InstantSource.system()), disk, auditLog, backups),
                timeouts,
                rootOwner,
                wire.security(),
                failed,
                System::nanoTime,
                new SplittableRandom());
        SecurityParts certification =
                new SecurityParts(supernode, authority, wire.security(), auditLog, InstantSource.system());
        IndexRunner<InodeIndexer> index = resources.add(new IndexRunner<>(
                "search",
                group,
                supernode::addresses,
                channels,
                new SearchStorage(group, searchIndex),
                () -> false,
                TimeSource.SYSTEM));
        SearchService search = resources.add(new SearchService(group, index, channels));
        AuditedCalls audit = new AuditedCalls(auditLog);
        List<ServerServiceDefinition> services = new ArrayList<>();
        supernode
                .services()
                .forEach(service -> services.add(
                        ServerInterceptors.intercept(audit.record(service, "names"), certification.capabilities())));
        ConsoleLinks links = new ConsoleLinks(InstantSource.system());
        WebConsoleService console =
                resources.add(new WebConsoleService(supernode.state(), links, authority.map(AuditTail::new)));
        services.add(ServerInterceptors.intercept(audit.record(console.bindService(), "names"), console));
        services.add(search.bindService());
        SnapshotCoordinator snapshots = resources.add(supernode.snapshotCoordinator(channels));
        services.add(audit.record(new SnapshotsService(supernode.state(), snapshots).bindService(), "names"));
        services.addAll(certification.services(audit));
        RpcServer server = resources.add(RpcServer.start(apiBind, services, List.of(), wire, audit, Runnable::run));
        resources.add(supernode);
        // This starts after the server, so that the process's address is known.
        resources.add(new BackgroundWork(() -> {
            supernode.tick();
            certification.tick();
            snapshots.tick();
        }));
        resources.add(scrubbing(group, self));
        resources.measure(channels::describe);
        resources.measure(server::describe);
        resources.measure(supernode::describe);
        resources.measure(index::describe);
        index.start();
        supernode.usage().start();
        backups.ifPresent(worker -> {
            resources.add(worker).start(supernode::addresses);
            resources.measure(worker::describe);
        });
        CompletableFuture<Void> _ = supernode.removed().thenRun(() -> {
            backups.ifPresent(BackupWorker::close);
            index.close();
            supernode.usage().close();
            group.close();
        });
        return new Serving(server.port(), supernode::addresses, links);
    }

    private static BackgroundWork scrubbing(ReplicatedGroup group, Supplier<SupernodeMember> self) {
        StateScrub scrub = new StateScrub(
                group, () -> self.get().raftAddress(), StateScrub.DEFAULT_INTERVAL, InstantSource.system());
        return new BackgroundWork(scrub::tick);
    }

    /** Registers the metrics of this process. */
    public void describe(Metrics metrics) {
        resources.describe(metrics);
    }

    /** Returns the login links that this process creates for its web console. */
    public ConsoleLinks consoleLinks() {
        return consoleLinks;
    }

    /** "host:port" of the API. */
    public String address() {
        return address;
    }

    /** {@link #address}, followed by those of the other members as far as this process knows them. */
    public List<String> addresses() {
        return Stream.concat(Stream.of(address), members.get().stream())
                .distinct()
                .toList();
    }

    /**
     * Whether this process has caught up with the leader, so that another one may be stopped. Blocks for at most an election
     * timeout.
     */
    public boolean hasRejoined() {
        return rejoined.getAsBoolean();
    }

    /** Completes with a one-line reason when the process cannot continue. It should then exit and may be restarted. */
    public CompletableFuture<String> failed() {
        return failed.copy();
    }

    /** Stops the server, then leaves the group. */
    @Override
    public void close() {
        resources.close();
    }
}
