package io.dbfs.rpc.wire;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.common.security.TransportSecurity;
import io.dbfs.testing.Await;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Peers that use too many resources, beside a well-behaved one. */
@Timeout(120)
class PortLimitsTest {
    private static final Duration SHORT = Duration.ofMillis(100);
    private static final Duration LONG = Duration.ofMinutes(10);
    private static final int MEMORY = 24 << 20;

    private final List<SocketChannel> strangers = new ArrayList<>();

    @SuppressWarnings("NullAway.Init") // Each test starts it, with limits of its own.
    private WireServer server;

    private final CountDownLatch ended = new CountDownLatch(1);

    /** Replies with the length of each payload, which it has received in one piece, and as many MiB as requested. */
    private final class Counting implements WireService {
        @Override
        public WireKind kind() {
            return WireKind.CALLS;
        }

        @Override
        public Exchanges open(WireConnection connection) {
            return new Exchanges() {
                @Override
                public void receive(byte[] header) throws IOException {
                    byte[] length = text(connection.receivePayload().length);
                    connection.releasePayload();
                    int mebibytes = header.length == 0 ? 0 : header[0];
                    connection.reply(length, ByteBuffer.allocate(mebibytes << 20));
                }

                @Override
                public void ended() {
                    ended.countDown();
                }
            };
        }
    }

    private static byte[] text(int number) {
        return Integer.toString(number).getBytes(StandardCharsets.US_ASCII);
    }

    private void start(PortLimits limits) throws IOException {
        server = WireServer.start(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                List.of(new Counting()),
                limits,
                TransportSecurity.off());
    }

    @AfterEach
    void close() throws IOException {
        for (SocketChannel stranger : strangers) {
            stranger.close();
        }
        server.close();
    }

    private InetSocketAddress address() {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), server.port());
    }

    private SocketChannel stranger(byte... bytes) throws IOException {
        SocketChannel stranger = SocketChannel.open(address());
        strangers.add(stranger);
        stranger.write(ByteBuffer.wrap(bytes));
        return stranger;
    }

    /** Announces the longest frame and sends only this much of its payload. */
    private SocketChannel unfinished(int payload) throws IOException {
        SocketChannel stranger = stranger((byte) 'D', (byte) 'B', (byte) 'F', (byte) 'S', (byte) 1, (byte) 1);
        ByteBuffer frame = ByteBuffer.allocateDirect(8 + payload)
                .putInt(0)
                .putInt(WireConnection.PAYLOAD_BYTES_MAX)
                .position(0);
        try {
            while (frame.hasRemaining()) {
                stranger.write(frame);
            }
        } catch (IOException e) {
            // Already disconnected.
            assertTrue(frame.hasRemaining());
        }
        return stranger;
    }

    private void assertServes(int payload) throws IOException {
        try (WireConnection client = WireConnection.connect(address(), WireKind.CALLS)) {
            client.send(new byte[0], ByteBuffer.allocateDirect(payload));
            assertArrayEquals(text(payload), client.receive());
        }
    }

    private static void assertEnds(SocketChannel stranger) {
        int read;
        try {
            read = stranger.read(ByteBuffer.allocate(1));
        } catch (IOException reset) {
            read = -1;
        }
        assertEquals(-1, read);
    }

    @Test
    void framesThatAreOnlyAnnouncedTakeLittleMemory() throws IOException {
        start(new PortLimits(LONG, 1000, 1000, MEMORY));
        for (int i = 0; i < 100; i++) {
            unfinished(15);
        }
        assertServes(WireConnection.PAYLOAD_BYTES_MAX);
        assertTrue(server.peerBytes() <= 100 * (64 << 10), "bytes: " + server.peerBytes());
    }

    @Test
    void framesThatStopHalfWayAreCutOffWhenTheirMemoryIsWanted() throws IOException {
        start(new PortLimits(LONG, 1000, 1000, MEMORY));
        for (int i = 0; i < 6; i++) {
            unfinished(WireConnection.PAYLOAD_BYTES_MAX / 2);
        }
        assertServes(WireConnection.PAYLOAD_BYTES_MAX);
        assertTrue(server.peerBytes() <= MEMORY, "bytes: " + server.peerBytes());
    }

    @Test
    void aPeerThatWaitsForMemoryOutlastsTheStalledPeerThatHasIt() throws IOException {
        start(new PortLimits(LONG, 1000, 1000, MEMORY));
        int quarter = WireConnection.PAYLOAD_BYTES_MAX / 4;
        SocketChannel waiting = unfinished(quarter / 2);
        Await.until("the first frame has a quarter of its memory", () -> server.peerBytes() == quarter);
        SocketChannel stalled = unfinished(2 * quarter);
        Await.until("the second frame has all of its memory", () -> server.peerBytes() == 5L * quarter);
        ByteBuffer rest = ByteBuffer.allocateDirect(WireConnection.PAYLOAD_BYTES_MAX - quarter / 2);
        while (rest.hasRemaining()) {
            waiting.write(rest);
        }
        assertTrue(waiting.read(ByteBuffer.allocate(1)) > 0, "the frame is answered");
        assertEnds(stalled);
    }

    @Test
    void aPeerThatIsSilentWhereItMustNotBeIsCutOff() throws IOException {
        start(new PortLimits(SHORT, 1000, 1000, MEMORY));
        assertEnds(stranger());
        assertEnds(stranger((byte) 'D', (byte) 'B'));
        assertEnds(unfinished(15));
        assertEnds(unfinished(100_000));
    }

    @Test
    void aPeerThatReadsNoReplyIsCutOff() throws Exception {
        start(new PortLimits(SHORT, 1000, 1000, MEMORY));
        try (WireConnection client = WireConnection.connect(address(), WireKind.CALLS)) {
            client.send(new byte[] {16});
            ended.await();
        }
        assertEquals(0, server.peerBytes());
    }

    @Test
    void aLongReplyArrivesWhole() throws IOException {
        start(new PortLimits(LONG, 1000, 1000, MEMORY));
        try (WireConnection client = WireConnection.connect(address(), WireKind.CALLS)) {
            for (byte mebibytes : new byte[] {1, 16, 3}) {
                client.send(new byte[] {mebibytes});
                client.receive();
                assertEquals(mebibytes << 20, client.receivePayload().length);
            }
        }
        // The server releases the memory after its last write, which the client may have received by then.
        Await.until("the memory of the replies is released", () -> server.peerBytes() == 0);
    }

    @Test
    void threadsThatWaitForPeersAreGivenToOthers() throws IOException {
        start(new PortLimits(LONG, 1000, 4, MEMORY));
        List<WireConnection> idle = new ArrayList<>();
        for (int i = 0; i < 8; i++) {
            idle.add(WireConnection.connect(address(), WireKind.CALLS));
            idle.get(i).send(new byte[0]);
            idle.get(i).receive();
        }
        for (int i = 0; i < 8; i++) {
            unfinished(15);
        }
        assertServes(1);
        for (WireConnection each : idle) {
            each.send(new byte[0]);
            assertArrayEquals(text(0), each.receive());
            each.close();
        }
    }

    @Test
    void idleConnectionsTakeNoThread() throws IOException {
        start(new PortLimits(LONG, 10_000, 1000, MEMORY));
        int threads = ManagementFactory.getThreadMXBean().getThreadCount();
        for (int i = 0; i < 500; i++) {
            stranger();
        }
        assertServes(1);
        int more = ManagementFactory.getThreadMXBean().getThreadCount() - threads;
        assertTrue(more < 50, "threads: " + more);
    }

    @Test
    void oneConnectionTooManyTakesThePlaceOfTheLongestIdle() throws IOException {
        start(new PortLimits(LONG, 20, 1000, MEMORY));
        for (int i = 0; i < 100; i++) {
            stranger();
        }
        assertServes(1);
        assertEnds(strangers.get(0));
    }
}
