package io.dbfs.rpc;

import io.dbfs.common.security.LocalPeers;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.GrpcHttp2ConnectionHandler;
import io.grpc.netty.shaded.io.grpc.netty.InternalProtocolNegotiator.ProtocolNegotiator;
import io.grpc.netty.shaded.io.grpc.netty.InternalProtocolNegotiators;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandler;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.util.AsciiString;
import java.io.IOException;

/** Opens unencrypted gRPC connections, but only to loopback servers of root or the system's owner. Thread-safe. */
final class LocalClientNegotiator implements ProtocolNegotiator {
    private final ProtocolNegotiator plain = InternalProtocolNegotiators.plaintext();
    private final LocalPeers peers;

    LocalClientNegotiator(LocalPeers peers) {
        this.peers = peers;
    }

    @Override
    public AsciiString scheme() {
        return plain.scheme();
    }

    @Override
    public ChannelHandler newHandler(GrpcHttp2ConnectionHandler grpc) {
        return new ServerCheck(grpc);
    }

    @Override
    public void close() {
        plain.close();
    }

    private final class ServerCheck extends DelayedNegotiation {
        private final GrpcHttp2ConnectionHandler grpc;

        ServerCheck(GrpcHttp2ConnectionHandler grpc) {
            this.grpc = grpc;
        }

        @Override
        public void channelActive(ChannelHandlerContext context) {
            context.fireChannelActive();
            await(context);
        }

        @Override
        void await(ChannelHandlerContext context) {
            Channel channel = context.channel();
            if (!isWaiting() || !channel.isActive()) {
                return;
            }
            try {
                peers.requirePrivilegedServer(channel.localAddress(), channel.remoteAddress());
                negotiate(context, plain.newHandler(grpc));
                context.pipeline().remove(this);
            } catch (IOException e) {
                context.fireExceptionCaught(
                        Status.UNAVAILABLE.withDescription(e.getMessage()).asRuntimeException());
            }
        }
    }
}
