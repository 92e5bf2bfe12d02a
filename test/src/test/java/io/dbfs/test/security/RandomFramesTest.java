package io.dbfs.test.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.google.protobuf.Descriptors.Descriptor;
import io.dbfs.cluster.node.MemoryCluster;
import io.dbfs.proto.ChunkReadRequest;
import io.dbfs.proto.ChunkRequest;
import io.dbfs.proto.ContentsGrpc;
import io.dbfs.proto.DescribeRequest;
import io.dbfs.proto.ListNodesRequest;
import io.dbfs.proto.MembersGrpc;
import io.dbfs.proto.StatRequest;
import io.dbfs.proto.WireGrpc;
import io.dbfs.rpc.Channels;
import io.dbfs.rpc.HostPort;
import io.dbfs.testing.Seeds;
import java.io.IOException;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.slf4j.LoggerFactory;

/** Whatever bytes arrive at a node's port for frames, others are served, and nothing fails within the node. */
@Timeout(300)
final class RandomFramesTest {
    private static final int CONNECTIONS = 1500;
    private static final int FRAMES_MAX = 4;
    private static final int TIMEOUT_MILLIS = 60_000;
    private static final List<Descriptor> CHUNK_HEADERS =
            List.of(ChunkRequest.getDescriptor(), ChunkReadRequest.getDescriptor());
    private static final List<String> METHODS = List.of(
            ContentsGrpc.getStatMethod().getFullMethodName(),
            ContentsGrpc.getExecuteMethod().getFullMethodName(),
            "dbfs.v1.Contents/Unknown");

    private final SplittableRandom random;
    private final RandomMessages messages;

    RandomFramesTest() {
        long seed = Seeds.ofRun();
        System.out.println("seed " + seed);
        random = new SplittableRandom(seed);
        messages = new RandomMessages(random);
    }

    @Test
    void aNodeServesOthersWhateverArrives() throws IOException {
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        Logger all = (Logger) LoggerFactory.getLogger("io.dbfs");
        log.start();
        all.addAppender(log);
        try (MemoryCluster cluster = MemoryCluster.start("local", 1, List.of());
                Channels channels = new Channels()) {
            HostPort node = HostPort.parse(cluster.leaderAddress());
            int port = WireGrpc.newBlockingStub(channels.control(node.toString()))
                    .describe(DescribeRequest.getDefaultInstance())
                    .getPort();
            for (int i = 0; i < CONNECTIONS; i++) {
                send(node.withPort(port).resolve());
            }
            assertNotEquals(
                    0,
                    MembersGrpc.newBlockingStub(channels.calls(node.toString()))
                            .listNodes(ListNodesRequest.getDefaultInstance())
                            .getNodesCount());
        } finally {
            all.detachAppender(log);
        }
        assertEquals(
                "",
                log.list.stream()
                        .filter(event -> event.getLevel().isGreaterOrEqual(Level.WARN))
                        .map(event -> event.getFormattedMessage() + " "
                                + (event.getThrowableProxy() == null
                                        ? ""
                                        : event.getThrowableProxy().getClassName()))
                        .distinct()
                        .collect(Collectors.joining("\n")));
    }

    /** One connection, which the server has to end. */
    private void send(InetSocketAddress server) throws IOException {
        try (Socket client = new Socket(server.getAddress(), server.getPort())) {
            client.setSoTimeout(TIMEOUT_MILLIS);
            OutputStream out = client.getOutputStream();
            byte kind = (byte) random.nextInt(1, 3);
            out.write(damaged(ByteBuffer.allocate(6)
                    .put("DBFS".getBytes(StandardCharsets.US_ASCII))
                    .put((byte) 1)
                    .put(kind)
                    .array()));
            for (int i = random.nextInt(FRAMES_MAX); i > 0; i--) {
                out.write(damaged(frame(kind)));
            }
            client.shutdownOutput();
            var _ = client.getInputStream().transferTo(OutputStream.nullOutputStream());
        } catch (SocketTimeoutException | ConnectException e) {
            throw e;
        } catch (IOException e) {
            // The server has ended the connection before it has read everything.
            assertTrue(e instanceof SocketException, e::toString);
        }
    }

    private byte[] frame(int kind) {
        byte[] header = kind == 1
                ? METHODS.get(random.nextInt(METHODS.size())).getBytes(StandardCharsets.UTF_8)
                : messages.encoded(CHUNK_HEADERS.get(random.nextInt(CHUNK_HEADERS.size())));
        byte[] payload = messages.encoded(StatRequest.getDescriptor());
        return ByteBuffer.allocate(2 * Integer.BYTES + header.length + payload.length)
                .putInt(header.length)
                .putInt(payload.length)
                .put(header)
                .put(payload)
                .array();
    }

    /** Mostly as it is: otherwise nothing would get far. */
    private byte[] damaged(byte[] bytes) {
        if (random.nextInt(10) == 0) {
            bytes[random.nextInt(Math.min(bytes.length, 12))] = (byte) random.nextInt();
        }
        return bytes;
    }
}
