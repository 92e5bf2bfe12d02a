package io.dbfs.cluster.node;

import io.dbfs.cluster.chunk.ScrubProgress;
import io.dbfs.cluster.chunk.store.MemoryChunkStore;
import io.dbfs.cluster.contents.ContentsMachine;
import io.dbfs.cluster.contents.state.FailureDomain;
import io.dbfs.cluster.member.ContentsGroup;
import io.dbfs.cluster.member.LeaderSettings;
import io.dbfs.common.Refusals;
import io.dbfs.common.SupernodeAddresses;
import io.dbfs.common.config.ServerAddress;
import io.dbfs.common.security.TransportSecurity;
import io.dbfs.machine.ReplicatedGroup;
import io.dbfs.machine.memory.LocalGroup;
import io.dbfs.machine.memory.MemoryKvStore;
import io.dbfs.proto.ContentsCommand;
import io.dbfs.proto.DiskFacts;
import io.dbfs.proto.GetRoutesRequest;
import io.dbfs.proto.RegistryGrpc;
import io.dbfs.rpc.Channels;
import io.dbfs.rpc.HostPort;
import io.dbfs.rpc.wire.WireServer;
import io.dbfs.support.audit.AuditLog;
import io.dbfs.support.audit.AuditedCalls;
import io.dbfs.support.host.FixedHostStatistics;
import io.dbfs.support.host.HostLoad;
import io.dbfs.testing.Await;
import java.io.IOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * An in-process cluster of several nodes without persistent state; for tests. The nodes communicate over loopback; only the first
 * has the metadata, and it leads.
 */
public final class MemoryCluster implements AutoCloseable {
    private static final String ANY_PORT = "127.0.0.1:0";
    private static final int CHUNK_SIZE_BYTES = 1 << 20;
    private static final long NODE_BYTES = 256L << 20;
    private static final long JOIN_SECONDS = 10;

    private final List<NodeProcess> nodes = new ArrayList<>();
    private final List<MemoryChunkStore> stores = new ArrayList<>();

    private final List<LocalGroup> groups = new ArrayList<>();

    private MemoryCluster() {}

    /**
     * Starts a cluster with two replicas of each chunk, or one if it has a single node. Returns when all nodes have joined, with
     * ids from 1 in the order of their numbers, and the supernode knows the leader.
     *
     * @param supernodes "host:port" of the supernodes that it reports to; may be empty
     * @throws IOException if no port can be bound
     */
    public static MemoryCluster start(String name, int nodes, List<String> supernodes) throws IOException {
        int replicas = Math.min(2, nodes);
        return start(name, nodes, supernodes, LeaderSettings.of(replicas, replicas, CHUNK_SIZE_BYTES));
    }

    /** As above, with other settings. */
    public static MemoryCluster start(String name, int nodes, List<String> supernodes, LeaderSettings settings)
            throws IOException {
        return start(name, nodes, supernodes, settings, TransportSecurity.off());
    }

    /** As above, with protected connections. */
    public static MemoryCluster start(
            String name, int nodes, List<String> supernodes, LeaderSettings settings, TransportSecurity security)
            throws IOException {
        return start(name, nodes, supernodes, settings, security, cluster -> {
            if (!supernodes.isEmpty()) {
                cluster.awaitRoute(name, supernodes.get(0), security);
            }
        });
    }

    /** As above, with another final wait. If anything fails, no node keeps running. */
    static MemoryCluster start(
            String name,
            int nodes,
            List<String> supernodes,
            LeaderSettings settings,
            TransportSecurity security,
            Consumer<MemoryCluster> awaitReady)
            throws IOException {
        MemoryCluster cluster = new MemoryCluster();
        try {
            for (int number = 1; number <= nodes; number++) {
                awaitJoined(cluster.add(name, NodeIdentity.inMemory(), supernodes, settings, security));
            }
            awaitReady.accept(cluster);
        } catch (IOException | RuntimeException | AssertionError failure) {
            cluster.close();
            throw failure;
        }
        return cluster;
    }

    /** "host:port" of the leader's API. */
    public String leaderAddress() {
        return nodes.get(0).address().api();
    }

    /** The chunk store of a node; the leader is number 1. */
    public MemoryChunkStore store(int number) {
        return stores.get(number - 1);
    }

    /** Applies a command directly, to create a state that no client can. */
    public void apply(ContentsCommand command) {
        Refusals.check(new ContentsGroup(groups.get(0)).propose(command).join().getRefusal());
    }

    /** Stops a node other than the leader abruptly, as a crash would. */
    public void kill(int number) {
        if (number == 1) {
            throw new IllegalArgumentException("node: 1 (expected: not the leader)");
        }
        nodes.get(number - 1).close();
    }

    private void awaitRoute(String name, String supernode, TransportSecurity security) {
        GetRoutesRequest request =
                GetRoutesRequest.newBuilder().setClusterName(name).build();
        try (Channels channels = new Channels(security)) {
            Await.until(
                    "the supernode knows the leader of " + name,
                    () -> RegistryGrpc.newBlockingStub(channels.control(supernode))
                            .withDeadlineAfter(JOIN_SECONDS, TimeUnit.SECONDS)
                            .getRoutes(request)
                            .getRoutesList()
                            .stream()
                            .anyMatch(route -> route.getLeader().equals(leaderAddress())));
        }
    }

    private static void awaitJoined(NodeProcess node) throws IOException {
        try {
            node.node().joined().orTimeout(JOIN_SECONDS, TimeUnit.SECONDS).join();
        } catch (CompletionException late) {
            throw new IOException("a node has not joined within " + JOIN_SECONDS + " s", late);
        }
    }

    /** Starts another node, and does not wait for it to join. */
    NodeProcess add(
            String name,
            NodeIdentity identity,
            List<String> supernodes,
            LeaderSettings settings,
            TransportSecurity security)
            throws IOException {
        int number = nodes.size() + 1;
        MemoryChunkStore store = new MemoryChunkStore(InstantSource.system(), NODE_BYTES);
        Optional<LocalGroup> group = number == 1
                ? Optional.of(new LocalGroup(new ContentsMachine(), new MemoryKvStore(), InstantSource.system()))
                : Optional.empty();
        stores.add(store);
        group.ifPresent(groups::add);
        NodeProcess node = new NodeProcess(new NodeParts(
                new NodeDescription(
                        name,
                        "node-" + number,
                        FailureDomain.ofHost(""),
                        ANY_PORT,
                        new ServerAddress(ANY_PORT, ANY_PORT),
                        supernodes,
                        List.of()),
                WireServer.start(HostPort.parse(ANY_PORT).resolve(), List.of(), security),
                settings,
                Optional.of(new DiskParts(
                        "node-" + number,
                        DiskFacts.getDefaultInstance(),
                        identity,
                        store,
                        new FixedHostStatistics(new HostLoad(0, 1, 1, NODE_BYTES, NODE_BYTES, 0)),
                        BackgroundParts.of(BackgroundSettings.DEFAULTS, ScrubProgress.inMemory()),
                        DiskProbe.of(settings))),
                Optional.empty(),
                group.map(ReplicatedGroup.class::cast),
                number == 1 ? Optional.empty() : Optional.of(() -> Optional.of(leaderAddress())),
                new SupernodeAddresses(supernodes),
                new AuditedCalls(AuditLog.NONE),
                HostedServices.NONE,
                line -> {
                    throw new IllegalStateException(line);
                }));
        group.ifPresent(local -> local.setRaftAddress(node.address().raft()));
        nodes.add(node);
        return node;
    }

    @Override
    public void close() {
        for (int i = nodes.size() - 1; i >= 0; i--) {
            nodes.get(i).close();
        }
    }
}
