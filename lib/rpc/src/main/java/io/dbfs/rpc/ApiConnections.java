package io.dbfs.rpc;

import io.dbfs.rpc.wire.PortLimits;
import io.dbfs.rpc.wire.PortMemory;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerStreamTracer;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.channel.ReflectiveChannelFactory;
import io.grpc.netty.shaded.io.netty.channel.ServerChannel;
import java.net.SocketAddress;
import java.util.Comparator;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The client connections of an API port and the memory of their calls. Thread-safe. */
final class ApiConnections extends ServerStreamTracer.Factory implements ServerInterceptor {
    private static final Logger LOG = LoggerFactory.getLogger(ApiConnections.class);
    private final ConcurrentMap<SocketAddress, ApiConnection> connections = new ConcurrentHashMap<>();
    private final PortLimits limits;
    private final LongSupplier nanoTime;
    private final PortMemory memory;

    /** @param nanoTime a monotonic clock */
    ApiConnections(PortLimits limits, LongSupplier nanoTime) {
        this.limits = limits;
        this.nanoTime = nanoTime;
        memory = new PortMemory(limits.memoryBytesMax(), connections.values(), nanoTime);
    }

    PortLimits limits() {
        return limits;
    }

    long nanoTime() {
        return nanoTime.getAsLong();
    }

    /** A channel type to listen with, whose connections are tracked. */
    ServerChannel listen() {
        ServerChannel listening = new ReflectiveChannelFactory<>(EventLoops.serverChannelType()).newChannel();
        listening.pipeline().addLast(new ChannelInboundHandlerAdapter() {
            @Override
            public void channelRead(ChannelHandlerContext context, Object accepted) {
                ((Channel) accepted).pipeline().addLast(new HalfClose(), new ApiConnection(ApiConnections.this));
                context.fireChannelRead(accepted);
            }
        });
        return listening;
    }

    PortMemory memory() {
        return memory;
    }

    void add(SocketAddress client, ApiConnection connection) {
        if (connections.size() >= limits.connectionsMax()) {
            disconnectLongestIdle();
        }
        connections.put(client, connection);
    }

    void remove(SocketAddress client, ApiConnection connection) {
        connections.remove(client, connection);
    }

    @Nullable
    ApiConnection of(@Nullable SocketAddress client) {
        return client == null ? null : connections.get(client);
    }

    /** Active clients send something every 10 s. */
    private void disconnectLongestIdle() {
        long now = nanoTime();
        ApiConnection longest = null;
        for (ApiConnection connection : connections.values()) {
            if (longest == null || connection.idleNanos(now) > longest.idleNanos(now)) {
                longest = connection;
            }
        }
        if (longest != null) {
            LOG.debug("{} connections: the longest idle one is closed", connections.size());
            longest.disconnect("replaced by a new client");
        }
    }

    /** Refuses the largest request that is still arriving from any client. Returns false if there is none. */
    boolean refuseAnyRequest() {
        return connections.values().stream()
                .max(Comparator.comparingLong(ApiConnection::refusableBytes))
                .map(ApiConnection::refuseRequest)
                .orElse(false);
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        return ApiCall.intercept(call, headers, next);
    }

    @Override
    public ServerStreamTracer newServerStreamTracer(String method, Metadata headers) {
        return new ApiCall(this);
    }
}
