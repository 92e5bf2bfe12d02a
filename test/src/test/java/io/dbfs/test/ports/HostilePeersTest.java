package io.dbfs.test.ports;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.common.ChunkId;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.NodeId;
import io.dbfs.proto.ClusterStatus;
import io.dbfs.proto.DescribeRequest;
import io.dbfs.proto.GetStatusReply;
import io.dbfs.proto.GetStatusRequest;
import io.dbfs.proto.NodeStatus;
import io.dbfs.proto.OpenSessionRequest;
import io.dbfs.proto.RegistryGrpc;
import io.dbfs.proto.ReplicaState;
import io.dbfs.proto.SessionsGrpc;
import io.dbfs.proto.WireGrpc;
import io.dbfs.rpc.Channels;
import io.dbfs.rpc.HostPort;
import io.dbfs.rpc.bulk.ChunkRead;
import io.dbfs.server.LocalSystem;
import io.dbfs.test.harness.Await;
import io.dbfs.testing.Seeds;
import java.io.IOException;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every port of a running system is sent thousands of things that no client sends, and the system goes on. */
class HostilePeersTest {
    private static final Duration WITHIN = Duration.ofSeconds(60);
    private static final int INPUTS = 500;
    /** Connections that stay, with whatever was begun on them. */
    private static final int OPEN_MAX = 200;

    private static final long DIRECT_BYTES_MAX = 256L << 20;

    private final long seed = Seeds.ofRun();
    private final HostileInput input = new HostileInput(new SplittableRandom(seed));
    private final Deque<SocketChannel> open = new ArrayDeque<>();

    @Test
    void nothingThatIsSentToAPortEndsItsProcess(@TempDir Path data) throws IOException {
        // Earlier tests in this JVM leave direct buffers behind.
        System.gc();
        long directBytesBefore = directBytes();
        LocalSystem system = LocalSystem.start(data.resolve("system"));
        try (system;
                Channels channels = new Channels()) {
            String supernode = system.supernode();
            Await.until("all to run", WITHIN, () -> allRun(status(channels, supernode), system.nodes()));
            NodeStatus node = status(channels, supernode).getClusters(0).getNodes(0);

            for (String address : new String[] {supernode, node.getAddress()}) {
                int next = WireGrpc.newBlockingStub(channels.control(address))
                        .describe(DescribeRequest.getDefaultInstance())
                        .getPort();
                attack(HostPort.parse(address).resolve(), input::api);
                attack(HostPort.parse(address).withPort(next).resolve(), input::wire);
            }

            String run = "seed " + seed;
            Await.until("all to run still, " + run, WITHIN, () -> allRun(status(channels, supernode), system.nodes()));
            // A new connection has a short deadline, which a busy host can miss.
            Await.until("a session to open, " + run, WITHIN, () -> openSession(channels, supernode) == 0);
            ChunkRead read = new ChunkRead(channels.wire(), new NodeId(node.getNodeId()), node.getAddress(), WITHIN);
            Await.until("the node to answer a read, " + run, WITHIN, () -> {
                FsException refused =
                        assertThrows(FsException.class, () -> read.read(new ChunkId(1), 0, ByteBuffer.allocate(1)));
                assertEquals(Errno.ENOENT, refused.errno(), refused::toString);
                return true;
            });
            long allocated = directBytes() - directBytesBefore;
            assertTrue(allocated < DIRECT_BYTES_MAX, "direct memory: " + allocated + ", " + run);
        } finally {
            for (SocketChannel each : open) {
                each.close();
            }
        }
    }

    private void attack(InetSocketAddress port, Supplier<byte[]> inputs) throws IOException {
        for (int i = 0; i < INPUTS; i++) {
            SocketChannel channel = SocketChannel.open(port);
            open.add(channel);
            // A peer that is cut off may find it out here.
            write(channel, ByteBuffer.wrap(inputs.get()));
            if (open.size() > OPEN_MAX) {
                open.remove().close();
            }
        }
    }

    /** Whether all of it went out. */
    private static boolean write(SocketChannel channel, ByteBuffer bytes) {
        try {
            return channel.write(bytes) == bytes.limit();
        } catch (IOException cutOff) {
            return false;
        }
    }

    private static GetStatusReply status(Channels channels, String supernode) {
        return RegistryGrpc.newBlockingStub(channels.control(supernode))
                .getStatus(GetStatusRequest.getDefaultInstance());
    }

    private static boolean allRun(GetStatusReply status, int nodes) {
        if (status.getClustersCount() == 0 || !status.getSupernodes(0).getLeads()) {
            return false;
        }
        ClusterStatus cluster = status.getClusters(0);
        return !cluster.getLeader().isEmpty()
                && cluster.getNodesCount() == nodes
                && cluster.getNodesList().stream()
                        .allMatch(node -> node.getReplica().getState() == ReplicaState.REPLICA_RUNNING);
    }

    /** Its errno: it takes a commit. */
    private static int openSession(Channels channels, String supernode) {
        return SessionsGrpc.newBlockingStub(channels.calls(supernode))
                .openSession(OpenSessionRequest.newBuilder().setHost("h").build())
                .getRefusal()
                .getErrno();
    }

    private static long directBytes() {
        return ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class).stream()
                .filter(pool -> pool.getName().equals("direct"))
                .mapToLong(BufferPoolMXBean::getMemoryUsed)
                .sum();
    }
}
