package io.dbfs.rpc;

import io.dbfs.common.metrics.CallTimes;
import io.dbfs.common.metrics.Metrics;
import io.dbfs.common.security.TransportSecurity;
import io.dbfs.rpc.wire.WireChannel;
import io.dbfs.rpc.wire.WirePool;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ClientInterceptors;
import io.grpc.Context;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.netty.channel.ChannelOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * This process's connections to other processes, opened on first use and shared. Thread-safe.
 *
 * <p>Frequent blocking calls and chunk data use the wire protocol; gRPC connections carry streams, and rare or asynchronous
 * calls.
 */
public final class Channels implements AutoCloseable {
    private static final long KEEPALIVE_SECONDS = 10;
    private static final long KEEPALIVE_TIMEOUT_SECONDS = 3;
    private static final int MAX_MESSAGE_BYTES = 8 << 20;
    private static final long CLOSE_SECONDS = 5;
    private static final int CONNECT_TIMEOUT_MILLIS = 5_000;

    private static final ClientInterceptor OPERATION = new OperationHeader();
    private static final ClientInterceptor DETACHED = new DetachedCalls();

    private final ConcurrentMap<String, ReconnectingChannel> control = new ConcurrentHashMap<>();
    private final WirePool wire;
    private final TransportSecurity security;
    private final ClientInterceptor system;
    private final CallTimes calls = new CallTimes(System::nanoTime);
    private final List<ClientInterceptor> interceptors = new ArrayList<>();

    /** {@link #Channels(TransportSecurity, ClientInterceptor...)} without encryption. */
    public Channels(ClientInterceptor... interceptors) {
        this(TransportSecurity.off(), interceptors);
    }

    /** Channels whose calls pass these interceptors, the first one outermost. */
    public Channels(TransportSecurity security, ClientInterceptor... interceptors) {
        this.security = security.identified();
        system = new SystemHeader(this.security.system());
        wire = new WirePool(new DescribedPorts(this::connected), System::nanoTime, this.security);
        this.interceptors.add(new CallTimer(calls));
        this.interceptors.addAll(List.of(interceptors));
    }

    /**
     * Returns a channel for asynchronous calls. Callbacks run on network threads and must not block. {@code address} is
     * host:port.
     */
    public Channel control(String address) {
        return intercepted(ClientInterceptors.intercept(connected(address), OPERATION, system));
    }

    /** Returns a channel for blocking calls. {@code address} is host:port. */
    public Channel calls(String address) {
        return intercepted(new WireChannel(wire, address, ClientInterceptors.intercept(connected(address), system)));
    }

    /** Registers the metrics of outgoing calls. */
    public void describe(Metrics metrics) {
        calls.describe(metrics, "dbfs_rpc_client", "calls to other processes", "method");
        metrics.counter(
                "dbfs_wire_connections_opened_total", "Connections opened to other processes.", wire::connections);
        metrics.counter(
                "dbfs_chunk_exchanges_total", "Chunk reads and writes sent to other processes.", wire::chunkExchanges);
    }

    /** Returns the connection pool for chunk data. */
    public WirePool wire() {
        return wire;
    }

    /** Returns the transport security, which holds the certificate that peers see. */
    public TransportSecurity security() {
        return security;
    }

    /** As {@link TransportSecurity#isLimited}. */
    public boolean isLimited() {
        return security.isLimited();
    }

    private Channel connected(String address) {
        Channel channel =
                control.computeIfAbsent(address, target -> new ReconnectingChannel(connect(target), System::nanoTime));
        return ClientInterceptors.intercept(channel, DETACHED);
    }

    private Channel intercepted(Channel channel) {
        return ClientInterceptors.interceptForward(channel, interceptors);
    }

    private ManagedChannel connect(String address) {
        HostPort.require(address);
        HostPort target = HostPort.parse(address);
        return ClientNegotiator.protect(NettyChannelBuilder.forAddress(target.host(), target.port()), security)
                .channelType(EventLoops.clientChannelType())
                .eventLoopGroup(EventLoops.CLIENT)
                .directExecutor()
                // The kernel backs off too: a longer attempt would miss a host that has returned.
                .withOption(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_TIMEOUT_MILLIS)
                // The router must see failures, since it chooses the server of the retry.
                .disableRetry()
                // The environment's proxy variables are for HTTP.
                .proxyDetector(ignored -> null)
                .keepAliveTime(KEEPALIVE_SECONDS, TimeUnit.SECONDS)
                .keepAliveTimeout(KEEPALIVE_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .keepAliveWithoutCalls(true)
                .maxInboundMessageSize(MAX_MESSAGE_BYTES)
                // Fixed: gRPC's automatic window sends a ping with every message.
                .flowControlWindow(NettyChannelBuilder.DEFAULT_FLOW_CONTROL_WINDOW)
                .idleTimeout(1, TimeUnit.DAYS)
                .build();
    }

    /** Closes all connections; calls in progress fail. */
    @Override
    public void close() {
        wire.close();
        List<ManagedChannel> all =
                control.values().stream().map(ReconnectingChannel::managed).toList();
        all.forEach(ManagedChannel::shutdownNow);
        try {
            for (ManagedChannel channel : all) {
                channel.awaitTermination(CLOSE_SECONDS, TimeUnit.SECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Measures unary calls to other processes by method. Failures are those of the transport: refusals travel in replies. Streams last as long
     * as their clients and are left out. Thread-safe.
     */
    private static final class CallTimer implements ClientInterceptor {
        private final CallTimes times;

        CallTimer(CallTimes times) {
            this.times = times;
        }

        private static @Nullable String failure(Status status) {
            return status.isOk() ? null : status.getCode().name();
        }

        @Override
        public <Q, A> ClientCall<Q, A> interceptCall(MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
            ClientCall<Q, A> call = next.newCall(method, options);
            return method.getType() == MethodType.UNARY ? new Sent<>(call, times.of(method.getFullMethodName())) : call;
        }

        private final class Sent<Q, A> extends SimpleForwardingClientCall<Q, A> {
            private final CallTimes.Call measured;

            Sent(ClientCall<Q, A> call, CallTimes.Call measured) {
                super(call);
                this.measured = measured;
            }

            @Override
            public void start(Listener<A> responses, Metadata headers) {
                long began = times.now();
                super.start(
                        new SimpleForwardingClientCallListener<>(responses) {
                            @Override
                            public void onClose(Status status, Metadata trailers) {
                                measured.ended(began, failure(status));
                                super.onClose(status, trailers);
                            }
                        },
                        headers);
            }
        }
    }

    /**
     * Keeps outgoing calls from inheriting the cancellation and the deadline of the call that the current thread serves. Work such as
     * write-back is shared by all users of a file, and must not fail because one of them has gone.
     */
    private static final class DetachedCalls implements ClientInterceptor {
        @Override
        public <Q, A> ClientCall<Q, A> interceptCall(MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
            Context served = Context.ROOT.attach();
            try {
                return next.newCall(method, options);
            } finally {
                Context.ROOT.detach(served);
            }
        }
    }
}
