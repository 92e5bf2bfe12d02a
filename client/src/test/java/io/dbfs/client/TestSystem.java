package io.dbfs.client;

import io.dbfs.cluster.member.LeaderSettings;
import io.dbfs.cluster.node.MemoryCluster;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.Refusals;
import io.dbfs.common.buffer.HeapBudget;
import io.dbfs.common.fs.AccessTimes;
import io.dbfs.common.security.PeerIdentity;
import io.dbfs.common.security.Role;
import io.dbfs.common.security.TransportSecurity;
import io.dbfs.common.takeover.KeptStore;
import io.dbfs.proto.ChangeMirrorReply;
import io.dbfs.proto.ChangeMirrorRequest;
import io.dbfs.proto.ChunkInfo;
import io.dbfs.proto.ClusterStatus;
import io.dbfs.proto.CollectChunksRequest;
import io.dbfs.proto.ContentsChecksGrpc;
import io.dbfs.proto.ContentsGrpc;
import io.dbfs.proto.FileAttributes;
import io.dbfs.proto.GetExtentsReply;
import io.dbfs.proto.GetExtentsRequest;
import io.dbfs.proto.GetStatusRequest;
import io.dbfs.proto.ListTokensRequest;
import io.dbfs.proto.MirrorChange;
import io.dbfs.proto.PairStatus;
import io.dbfs.proto.RegistryGrpc;
import io.dbfs.proto.SecurityGrpc;
import io.dbfs.proto.SecurityGrpc.SecurityBlockingStub;
import io.dbfs.proto.StatRequest;
import io.dbfs.rpc.Channels;
import io.dbfs.rpc.RpcCounter;
import io.dbfs.supernode.MemorySupernode;
import io.dbfs.supernode.SupernodeServer;
import io.dbfs.testing.Await;
import io.grpc.Channel;
import io.grpc.ClientInterceptor;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Assertions;

/** An in-memory system of a supernode, a cluster of three nodes, and mounts. Only disks and Raft logs are fakes. */
public final class TestSystem implements AutoCloseable {
    private static final int CHUNK_SIZE_BYTES = 1 << 20;

    private static final PeerIdentity MOUNT = TestCertificates.identity(Role.MOUNT, "one");
    private static final PeerIdentity ADMIN = TestCertificates.identity(Role.ADMIN, "one");

    private final @Nullable TestCertificates certificates;
    private final SupernodeServer supernode;
    private final LeaderSettings settings;
    private MemoryCluster cluster;
    private boolean hard;
    private HeapBudget budget = HeapBudget.forHeap(160L << 20);
    private final List<DbfsFileSystem> mounts = new ArrayList<>();

    public TestSystem() throws IOException {
        this(Duration.ofSeconds(30));
    }

    /** A system with this lock lease. */
    public TestSystem(Duration lockLease) throws IOException {
        this(lockLease, CHUNK_SIZE_BYTES, null, Optional.empty());
    }

    static TestSystem withChunkSize(int bytes) throws IOException {
        return new TestSystem(Duration.ofSeconds(30), bytes, null, Optional.empty());
    }

    /** A system whose processes all have certificates, with the supernode's files in this directory. */
    static TestSystem secured(Path directory) throws IOException {
        TestSystem system = new TestSystem(
                Duration.ofSeconds(30), CHUNK_SIZE_BYTES, new TestCertificates(directory), Optional.of(directory));
        try (Channels admin = system.channels(ADMIN)) {
            SecurityBlockingStub authority = SecurityGrpc.newBlockingStub(admin.control(system.supernodeAddress()));
            Await.until(
                    "the supernode has taken its authority from the files",
                    () -> !Refusals.refused(authority
                            .listTokens(ListTokensRequest.getDefaultInstance())
                            .getRefusal()));
        }
        return system;
    }

    private TestSystem(
            Duration lockLease, int chunkSizeBytes, @Nullable TestCertificates certificates, Optional<Path> authority)
            throws IOException {
        this.certificates = certificates;
        supernode = MemorySupernode.start(
                "127.0.0.1:0", security(TestCertificates.identity(Role.SUPERNODE, "one")), authority);
        settings = LeaderSettings.of(2, 2, chunkSizeBytes).withLockLease(lockLease);
        cluster = startCluster("local");
    }

    /** Starts a cluster of three nodes; close it before the system. */
    MemoryCluster startCluster(String name) throws IOException {
        return MemoryCluster.start(
                name, 3, List.of(supernode.address()), settings, security(TestCertificates.identity(Role.NODE, "one")));
    }

    /** Ends the cluster with everything that it has; {@code meanwhile} runs before an empty one of its name starts. */
    void replaceCluster(Runnable meanwhile) throws IOException {
        cluster.close();
        meanwhile.run();
        cluster = startCluster("local");
    }

    private TransportSecurity security(PeerIdentity identity) throws IOException {
        return certificates == null ? TransportSecurity.off() : certificates.of(identity);
    }

    /** Connections of the holder of this identity. */
    Channels channels(PeerIdentity identity, ClientInterceptor... interceptors) {
        try {
            return new Channels(security(identity), interceptors);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    String supernodeAddress() {
        return supernode.address();
    }

    MemoryCluster cluster() {
        return cluster;
    }

    /** Starts a mirror of the cluster, with two nodes; close it before the system. */
    MemoryCluster startMirror(boolean sync) throws IOException {
        Assertions.assertTrue(changeMirror(MirrorChange.MIRROR, sync));
        return MemoryCluster.start(
                "mirror",
                2,
                List.of(supernode.address()),
                LeaderSettings.of(2, 2, CHUNK_SIZE_BYTES),
                security(TestCertificates.identity(Role.NODE, "two")));
    }

    /** Has the cluster's mirror changed, and asks again while it is refused because the mirror is not ready. */
    void awaitChangeOfMirror(MirrorChange change) {
        Await.until(change + " is done", Duration.ofMinutes(3), () -> {
            try {
                return changeMirror(change, false);
            } catch (FsException refused) {
                if (refused.errno() == Errno.EBUSY) {
                    return false;
                }
                throw refused;
            }
        });
    }

    private boolean changeMirror(MirrorChange change, boolean sync) {
        try (Channels admin = channels(ADMIN)) {
            ChangeMirrorReply reply = RegistryGrpc.newBlockingStub(admin.control(supernode.address()))
                    .withDeadlineAfter(60, TimeUnit.SECONDS)
                    .changeMirror(ChangeMirrorRequest.newBuilder()
                            .setChange(change)
                            .setCluster("local")
                            .setMirror("mirror")
                            .setSync(sync)
                            .build());
            Refusals.check(reply.getRefusal());
            return reply.getDone();
        }
    }

    private List<ClusterStatus> clusters(Channels admin) {
        return RegistryGrpc.newBlockingStub(admin.control(supernode.address()))
                .withDeadlineAfter(10, TimeUnit.SECONDS)
                .getStatus(GetStatusRequest.getDefaultInstance())
                .getClustersList();
    }

    /** Whether the cluster has a record of this inode. */
    boolean hasContents(long inode) {
        try (Channels admin = channels(ADMIN)) {
            return ContentsGrpc.newBlockingStub(
                            admin.control(clusters(admin).get(0).getLeader()))
                    .withDeadlineAfter(10, TimeUnit.SECONDS)
                    .stat(StatRequest.newBuilder().addInodes(inode).build())
                    .getFiles(0)
                    .getExists();
        }
    }

    /** Has the cluster pack its small files, and waits until this one is in a pack. Returns the pack. */
    ChunkInfo pack(InodeId file) {
        try (Channels admin = channels(ADMIN)) {
            Channel leader = admin.control(cluster().leaderAddress());
            Refusals.check(ContentsChecksGrpc.newBlockingStub(leader)
                    .collectChunks(
                            CollectChunksRequest.newBuilder().setStart(true).build())
                    .getRefusal());
            GetExtentsRequest request = GetExtentsRequest.newBuilder()
                    .setInode(file.value())
                    .setLength(Long.MAX_VALUE)
                    .setLocatePacks(true)
                    .build();
            Supplier<GetExtentsReply> extents =
                    () -> ContentsGrpc.newBlockingStub(leader).getExtents(request);
            Await.until("the file is packed", () -> extents.get().getChunksCount() > 0);
            return extents.get().getChunks(0);
        }
    }

    /** Returns the number of chunks of a file. Unlike a count of uploads, it excludes retries after a stall. */
    int chunksOf(InodeId file) {
        try (Channels admin = channels(ADMIN)) {
            return ContentsGrpc.newBlockingStub(
                            admin.control(clusters(admin).get(0).getLeader()))
                    .withDeadlineAfter(10, TimeUnit.SECONDS)
                    .getExtents(GetExtentsRequest.newBuilder()
                            .setInode(file.value())
                            .setLength(Integer.MAX_VALUE)
                            .setExtentLimit(1_000)
                            .build())
                    .getChunksCount();
        }
    }

    /** Whether the cluster that copies has the last version of a file. */
    boolean isCopied(InodeId file) {
        try (Channels admin = channels(ADMIN)) {
            GetExtentsRequest request = GetExtentsRequest.newBuilder()
                    .setInode(file.value())
                    .setFromMirror(true)
                    .build();
            long version = 0;
            long copied = -1;
            for (ClusterStatus cluster : clusters(admin)) {
                FileAttributes there = ContentsGrpc.newBlockingStub(admin.control(cluster.getLeader()))
                        .withDeadlineAfter(10, TimeUnit.SECONDS)
                        .getExtents(request)
                        .getAttributes();
                if (cluster.getPair().getServes()) {
                    version = there.getVersion();
                } else {
                    copied = there.getMirroredVersion();
                }
            }
            return version == copied;
        }
    }

    /** The state of the one of the two that copies. */
    PairStatus mirrorStatus() {
        try (Channels admin = channels(ADMIN)) {
            return clusters(admin).stream()
                    .map(ClusterStatus::getPair)
                    .filter(pair -> !pair.getServes())
                    .findFirst()
                    .orElse(PairStatus.getDefaultInstance());
        }
    }

    /**
     * A mount with a cache timeout of an hour and no background commits, so that it sends only the requests an operation needs.
     */
    public TestMount patientMount(ClientInterceptor... interceptors) {
        return patientMount(Duration.ofSeconds(20), interceptors);
    }

    /** Like {@link #patientMount}, with another operation timeout. */
    TestMount patientMount(Duration operationTimeout, ClientInterceptor... interceptors) {
        TestMount mount = mount(Duration.ofHours(1), Duration.ofHours(1), operationTimeout, interceptors);
        mount.awaitStreams();
        return mount;
    }

    /** Like {@link #patientMount}, for the holder of this identity. */
    TestMount mountOf(PeerIdentity identity, ClientInterceptor... interceptors) {
        TestMount mount = mount(
                identity, Duration.ofHours(1), Duration.ofHours(1), Duration.ofSeconds(20), 16 << 20, interceptors);
        mount.awaitStreams();
        return mount;
    }

    /** A mount with almost no cache timeout, which caches only under its invalidation streams. */
    public TestMount watchingMount(ClientInterceptor... interceptors) {
        TestMount mount = beginningMount(interceptors);
        mount.awaitStreams();
        return mount;
    }

    /** The same before any file has been used through it. */
    TestMount beginningMount(ClientInterceptor... interceptors) {
        return mount(Duration.ofNanos(2), Duration.ofHours(1), Duration.ofSeconds(20), interceptors);
    }

    /** A mount without caches, which sees remote changes at once. */
    public TestMount watchfulMount(ClientInterceptor... interceptors) {
        return mount(Duration.ZERO, Duration.ofSeconds(1), Duration.ofSeconds(20), interceptors);
    }

    /** Like {@link #patientMount}, with this much memory for data that is not stored yet. */
    TestMount smallMount(long writeBufferBytes) {
        TestMount mount =
                mount(MOUNT, Duration.ofHours(1), Duration.ofHours(1), Duration.ofSeconds(20), writeBufferBytes);
        mount.awaitStreams();
        return mount;
    }

    private TestMount mount(
            Duration validity, Duration commitDelay, Duration operationTimeout, ClientInterceptor... interceptors) {
        return mount(MOUNT, validity, commitDelay, operationTimeout, 16 << 20, interceptors);
    }

    private TestMount mount(
            PeerIdentity identity,
            Duration validity,
            Duration commitDelay,
            Duration operationTimeout,
            long writeBufferBytes,
            ClientInterceptor... interceptors) {
        return mount(identity, validity, commitDelay, operationTimeout, writeBufferBytes, Duration.ZERO, interceptors);
    }

    /** Like {@link #patientMount}, with directory leases whose journal is shipped only when it has to be. */
    TestMount leasingMount(ClientInterceptor... interceptors) {
        TestMount mount = mount(
                MOUNT,
                Duration.ofHours(1),
                Duration.ofHours(1),
                Duration.ofSeconds(40),
                16 << 20,
                Duration.ofHours(1),
                interceptors);
        mount.awaitStreams();
        return mount;
    }

    private TestMount mount(
            PeerIdentity identity,
            Duration validity,
            Duration commitDelay,
            Duration operationTimeout,
            long writeBufferBytes,
            Duration shipDelay,
            ClientInterceptor... interceptors) {
        RpcCounter counter = new RpcCounter();
        MountConfig config = config(validity, commitDelay, operationTimeout, writeBufferBytes, shipDelay);
        ForegroundCalls foreground = new ForegroundCalls();
        Channels channels = channels(
                identity,
                Stream.concat(Stream.of(counter, foreground), Stream.of(interceptors))
                        .toArray(ClientInterceptor[]::new));
        LeaseClock leaseClock = new LeaseClock();
        DbfsFileSystem fileSystem = DbfsFileSystem.connect(
                config,
                channels,
                budget,
                KeptStore.NONE,
                Optional.empty(),
                new MountTiming(leaseClock, TestMount.UPLOAD_TIMEOUT));
        mounts.add(fileSystem);
        return new TestMount(fileSystem, leaseClock, counter, foreground, channels.wire());
    }

    MountConfig config(
            Duration validity,
            Duration commitDelay,
            Duration operationTimeout,
            long writeBufferBytes,
            Duration shipDelay) {
        return config(supernode.address(), hard, validity, commitDelay, operationTimeout, writeBufferBytes, shipDelay);
    }

    static MountConfig config(
            String supernode,
            boolean hard,
            Duration validity,
            Duration commitDelay,
            Duration operationTimeout,
            long writeBufferBytes,
            Duration shipDelay) {
        MountConfig defaults = MountConfig.of(List.of(supernode), "/mnt", "localhost", "test");
        return new MountConfig(
                defaults.supernodes(),
                defaults.mountPoint(),
                defaults.host(),
                defaults.version(),
                validity,
                validity,
                operationTimeout,
                hard,
                commitDelay,
                writeBufferBytes,
                16 << 20,
                MountConfig.DEFAULT_FILE_READ_AHEAD_BYTES,
                4 << 20,
                true,
                AccessTimes.RELATIVE,
                AccessTimes.RELATIVE,
                shipDelay);
    }

    /** Makes the mounts that are started from now on hard mounts. */
    void useHardMounts() {
        hard = true;
    }

    /** Sets the budget of the mounts that are started from now on. */
    void useBudget(HeapBudget newBudget) {
        budget = newBudget;
    }

    /** Returns the node that is recorded first for the first chunk of a file. */
    int firstReplicaOf(InodeId inode) {
        try (Channels admin = channels(TestCertificates.identity(Role.ADMIN, "one"))) {
            return ContentsGrpc.newBlockingStub(admin.control(cluster.leaderAddress()))
                    .getExtents(GetExtentsRequest.newBuilder()
                            .setInode(inode.value())
                            .setLength(Long.MAX_VALUE)
                            .build())
                    .getChunks(0)
                    .getReplicas(0);
        }
    }

    @Override
    public void close() {
        for (DbfsFileSystem mount : mounts) {
            try {
                mount.close();
            } catch (FsException e) {
                if (e.errno() != Errno.ETIMEDOUT) {
                    throw e;
                }
            }
        }
        cluster.close();
        supernode.close();
    }
}
