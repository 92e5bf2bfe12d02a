package io.dbfs.rpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.rpc.wire.PortLimits;
import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import io.grpc.netty.shaded.io.netty.channel.embedded.EmbeddedChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class ApiConnectionTest {
    private static final byte[] PREFACE = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] SETTINGS = {0, 0, 0, 4, 0, 0, 0, 0, 0};

    private final AtomicLong nanos = new AtomicLong();
    private final ApiConnections connections =
            new ApiConnections(new PortLimits(Duration.ofSeconds(10), 2, 1, 1000), nanos::get);

    private EmbeddedChannel connect() {
        EmbeddedChannel channel = new EmbeddedChannel(new ApiConnection(connections));
        channel.freezeTime();
        return channel;
    }

    private static void send(EmbeddedChannel channel, byte... bytes) {
        channel.writeInbound(Unpooled.wrappedBuffer(bytes));
    }

    private void pass(EmbeddedChannel channel, int seconds) {
        nanos.addAndGet(TimeUnit.SECONDS.toNanos(seconds));
        channel.advanceTimeBy(seconds, TimeUnit.SECONDS);
        channel.runScheduledPendingTasks();
    }

    @Test
    void aClientThatSaysNothingIsCutOff() {
        EmbeddedChannel silent = connect();
        pass(silent, 9);
        assertTrue(silent.isOpen());
        pass(silent, 2);
        assertFalse(silent.isOpen());
    }

    @Test
    void aClientMayBeSilentBetweenFramesButNotWithinOne() {
        EmbeddedChannel client = connect();
        send(client, PREFACE);
        send(client, SETTINGS);
        pass(client, 100);
        assertTrue(client.isOpen());
        // A frame of five bytes, in pieces.
        send(client, (byte) 0, (byte) 0);
        send(client, (byte) 5, (byte) 0, (byte) 0, (byte) 0, (byte) 0, (byte) 0, (byte) 1, (byte) 1, (byte) 2);
        pass(client, 5);
        send(client, (byte) 3, (byte) 4, (byte) 5);
        pass(client, 100);
        assertTrue(client.isOpen());
        send(client, (byte) 0);
        pass(client, 11);
        assertFalse(client.isOpen());
    }

    @Test
    void aClientThatEncryptsMayBeSilentBetweenRecordsButNotWithinOne() {
        EmbeddedChannel client = connect();
        // Two records of a handshake with three bytes each, in pieces.
        send(client, (byte) 22, (byte) 3);
        send(client, (byte) 1, (byte) 0, (byte) 3, (byte) 1, (byte) 2, (byte) 3, (byte) 22, (byte) 3, (byte) 3);
        pass(client, 5);
        send(client, (byte) 0, (byte) 3, (byte) 1, (byte) 2, (byte) 3);
        pass(client, 100);
        assertTrue(client.isOpen());
        send(client, (byte) 23, (byte) 3, (byte) 3, (byte) 1, (byte) 0, (byte) 1);
        pass(client, 11);
        assertFalse(client.isOpen());
    }

    @Test
    void oneConnectionTooManyTakesThePlaceOfTheLongestSilent() {
        ApiConnection first = new ApiConnection(connections);
        EmbeddedChannel longest = new EmbeddedChannel(first);
        nanos.addAndGet(1);
        ApiConnection second = new ApiConnection(connections);
        EmbeddedChannel other = new EmbeddedChannel(second);
        assertEquals(1, first.idleNanos(nanos.get()));
        // All embedded channels have the same address, so the map contains one of them.
        connections.add(new java.net.InetSocketAddress(1), first);
        connections.add(new java.net.InetSocketAddress(2), second);
        assertFalse(longest.isOpen());
        assertTrue(other.isOpen());
    }
}
