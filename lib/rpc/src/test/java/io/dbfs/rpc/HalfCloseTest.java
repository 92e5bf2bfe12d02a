package io.dbfs.rpc;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.rpc.wire.PortLimits;
import io.grpc.netty.shaded.io.netty.bootstrap.ServerBootstrap;
import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInitializer;
import io.grpc.netty.shaded.io.netty.channel.socket.SocketChannel;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2ConnectionHandlerBuilder;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2FrameAdapter;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Stream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Uses the listener of an API port with Netty's own HTTP/2 handler, which has no timer that would close the connection. */
@Timeout(60)
final class HalfCloseTest {
    private static final int STREAM = 1;

    private final Http2ConnectionHandler http2 = new Http2ConnectionHandlerBuilder()
            .frameListener(new Http2FrameAdapter())
            .build();
    private Channel listener;
    private Socket client;
    private SocketChannel server;

    @BeforeEach
    void connect() throws IOException {
        CompletableFuture<SocketChannel> accepted = new CompletableFuture<>();
        listener = new ServerBootstrap()
                .group(EventLoops.SERVER)
                .channelFactory(new ApiConnections(PortLimits.defaults(), System::nanoTime)::listen)
                .childHandler(new ChannelInitializer<SocketChannel>() {
                    @Override
                    protected void initChannel(SocketChannel channel) {
                        channel.pipeline().addLast(http2);
                        accepted.complete(channel);
                    }
                })
                .bind(InetAddress.getLoopbackAddress(), 0)
                .syncUninterruptibly()
                .channel();
        client = new Socket(InetAddress.getLoopbackAddress(), ((InetSocketAddress) listener.localAddress()).getPort());
        server = accepted.join();
    }

    @AfterEach
    void disconnect() throws IOException {
        client.close();
        var _ = listener.close().syncUninterruptibly();
    }

    @Test
    void theOutputEndsAfterTheFinalGoAwayFrameAndTheInputStaysOpen() throws IOException {
        goAway(Integer.MAX_VALUE, "first");
        assertFalse(inEventLoop(server::isOutputShutdown));

        goAway(0, "final");

        assertTrue(inEventLoop(server::isOutputShutdown));
        assertTrue(new String(client.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1).endsWith("final"));
        assertFalse(inEventLoop(server::isInputShutdown));
    }

    @Test
    void theOutputStaysOpenWhileACallIsRunning() {
        Http2Stream call = inEventLoop(() -> http2.connection().remote().createStream(STREAM, /* halfClosed= */ true));
        goAway(STREAM, "final");
        assertFalse(inEventLoop(server::isOutputShutdown));

        var _ = inEventLoop(call::close);
        var _ = inEventLoop(server::flush);

        assertTrue(inEventLoop(server::isOutputShutdown));
    }

    private void goAway(int lastStream, String reason) {
        var _ = inEventLoop(() -> {
            ChannelHandlerContext context = server.pipeline().context(http2);
            var _ = http2.goAway(
                    context,
                    lastStream,
                    0,
                    Unpooled.copiedBuffer(reason, StandardCharsets.US_ASCII),
                    context.newPromise());
            return server.flush();
        });
    }

    private <T> T inEventLoop(Callable<T> task) {
        return server.eventLoop().submit(task).syncUninterruptibly().getNow();
    }
}
