package io.dbfs.rpc.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import org.junit.jupiter.api.Test;

class HostProbeTest {
    private static final long SECOND = Duration.ofSeconds(1).toNanos();

    private final Deque<Runnable> submitted = new ArrayDeque<>();
    private final HostProbe hosts = new HostProbe(Duration.ofSeconds(2), 200, submitted::add);

    private void answer() {
        submitted.remove().run();
    }

    @Test
    void hostIsAskedOnlyAfterAWhileAndOnlyOnceAtATime() throws IOException {
        FullBacklog peer = new FullBacklog();
        try (peer) {
            peer.fill();
            assertFalse(hosts.isUnreachable(peer.address(), 0, SECOND));
            assertEquals(0, submitted.size());
            assertFalse(hosts.isUnreachable(peer.address(), 0, 2 * SECOND));
            assertFalse(hosts.isUnreachable(peer.address(), 0, 3 * SECOND));
            assertEquals(1, submitted.size());
            answer();
            assertTrue(hosts.isUnreachable(peer.address(), 0, 3 * SECOND));
        }
    }

    @Test
    void anExchangeThatBeganAfterTheQuestionAsksAnew() throws IOException {
        FullBacklog peer = new FullBacklog();
        try (peer) {
            peer.fill();
            assertFalse(hosts.isUnreachable(peer.address(), 0, 2 * SECOND));
            answer();
            assertFalse(hosts.isUnreachable(peer.address(), SECOND, 4 * SECOND));
            assertEquals(1, submitted.size());
        }
    }

    @Test
    void aPortThatAcceptsIsAskedAgainLater() throws IOException {
        try (ServerSocket peer = new ServerSocket(0, 4, InetAddress.getLoopbackAddress())) {
            InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), peer.getLocalPort());
            assertFalse(hosts.isUnreachable(address, 0, 2 * SECOND));
            answer();
            assertFalse(hosts.isUnreachable(address, 0, 3 * SECOND));
            assertEquals(0, submitted.size());
            assertFalse(hosts.isUnreachable(address, 0, 5 * SECOND));
            assertEquals(1, submitted.size());
        }
    }

    @Test
    void aHostThatRefusesIsThere() throws IOException {
        InetSocketAddress closed;
        try (ServerSocket peer = new ServerSocket(0, 4, InetAddress.getLoopbackAddress())) {
            closed = new InetSocketAddress(InetAddress.getLoopbackAddress(), peer.getLocalPort());
        }
        assertFalse(hosts.isUnreachable(closed, 0, 2 * SECOND));
        answer();
        assertFalse(hosts.isUnreachable(closed, 0, 3 * SECOND));
    }

    @Test
    void exchangeWithASilentHostEndsLongBeforeItsDeadline() throws IOException {
        FullBacklog peer = new FullBacklog();
        try (peer) {
            WireConnection connection = WireConnection.connect(peer.address(), WireKind.CHUNKS);
            peer.fill();
            WireDeadline deadline = connection.within(Duration.ofMinutes(5));
            try (deadline) {
                assertThrows(IOException.class, connection::receive);
            }
            assertEquals("its host does not respond", deadline.exception().getMessage());
        }
    }
}
