package io.dbfs.rpc.wire;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class ServedSocketTest {
    /** The selector wakes a thread that it has seen lingering, which may be in the middle of the next exchange by then. */
    @Test
    void aLateWakeUpIsNotMistakenForASilentPeer() throws IOException {
        try (ServerSocketChannel listening =
                        ServerSocketChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
                SocketChannel channel = SocketChannel.open(listening.getLocalAddress());
                SocketWaiter waiter = new SocketWaiter()) {
            channel.configureBlocking(false);
            ServedSocket socket = new ServedSocket(
                    channel,
                    new PlainTransport(channel),
                    Duration.ofMinutes(10),
                    new PortMemory(1, List.of(), () -> 0),
                    wanted -> {},
                    () -> {});
            waiter.attach(channel);
            socket.waitWith(waiter);
            ByteBuffer filler = ByteBuffer.allocate(1 << 20);
            while (channel.write(filler.clear()) > 0) {
                Thread.onSpinWait();
            }
            waiter.wake();
            assertDoesNotThrow(socket::awaitWritable);
        }
    }
}
