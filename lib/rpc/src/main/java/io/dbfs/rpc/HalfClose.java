package io.dbfs.rpc;

import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelOutboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.channel.socket.DuplexChannel;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Connection;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2ConnectionHandler;
import org.jspecify.annotations.Nullable;

/**
 * Shuts down the output of a server's connection after its final GOAWAY frame and its last reply. A stopping gRPC server waits
 * one second for the client to close the connection, so that a TCP reset cannot discard replies. Java clients close it only at
 * the end of their input, so every stop would take that second. Used by the event loop of one connection.
 */
final class HalfClose extends ChannelOutboundHandlerAdapter {
    /** The HTTP/2 handler is added after the TLS handshake. */
    private @Nullable ChannelHandlerContext http2;

    @Override
    public void flush(ChannelHandlerContext context) {
        context.flush();
        if (http2 == null) {
            http2 = context.pipeline().context(Http2ConnectionHandler.class);
        }
        if (http2 != null
                && !context.isRemoved()
                && isFinished(((Http2ConnectionHandler) http2.handler()).connection())) {
            var _ = context.pipeline().remove(this);
            // The empty write completes after all earlier ones.
            var _ = http2.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(_ -> {
                // If this fails, gRPC closes the connection after its wait.
                var _ = ((DuplexChannel) context.channel()).shutdownOutput();
            });
        }
    }

    /** The first GOAWAY frame has the highest stream ID, because requests may still be in transit. */
    private static boolean isFinished(Http2Connection connection) {
        return connection.goAwaySent()
                && connection.remote().lastStreamKnownByPeer() != Integer.MAX_VALUE
                && connection.numActiveStreams() == 0;
    }
}
