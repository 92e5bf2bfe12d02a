package io.dbfs.rpc;

import io.dbfs.common.security.CallerAttributes;
import io.dbfs.common.security.LocalUser;
import io.grpc.netty.shaded.io.grpc.netty.InternalProtocolNegotiationEvent;
import io.grpc.netty.shaded.io.grpc.netty.ProtocolNegotiationEvent;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandler;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Holds a connection's negotiation back until it is known whether the peer encrypts. Used by the connection's event loop. */
abstract class DelayedNegotiation extends ChannelInboundHandlerAdapter {
    /** Begins the negotiation; null before gRPC has sent it, and after it was passed on. */
    private @Nullable Object begin;

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event.getClass() == InternalProtocolNegotiationEvent.getDefault().getClass()) {
            begin = event;
            await(context);
        } else {
            context.fireUserEventTriggered(event);
        }
    }

    /** gRPC waits for the negotiation; the connection may not be established yet. */
    void await(ChannelHandlerContext context) {}

    /** Whether {@link #negotiate} is still to be called. */
    final boolean isWaiting() {
        return begin != null;
    }

    /** Makes the owner of the peer's socket known to the calls of the connection. */
    final void identify(Optional<LocalUser> user) {
        if (begin instanceof ProtocolNegotiationEvent event) {
            begin = InternalProtocolNegotiationEvent.withAttributes(
                    event, CallerAttributes.with(InternalProtocolNegotiationEvent.getAttributes(event), user));
        }
    }

    /** Lets a handler negotiate. */
    final void negotiate(ChannelHandlerContext context, ChannelHandler chosen) {
        Object event = begin;
        if (event == null) {
            throw new IllegalStateException("negotiated already");
        }
        begin = null;
        context.pipeline().addAfter(context.name(), null, chosen);
        context.fireUserEventTriggered(event);
    }
}
