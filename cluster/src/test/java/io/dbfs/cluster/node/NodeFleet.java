package io.dbfs.cluster.node;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.dbfs.cluster.contents.state.FailureDomain;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.NotLeaderRefusal;
import io.dbfs.common.Refusals;
import io.dbfs.common.config.ServerAddress;
import io.dbfs.proto.AssessLossReply;
import io.dbfs.proto.DrainRequest;
import io.dbfs.proto.LeaveRequest;
import io.dbfs.proto.ListNodesReply;
import io.dbfs.proto.ListNodesRequest;
import io.dbfs.proto.ListedNode;
import io.dbfs.proto.MaintainRequest;
import io.dbfs.proto.MembersGrpc;
import io.dbfs.proto.MembersGrpc.MembersBlockingStub;
import io.dbfs.proto.OpenReply;
import io.dbfs.proto.Refusal;
import io.dbfs.rpc.Channels;
import io.dbfs.testing.TestPorts;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Real nodes of one cluster in this process, each with a host name, that can be started, stopped and killed. */
final class NodeFleet implements AutoCloseable {
    private static final Duration SUSPECT = Duration.ofSeconds(1);
    private static final Duration DEAD = Duration.ofSeconds(3);

    private final Path directory;
    private final FakeRegistry supernode;
    private final TestClient client = new TestClient();
    private final Channels channels = new Channels();
    private final List<ServerAddress> founders = new ArrayList<>();
    private final Map<String, NodeConfig> configs = new TreeMap<>();
    private final Map<String, NodeServer> running = new TreeMap<>();

    /** Starts the initial members; node {@code a1} is on host {@code a}, and {@code a1x} in zone {@code x}. */
    NodeFleet(Path directory, String... names) throws IOException {
        this.directory = directory;
        supernode = new FakeRegistry();
        for (String ignored : names) {
            founders.add(new ServerAddress(TestPorts.nextLoopback(), TestPorts.nextLoopback()));
        }
        for (int i = 0; i < names.length; i++) {
            configs.put(names[i], config(names[i], founders.get(i)));
        }
        for (String name : names) {
            start(name);
        }
    }

    TestClient client() {
        return client;
    }

    /** Restarts a node, or starts a new one that joins. */
    void start(String name) throws IOException {
        NodeConfig config = configs.get(name);
        if (config == null) {
            config = config(name, new ServerAddress(TestPorts.nextLoopback(), TestPorts.nextLoopback()));
            configs.put(name, config);
        }
        running.put(name, NodeServer.start(config));
    }

    /** Stops a node without an announcement, as a crash would. */
    void kill(String name) {
        take(name).close();
    }

    /** Performs a planned stop of a node. */
    void stop(String name) {
        take(name).stop();
    }

    /** Removes a node through the leader. */
    void remove(String name) throws InterruptedException {
        remove(name, false);
    }

    /** The same, by force with the chunks that only it has. Waits while other nodes seem silent, as they may on a busy host. */
    void remove(String name, boolean force) throws InterruptedException {
        LeaveRequest request = leaving(name).setForce(force).build();
        accepted(Errno.EBUSY, leader -> members(leader).leave(request).getRefusal());
    }

    /** Asks once for the removal of a node, and throws a refusal. */
    void tryRemove(String name) throws InterruptedException {
        LeaveRequest request = leaving(name).build();
        atLeader(leader -> {
            Refusals.check(members(leader).leave(request).getRefusal());
            return name;
        });
    }

    private LeaveRequest.Builder leaving(String name) throws InterruptedException {
        return LeaveRequest.newBuilder().setNodeId(node(name).getRecord().getNodeId());
    }

    /** Begins to drain a node, or ends that. Waits while the other voters seem dead, as they may on a busy host. */
    void drain(String name, boolean undo) throws InterruptedException {
        DrainRequest request = DrainRequest.newBuilder()
                .setNodeId(node(name).getRecord().getNodeId())
                .setUndo(undo)
                .build();
        accepted(Errno.EBUSY, leader -> members(leader).drain(request).getRefusal());
    }

    /** Expects a node to be silent for so long. Waits until the cluster has the registry's feature level. */
    void maintain(String name, Duration duration) throws InterruptedException {
        MaintainRequest request = MaintainRequest.newBuilder()
                .setNodeId(node(name).getRecord().getNodeId())
                .setDurationMillis(duration.toMillis())
                .build();
        accepted(Errno.EOPNOTSUPP, leader -> members(leader).maintain(request).getRefusal());
    }

    /** Asks the leader until it no longer refuses with this error. */
    private void accepted(Errno early, Function<String, Refusal> request) throws InterruptedException {
        Await.until("the request is accepted", () -> {
            try {
                atLeader(leader -> {
                    Refusals.check(request.apply(leader));
                    return "";
                });
                return true;
            } catch (InterruptedException e) {
                throw new AssertionError(e);
            } catch (FsException refusal) {
                if (refusal.errno() != early) {
                    throw refusal;
                }
                return false;
            }
        });
    }

    /** What the loss of these nodes at once would do. */
    AssessLossReply assessLoss(List<String> names) throws InterruptedException {
        List<Integer> nodes = new ArrayList<>();
        for (String name : names) {
            nodes.add(node(name).getRecord().getNodeId());
        }
        return atLeader(leader -> client.assessLoss(address(leader), nodes));
    }

    /** Reads a file. */
    byte[] read(long inode) throws InterruptedException {
        return atLeader(leader -> client.read(address(leader), inode));
    }

    /** The result of a call to the leader: on a busy machine another may lead by the time it arrives. */
    @CanIgnoreReturnValue
    private <T> T atLeader(Function<String, T> call) throws InterruptedException {
        List<T> result = new ArrayList<>();
        Await.until("the leader replies", () -> {
            try {
                return result.add(call.apply(leader()));
            } catch (NotLeaderRefusal moved) {
                return false;
            } catch (InterruptedException e) {
                throw new AssertionError(e);
            }
        });
        return result.get(0);
    }

    /** Whether a node leads now. */
    boolean isLed() {
        return running.keySet().stream().anyMatch(name -> list(name) != null);
    }

    /** Name of the leading node. */
    String leader() throws InterruptedException {
        String[] found = new String[1];
        Await.until("a leader", () -> {
            found[0] = running.keySet().stream()
                    .filter(name -> list(name) != null)
                    .findFirst()
                    .orElse(null);
            return found[0] != null;
        });
        return found[0];
    }

    /** "host:port" of the leader's API. */
    String leaderAddress() throws InterruptedException {
        return address(leader());
    }

    /** A node as the leader lists it. */
    ListedNode node(String name) throws InterruptedException {
        return nodes().stream()
                .filter(node -> node.getRecord().getName().equals(name))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no node " + name));
    }

    /** Names of the nodes that vote. */
    List<String> voters() throws InterruptedException {
        return nodes().stream()
                .filter(ListedNode::getVotes)
                .map(node -> node.getRecord().getName())
                .sorted()
                .toList();
    }

    /** Every node, as the leader lists it. */
    List<ListedNode> nodes() throws InterruptedException {
        ListNodesReply[] found = new ListNodesReply[1];
        Await.until("a list of nodes", () -> {
            found[0] = running.keySet().stream()
                    .map(this::list)
                    .filter(reply -> reply != null)
                    .findFirst()
                    .orElse(null);
            return found[0] != null;
        });
        return found[0].getNodesList();
    }

    /** Sorted names of the nodes with a replica of a file's chunk; empty while the leader does not know. */
    List<String> holders(long inode) throws InterruptedException {
        Map<Integer, String> names = new TreeMap<>();
        nodes().forEach(node ->
                names.put(node.getRecord().getNodeId(), node.getRecord().getName()));
        try {
            OpenReply file = client.open(leaderAddress(), inode);
            return file.getChunks(0).getReplicasList().stream()
                    .map(node -> names.getOrDefault(node, "?"))
                    .sorted()
                    .toList();
        } catch (FsException | NotLeaderRefusal | StatusRuntimeException notNow) {
            return List.of();
        }
    }

    /** Number of hosts with a replica of a file's chunk. */
    long hosts(long inode) throws InterruptedException {
        return holders(inode).stream()
                .map(name -> name.substring(0, 1))
                .distinct()
                .count();
    }

    /** Writes a file, retrying until the leader places chunks. */
    void write(long inode, byte[] bytes) throws InterruptedException {
        Await.until("a file is written", () -> {
            try {
                client.write(leaderAddress(), inode, bytes);
                return true;
            } catch (FsException | NotLeaderRefusal | StatusRuntimeException notNow) {
                return false;
            } catch (InterruptedException e) {
                throw new AssertionError(e);
            }
        });
    }

    private @Nullable ListNodesReply list(String name) {
        try {
            ListNodesReply reply = members(name).listNodes(ListNodesRequest.getDefaultInstance());
            return Refusals.refused(reply.getRefusal()) ? null : reply;
        } catch (StatusRuntimeException unreachable) {
            return null;
        }
    }

    private MembersBlockingStub members(String name) {
        return MembersGrpc.newBlockingStub(channels.control(address(name))).withDeadlineAfter(10, TimeUnit.SECONDS);
    }

    private String address(String name) {
        NodeServer node = running.get(name);
        if (node == null) {
            throw new AssertionError("node " + name + " does not run");
        }
        return node.address();
    }

    private NodeServer take(String name) {
        NodeServer node = running.remove(name);
        if (node == null) {
            throw new AssertionError("node " + name + " does not run");
        }
        return node;
    }

    private NodeConfig config(String name, ServerAddress address) {
        return NodeConfig.of("test", name, address, List.of(supernode.address()), founders, directory.resolve(name))
                .withDomain(new FailureDomain(name.substring(2), name.substring(0, 1)))
                .withFailureTimeouts(SUSPECT, DEAD);
    }

    @Override
    public void close() {
        client.close();
        channels.close();
        running.values().forEach(NodeServer::close);
        supernode.close();
    }
}
