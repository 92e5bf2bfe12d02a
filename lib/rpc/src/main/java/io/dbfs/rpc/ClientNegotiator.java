package io.dbfs.rpc;

import io.dbfs.common.security.LocalPeers;
import io.dbfs.common.security.TransportSecurity;
import io.dbfs.rpc.wire.TlsRecord;
import io.grpc.netty.shaded.io.grpc.netty.GrpcHttp2ConnectionHandler;
import io.grpc.netty.shaded.io.grpc.netty.InternalNettyChannelBuilder;
import io.grpc.netty.shaded.io.grpc.netty.InternalProtocolNegotiator.ProtocolNegotiator;
import io.grpc.netty.shaded.io.grpc.netty.InternalProtocolNegotiators;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandler;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.util.AsciiString;
import io.grpc.netty.shaded.io.netty.util.concurrent.Future;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Negotiates TLS for a gRPC channel. While plain connections are allowed, it uses them for servers without a
 * certificate. Each connection checks again, because the server may have restarted with a certificate. Thread-safe.
 */
public final class ClientNegotiator implements ProtocolNegotiator {
    /** How long to wait for the first byte of a server without TLS, which sends first. */
    private static final long FIRST_BYTE_WAIT_MILLIS = 200;

    private final ProtocolNegotiator plain = InternalProtocolNegotiators.plaintext();
    private final TransportSecurity security;
    /** The server has answered TLS with something else. */
    private volatile boolean isPlainNext;

    /** @param security with TLS */
    private ClientNegotiator(TransportSecurity security) {
        this.security = security;
    }

    /** Returns a negotiator for one connection, because the TLS context may change before the next. */
    private ProtocolNegotiator tls() {
        return InternalProtocolNegotiators.tls(security.client().orElseThrow(), null, null);
    }

    /** Enables TLS on a channel if it is configured. */
    public static NettyChannelBuilder protect(NettyChannelBuilder channel, TransportSecurity security) {
        Optional<LocalPeers> local = security.localPeers();
        if (local.isPresent()) {
            InternalNettyChannelBuilder.setProtocolNegotiatorFactory(
                    channel, () -> new LocalClientNegotiator(local.get()));
            return channel;
        }
        if (security.client().isEmpty()) {
            return channel.usePlaintext();
        }
        InternalNettyChannelBuilder.setProtocolNegotiatorFactory(channel, () -> new ClientNegotiator(security));
        return channel;
    }

    @Override
    public AsciiString scheme() {
        return tls().scheme();
    }

    @Override
    public ChannelHandler newHandler(GrpcHttp2ConnectionHandler grpc) {
        if (!security.allowsPlain()) {
            return tls().newHandler(grpc);
        }
        if (isPlainNext) {
            isPlainNext = false;
            return plain.newHandler(grpc);
        }
        return new FirstReply(grpc);
    }

    @Override
    public void close() {
        plain.close();
    }

    /**
     * A server without a certificate speaks first, and one with a certificate waits for the client. This waits a moment for the server's
     * first byte, and then tries TLS, whose answer may still show that the server does not encrypt.
     */
    private final class FirstReply extends DelayedNegotiation {
        private final GrpcHttp2ConnectionHandler grpc;

        FirstReply(GrpcHttp2ConnectionHandler grpc) {
            this.grpc = grpc;
        }

        @Override
        void await(ChannelHandlerContext context) {
            if (context.channel().isActive()) {
                Future<?> _ = context.executor()
                        .schedule(() -> encrypt(context), FIRST_BYTE_WAIT_MILLIS, TimeUnit.MILLISECONDS);
            }
        }

        @Override
        public void channelActive(ChannelHandlerContext context) {
            context.fireChannelActive();
            if (isWaiting()) {
                await(context);
            }
        }

        private void encrypt(ChannelHandlerContext context) {
            if (isWaiting() && context.channel().isActive()) {
                negotiate(context, tls().newHandler(grpc));
            }
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            if (message instanceof ByteBuf bytes && bytes.isReadable()) {
                if (isWaiting()) {
                    negotiate(context, plain.newHandler(grpc));
                } else {
                    isPlainNext = !TlsRecord.answers(bytes.getByte(bytes.readerIndex()));
                }
                context.fireChannelRead(message);
                context.pipeline().remove(this);
            } else {
                context.fireChannelRead(message);
            }
        }
    }
}
