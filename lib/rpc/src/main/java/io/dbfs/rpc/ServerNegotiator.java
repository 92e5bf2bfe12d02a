package io.dbfs.rpc;

import io.dbfs.common.security.LocalPeers;
import io.dbfs.common.security.TransportSecurity;
import io.dbfs.rpc.wire.TlsRecord;
import io.grpc.netty.shaded.io.grpc.netty.GrpcHttp2ConnectionHandler;
import io.grpc.netty.shaded.io.grpc.netty.InternalProtocolNegotiator.ProtocolNegotiator;
import io.grpc.netty.shaded.io.grpc.netty.InternalProtocolNegotiators;
import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.channel.ChannelFuture;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandler;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.util.AsciiString;
import java.util.Optional;

/**
 * Negotiates TLS for a gRPC server. Clients without TLS are also served while plain connections are allowed.
 * Thread-safe.
 */
final class ServerNegotiator implements ProtocolNegotiator {
    private final ProtocolNegotiator plain = InternalProtocolNegotiators.serverPlaintext();
    private final TransportSecurity security;

    /** @param security with TLS */
    ServerNegotiator(TransportSecurity security) {
        this.security = security;
    }

    /** Returns a negotiator for one connection, because the TLS context may change before the next. */
    private ProtocolNegotiator tls() {
        return InternalProtocolNegotiators.serverTls(security.server().orElseThrow());
    }

    @Override
    public AsciiString scheme() {
        return tls().scheme();
    }

    @Override
    public ChannelHandler newHandler(GrpcHttp2ConnectionHandler grpc) {
        return new FirstByte(grpc);
    }

    @Override
    public void close() {
        plain.close();
    }

    /** Waits for the client's first byte, which says whether it encrypts. */
    private final class FirstByte extends DelayedNegotiation {
        private final GrpcHttp2ConnectionHandler grpc;

        FirstByte(GrpcHttp2ConnectionHandler grpc) {
            this.grpc = grpc;
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            if (message instanceof ByteBuf bytes && bytes.isReadable() && isWaiting()) {
                Optional<LocalPeers> local = security.localPeers();
                boolean isPlain = !TlsRecord.begins(bytes.getByte(bytes.readerIndex()))
                        && (local.isPresent() || security.allowsPlain());
                if (local.isPresent()) {
                    // RoleGuard refuses the calls of a peer that is not identified here and has no credentials.
                    identify(local.get()
                            .client(
                                    context.channel().remoteAddress(),
                                    context.channel().localAddress()));
                } else if (isPlain) {
                    Runnable ended =
                            security.plainConnections().add(context.channel().remoteAddress());
                    ChannelFuture _ = context.channel().closeFuture().addListener(closed -> ended.run());
                }
                negotiate(context, (isPlain ? plain : tls()).newHandler(grpc));
                context.fireChannelRead(message);
                context.pipeline().remove(this);
            } else {
                context.fireChannelRead(message);
            }
        }
    }
}
