package io.dbfs.cluster.node;

import io.dbfs.cluster.chunk.store.ChunkFormat;
import io.dbfs.cluster.chunk.store.ChunkStore;
import io.dbfs.cluster.contents.ContentsMachine;
import io.dbfs.cluster.member.ContentsGroup;
import io.dbfs.common.DataDirectory;
import io.dbfs.common.SupernodeAddresses;
import io.dbfs.common.config.ServerAddress;
import io.dbfs.common.metrics.Metrics;
import io.dbfs.common.security.SystemIdentity;
import io.dbfs.common.security.TransportSecurity;
import io.dbfs.machine.ReplicatedGroup;
import io.dbfs.machine.ReplicatedGroup.Member;
import io.dbfs.proto.DiskFacts;
import io.dbfs.proto.DiskFault;
import io.dbfs.raft.GroupNames;
import io.dbfs.raft.backup.BackupReader;
import io.dbfs.raft.jraft.GroupConfig;
import io.dbfs.raft.jraft.JRaftGroups;
import io.dbfs.raft.jraft.ReplicaSpec;
import io.dbfs.raft.jraft.RestoredReplica;
import io.dbfs.raft.rocksdb.RocksKvStore;
import io.dbfs.raft.rocksdb.RocksOptions;
import io.dbfs.rpc.HostPort;
import io.dbfs.rpc.wire.WireServer;
import io.dbfs.support.audit.AuditLog;
import io.dbfs.support.audit.AuditedCalls;
import io.dbfs.support.host.DiskSpace;
import io.dbfs.support.host.HostStatistics;
import io.dbfs.support.host.OshiHostStatistics;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A running storage node. Thread-safe. */
public final class NodeServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(NodeServer.class);

    private final Optional<DataDirectory> directory;
    private final JRaftGroups groups;
    private final NodeProcess process;
    private final AuditLog audit;
    private final CompletableFuture<String> failed;

    private NodeServer(
            Optional<DataDirectory> directory,
            JRaftGroups groups,
            NodeProcess process,
            AuditLog audit,
            CompletableFuture<String> failed) {
        this.directory = directory;
        this.groups = groups;
        this.process = process;
        this.audit = audit;
        this.failed = failed;
    }

    /** Starts a node without further services. */
    public static NodeServer start(NodeConfig config) throws IOException {
        return start(config, HostedServices.NONE, List::of, TransportSecurity.off());
    }

    /**
     * Starts a node. Returns when it serves; joining the cluster and electing a leader continue in the background.
     *
     * @param hostedServices further services for its API port
     * @param security protects its connections
     * @throws io.dbfs.common.DataDirectoryException if the data directory is in use or belongs to another node; the message is
     *     one line for the user
     * @throws IOException if the disk fails or an address cannot be bound
     */
    public static NodeServer start(
            NodeConfig config, HostedServices hostedServices, DiskSource disks, TransportSecurity security)
            throws IOException {
        DataDirectory directory =
                DataDirectory.open(config.dataDirectory(), "node", config.self().cluster());
        JRaftGroups groups = new JRaftGroups(InstantSource.system(), System::nanoTime);
        try {
            return start(config, hostedServices, disks, security.identified(), directory, groups);
        } catch (IOException | RuntimeException failure) {
            groups.close();
            directory.close();
            throw failure;
        }
    }

    private static NodeServer start(
            NodeConfig config,
            HostedServices hostedServices,
            DiskSource disks,
            TransportSecurity security,
            DataDirectory directory,
            JRaftGroups groups)
            throws IOException {
        OshiHostStatistics statistics = new OshiHostStatistics(directory.path());
        identify(NodeDirectories.of(config), security.system());
        SupernodeAddresses supernodes = new SupernodeAddresses(config.self().supernodes());
        SupernodeFile.keep(supernodes, directory.path(), hostedServices.supernodes());
        DiskParts first = openFirst(config, statistics);
        ChunkStore store = first.store();
        // Use the old format until the supernode confirms that a downgrade is no longer possible.
        store.writeAs(ChunkFormat.BLOCKS);
        WireServer wire;
        try {
            wire = WireServer.start(wireBind(config).resolve(), List.of(), security);
        } catch (IOException | RuntimeException failure) {
            store.close();
            throw failure;
        }
        CompletableFuture<String> failed = new CompletableFuture<>();
        CompletableFuture<String> replicaFailed = new CompletableFuture<>();
        ReplicatedGroup group;
        try {
            group = openGroup(config, directory, groups, wire, replicaFailed::complete);
        } catch (IOException | RuntimeException failure) {
            wire.close();
            store.close();
            throw failure;
        }
        AuditLog audit = AuditLog.inDataDirectory(directory.path(), InstantSource.system());
        NodeProcess process;
        try {
            process = new NodeProcess(new NodeParts(
                    config.self(),
                    wire,
                    config.leading(),
                    Optional.of(first),
                    Optional.of(new FurtherDisks.Setup(config, disks, statistics, Optional.empty())),
                    Optional.of(group),
                    Optional.empty(),
                    supernodes,
                    new AuditedCalls(audit),
                    hostedServices,
                    failed::complete));
        } catch (IOException | RuntimeException failure) {
            group.close();
            wire.close();
            store.close();
            throw failure;
        }
        begin(config, process, group, replicaFailed);
        return new NodeServer(Optional.of(directory), groups, process, audit, failed);
    }

    private static void begin(
            NodeConfig config, NodeProcess process, ReplicatedGroup group, CompletableFuture<String> replicaFailed) {
        CompletableFuture<Void> _ = replicaFailed.thenAccept(process::replicaFailed);
        RaftMembership membership = new RaftMembership(new ContentsGroup(group), process::memberChange);
        NodeThreads.everySecond(process.threads().leader, "membership of the group", membership::tick);
        LOG.info(
                "node {} of cluster {} serves at {}",
                config.self().name(),
                config.self().cluster(),
                process.address().api());
    }

    private static void identify(NodeDirectories directories, SystemIdentity system) throws IOException {
        directories.requireOwn();
        system.storeIn(directories.both());
        if (!NodeIdentity.wasAccepted(directories.data())) {
            system.markNew();
        }
    }

    private static DiskParts openFirst(NodeConfig config, HostStatistics statistics) throws IOException {
        DiskConfig disk = new DiskConfig(
                config.self().name(), config.dataDirectory(), config.disk().diskClass());
        DiskFacts facts = DiskParts.examine(disk)
                .setMetadataOnly(!config.disk().storesChunks())
                .build();
        return DiskParts.open(config, disk.name(), disk.path(), facts, statistics, DiskProbe.of(config.leading()));
    }

    /** Starts a process whose data directory is unusable for the given cause. It serves only its further disks. */
    public static NodeServer startWithoutData(
            NodeConfig config,
            HostedServices hostedServices,
            DiskSource disks,
            TransportSecurity security,
            String cause)
            throws IOException {
        DiskFault fault = DiskFault.newBuilder()
                .setNode(config.self().name())
                .setDisk(DiskFacts.newBuilder().setPath(config.dataDirectory().toString()))
                .setCause(cause)
                .build();
        FurtherDisks.Setup further =
                new FurtherDisks.Setup(config, disks, new OshiHostStatistics(Path.of("/")), Optional.of(fault));
        SupernodeAddresses supernodes = new SupernodeAddresses(config.self().supernodes());
        supernodes.listen(current -> hostedServices.supernodes().accept(supernodes.get()));
        CompletableFuture<String> failed = new CompletableFuture<>();
        AuditLog audit = new AuditLog(Optional.empty(), AuditLog.DEFAULT_BYTES_MAX, InstantSource.system());
        WireServer wire = WireServer.start(wireBind(config).resolve(), List.of(), security.identified());
        try {
            NodeProcess process = new NodeProcess(new NodeParts(
                    config.self(),
                    wire,
                    config.leading(),
                    Optional.empty(),
                    Optional.of(further),
                    Optional.empty(),
                    Optional.empty(),
                    supernodes,
                    new AuditedCalls(audit),
                    hostedServices,
                    failed::complete));
            LOG.error("{}; the other disks of this process remain in service", cause);
            return new NodeServer(
                    Optional.empty(),
                    new JRaftGroups(InstantSource.system(), System::nanoTime),
                    process,
                    audit,
                    failed);
        } catch (IOException | RuntimeException failure) {
            wire.close();
            throw failure;
        }
    }

    /** Prepares a further disk for a cluster that is restored from a backup, which then recognizes the disk by its name. */
    public static void restoreDisk(Path directory) throws IOException {
        FileChannel lock = DataDirectory.lock(directory);
        try (lock) {
            NodeIdentity.delete(directory);
        }
    }

    /** Whether a data directory belongs to a node that has been in service. */
    public static boolean wasInService(Path dataDirectory) {
        return NodeIdentity.wasAccepted(dataDirectory);
    }

    /** Registers the metrics of this node. */
    public void describe(Metrics metrics) {
        groups.describe(metrics.onlyWhile(() -> directory.isPresent() && process.isInGroup()));
        process.describe(metrics);
    }

    /** "host:port" of the node's API. */
    public String address() {
        return process.address().api();
    }

    /** Completes when the node has joined its cluster after this start. */
    CompletableFuture<Void> joined() {
        return process.node().joined().copy();
    }

    /**
     * Whether all working disks are in service and the replica of the metadata has caught up, so that another process of the
     * cluster may be stopped. Blocks for at most an election timeout.
     */
    public boolean hasRejoined() {
        return process.hasRejoined();
    }

    /**
     * Calls the listener with one line whenever the node's status changes. The first call comes when cluster and supernode have
     * accepted the node, or when it has waited for long and keeps waiting; never for a node that {@link #failed}.
     */
    public void listen(Consumer<String> status) {
        process.listen(status);
    }

    /**
     * Completes with a one-line reason when the node cannot continue. Its process should then exit and may be
     * restarted.
     */
    public CompletableFuture<String> failed() {
        return failed.copy();
    }

    /**
     * Decommissions the node. Completes when all of its chunks have been copied to other nodes and it is removed from the
     * cluster; until then it keeps serving. Blocks for one call to the leader.
     *
     * @throws io.dbfs.common.FsException if the leader refuses
     */
    CompletableFuture<Void> leave() {
        return process.node().leave().copy();
    }

    /**
     * Performs a planned stop: transfers leadership and announces the stop, so that the cluster delays repair until
     * {@code restart_timeout}. If no leader can be reached within a few seconds, the node is declared dead earlier.
     */
    public void stop() {
        process.announceStop();
        close();
    }

    /** Stops without an announcement, closes this replica and releases the data directory. */
    @Override
    public void close() {
        process.close();
        audit.close();
        groups.close();
        directory.ifPresent(NodeServer::release);
    }

    private static void release(DataDirectory directory) {
        try {
            directory.close();
        } catch (IOException e) {
            LOG.warn("the lock of data directory {} was not released: {}", directory.path(), e.toString());
        }
    }

    /** Binds to the API's host, which clients know. */
    private static HostPort wireBind(NodeConfig config) {
        int port = HostPort.parse(config.self().address().raft()).port();
        return HostPort.parse(config.self().bindAddress()).withPort(port);
    }

    /**
     * Prepares the data directory of a node from a backup, as {@link RestoredReplica#create}; its chunks stay. The cluster knows the node
     * again by its name.
     *
     * @param backup of its cluster's group
     */
    public static boolean restore(NodeConfig config, BackupReader backup) throws IOException {
        Path data = config.dataDirectory();
        NodeDirectories directories = NodeDirectories.of(config);
        directories.requireOwn();
        backup.requireSystemOf(directories.both());
        if (Files.isDirectory(directories.chunks()) && Files.notExists(data.resolve(DataDirectory.LOCK_FILE))) {
            // The node has lost all of its other files.
            Files.createFile(data.resolve(DataDirectory.LOCK_FILE));
        }
        try (DataDirectory directory =
                DataDirectory.open(data, "node", config.self().cluster())) {
            boolean restored =
                    RestoredReplica.create(replica(config, directory, TransportSecurity.off(), fatal -> {}), backup);
            NodeIdentity.delete(data);
            StoredInodeMark.load(data).forgetPosition();
            backup.label(directories.both());
            return restored;
        }
    }

    private static ReplicatedGroup openGroup(
            NodeConfig config, DataDirectory directory, JRaftGroups groups, WireServer wire, Consumer<String> fatal)
            throws IOException {
        return groups.open(replica(config, directory, wire.security(), fatal), wire);
    }

    private static ReplicaSpec replica(
            NodeConfig config, DataDirectory directory, TransportSecurity security, Consumer<String> fatal) {
        GroupConfig raft = GroupConfig.of(
                        groupId(config.self().cluster()),
                        config.self().address().raft(),
                        founders(config),
                        directory.resolve("raft"))
                .withReads(config.reads())
                .withElectionTimeout(config.electionTimeout())
                .withSecurity(security);
        return new ReplicaSpec(
                raft,
                new ContentsMachine(),
                directory.resolve("state"),
                (state, damaged) -> RocksKvStore.open(state, RocksOptions.defaults(), damaged),
                () -> usableBytes(directory),
                directory::requireFeatureLevel,
                fatal);
    }

    /** Returns the ID of a cluster's Raft group. */
    public static String groupId(String cluster) {
        return GroupNames.ofCluster(cluster);
    }

    private static long usableBytes(DataDirectory directory) {
        try {
            // This precedes every attempt to open the replica, which must not be created underneath an unmounted disk.
            DataDirectory.requireMounted(directory.path());
            return DiskSpace.of(directory.path()).usableBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Initial members of the group; a node that is not among them waits until it is added. */
    private static List<Member> founders(NodeConfig config) {
        List<Member> founders = config.self().founders().stream()
                .map(ServerAddress::raft)
                .map(Member::voter)
                .toList();
        boolean founds = founders.stream()
                .anyMatch(member ->
                        member.raftAddress().equals(config.self().address().raft()));
        return founds ? founders : List.of();
    }
}
