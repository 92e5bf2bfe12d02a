package io.dbfs.rpc;

import io.dbfs.common.metrics.Metrics;
import io.dbfs.common.security.CallerAttributes;
import io.dbfs.common.security.PeerIdentity;
import io.dbfs.common.security.TransportSecurity;
import io.dbfs.proto.DescribeReply;
import io.dbfs.proto.DescribeRequest;
import io.dbfs.proto.ListPlainClientsReply;
import io.dbfs.proto.ListPlainClientsRequest;
import io.dbfs.proto.ListSlowRequestsReply;
import io.dbfs.proto.ListSlowRequestsRequest;
import io.dbfs.proto.PlainClient;
import io.dbfs.proto.WireGrpc;
import io.dbfs.rpc.request.RequestsInFlight;
import io.dbfs.rpc.wire.CallService;
import io.dbfs.rpc.wire.PortLimits;
import io.dbfs.rpc.wire.WireServer;
import io.dbfs.rpc.wire.WireService;
import io.grpc.Attributes;
import io.grpc.InsecureServerCredentials;
import io.grpc.Server;
import io.grpc.ServerCredentials;
import io.grpc.ServerInterceptor;
import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.shaded.io.grpc.netty.InternalNettyServerCredentials;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;

/** A process's API port for gRPC, and its API on the port of the wire protocol. Thread-safe. */
public final class RpcServer implements AutoCloseable {
    private static final long CLOSE_SECONDS = 2;
    private static final int MAX_MESSAGE_BYTES = 8 << 20;

    /**
     * The handshake timeout as a multiple of the stall timeout. It is longer because many clients may reconnect at
     * once.
     */
    private static final int HANDSHAKE_TIMEOUT_FACTOR = 3;
    /** Concurrent calls of one client; further ones wait at the client. */
    private static final int CALLS_MAX = 256;
    /**
     * Flow control window of a client: with less, an upload spends about 14 % more CPU time on small pieces and their
     * replies.
     */
    private static final int WINDOW_BYTES = 1 << 20;

    private final Server api;
    private final ApiConnections connections;
    private final WireServer wire;
    private final Runnable endWire;

    private RpcServer(Server api, ApiConnections connections, WireServer wire, Runnable endWire) {
        this.api = api;
        this.connections = connections;
        this.wire = wire;
        this.endWire = endWire;
    }

    /** {@link #start(String, List, List, Executor)} without further wire services. */
    public static RpcServer start(String bindAddress, List<ServerServiceDefinition> services, Executor handlers)
            throws IOException {
        return start(bindAddress, services, List.of(), handlers);
    }

    /** {@link #start(String, List, List, TransportSecurity, Executor)} without encryption. */
    public static RpcServer start(
            String bindAddress,
            List<ServerServiceDefinition> services,
            List<WireService> wireServices,
            Executor handlers)
            throws IOException {
        return start(bindAddress, services, wireServices, TransportSecurity.off(), handlers);
    }

    /** Serves on an address, and the wire protocol on a free port of the same host. */
    public static RpcServer start(
            String bindAddress,
            List<ServerServiceDefinition> services,
            List<WireService> wireServices,
            TransportSecurity security,
            Executor handlers)
            throws IOException {
        return start(bindAddress, services, wireServices, security, RefusedCalls.IGNORED, handlers);
    }

    /**
     * As {@link #start(String, List, List, TransportSecurity, Executor)}.
     *
     * @param refused receives the calls that callers may not make
     */
    public static RpcServer start(
            String bindAddress,
            List<ServerServiceDefinition> services,
            List<WireService> wireServices,
            TransportSecurity security,
            RefusedCalls refused,
            Executor handlers)
            throws IOException {
        return start(bindAddress, services, wireServices, security, refused, PortLimits.defaults(), handlers);
    }

    /** Starts a server with custom limits for gRPC. */
    static RpcServer start(
            String bindAddress,
            List<ServerServiceDefinition> services,
            List<WireService> wireServices,
            TransportSecurity security,
            RefusedCalls refused,
            PortLimits limits,
            Executor handlers)
            throws IOException {
        InetSocketAddress bind = HostPort.parse(bindAddress).resolve();
        WireServer wire = WireServer.start(new InetSocketAddress(bind.getAddress(), 0), List.of(), security);
        List<ServerServiceDefinition> guarded = guarded(services, wire, refused);
        return start(bindAddress, guarded, withCalls(wireServices, guarded), wire, wire::close, limits, handlers);
    }

    /** {@link #start(String, List, List, WireServer, RefusedCalls, Executor)} that only logs refused calls. */
    public static RpcServer start(
            String bindAddress,
            List<ServerServiceDefinition> services,
            List<WireService> wireServices,
            WireServer wire,
            Executor handlers)
            throws IOException {
        return start(bindAddress, services, wireServices, wire, RefusedCalls.IGNORED, handlers);
    }

    /**
     * Serves on an address.
     *
     * @param bindAddress host:port; port 0 picks a free one
     * @param services served by gRPC; their unary methods also by the wire protocol, on the connection's thread
     * @param wireServices further services of the wire protocol
     * @param wire the process's wire server; serves the API until this server is closed. Both ports use the same
     *     transport security
     * @param refused receives the calls that callers may not make
     * @param handlers runs the services' methods for gRPC; a direct executor if none of them ever blocks
     * @throws BindException when the address cannot be bound; its message is the address
     */
    public static RpcServer start(
            String bindAddress,
            List<ServerServiceDefinition> services,
            List<WireService> wireServices,
            WireServer wire,
            RefusedCalls refused,
            Executor handlers)
            throws IOException {
        List<ServerServiceDefinition> guarded = guarded(services, wire, refused);
        List<WireService> all = withCalls(wireServices, guarded);
        return start(bindAddress, guarded, all, wire, () -> all.forEach(wire::remove), PortLimits.defaults(), handlers);
    }

    /** The services as they are served: calls are measured, and checked if peers have certificates. */
    private static List<ServerServiceDefinition> guarded(
            List<ServerServiceDefinition> services, WireServer wire, RefusedCalls refused) {
        List<ServerInterceptor> interceptors = new ArrayList<>();
        interceptors.add(new SystemHeader(wire.security().system()));
        if (wire.security().protectsServer()) {
            interceptors.add(new RoleGuard(services, wire.security(), refused));
        }
        // The last one is called first.
        interceptors.add(new ServedCalls(wire.calls(), wire.requests()));
        return services.stream()
                .map(service -> ServerInterceptors.intercept(service, interceptors))
                .toList();
    }

    private static List<WireService> withCalls(List<WireService> wireServices, List<ServerServiceDefinition> services) {
        List<WireService> all = new ArrayList<>(wireServices);
        all.add(new CallService(services));
        return all;
    }

    private static RpcServer start(
            String bindAddress,
            List<ServerServiceDefinition> services,
            List<WireService> wireServices,
            WireServer wire,
            Runnable endWire,
            PortLimits limits,
            Executor handlers)
            throws IOException {
        try {
            wireServices.forEach(wire::add);
            ApiConnections connections = new ApiConnections(limits, System::nanoTime);
            Server api = startApi(bindAddress, services, wire, connections, handlers);
            return new RpcServer(api, connections, wire, endWire);
        } catch (IOException | RuntimeException e) {
            endWire.run();
            throw e;
        }
    }

    private static Server startApi(
            String bindAddress,
            List<ServerServiceDefinition> services,
            WireServer wire,
            ApiConnections connections,
            Executor handlers)
            throws IOException {
        PeerFaults.hide();
        TransportSecurity security = wire.security();
        ServerCredentials credentials = security.protectsServer()
                ? InternalNettyServerCredentials.create(new ServerNegotiator(security))
                : InsecureServerCredentials.create();
        NettyServerBuilder builder = NettyServerBuilder.forAddress(
                        HostPort.parse(bindAddress).resolve(), credentials)
                .channelFactory(connections::listen)
                .addStreamTracerFactory(connections)
                .intercept(new OperationHeader())
                .intercept(connections)
                .bossEventLoopGroup(EventLoops.SERVER)
                .workerEventLoopGroup(EventLoops.SERVER)
                .executor(handlers)
                // An unfinished handshake holds a TLS engine, even if the client never stalls for long.
                .handshakeTimeout(
                        HANDSHAKE_TIMEOUT_FACTOR
                                * connections.limits().stallTimeout().toMillis(),
                        TimeUnit.MILLISECONDS)
                .maxInboundMessageSize(MAX_MESSAGE_BYTES)
                .maxConcurrentCallsPerConnection(CALLS_MAX)
                .flowControlWindow(WINDOW_BYTES)
                // Clients ping every 10 s; gRPC's default would disconnect them.
                .permitKeepAliveTime(5, TimeUnit.SECONDS)
                .permitKeepAliveWithoutCalls(true);
        guarded(
                        List.of(new WireDescription(wire.port(), security, wire.requests()).bindService()),
                        wire,
                        RefusedCalls.IGNORED)
                .forEach(builder::addService);
        services.forEach(builder::addService);
        try {
            return builder.build().start();
        } catch (IOException e) {
            // gRPC reports the kind of failure and the address in no reliable form.
            BindException failure = new BindException(bindAddress);
            failure.initCause(e);
            throw failure;
        }
    }

    /** The API port that is served. */
    public int port() {
        return api.getPort();
    }

    /** Registers the metrics of incoming calls. */
    public void describe(Metrics metrics) {
        wire.calls().describe(metrics, "dbfs_rpc_server", "calls served by this process", "method");
        metrics.gauges("dbfs_peer_memory_bytes", "Memory used by requests and replies of other processes.", values -> {
            values.add(peerBytes(), "protocol", "grpc");
            values.add(wire.peerBytes(), "protocol", "wire");
        });
    }

    /** Memory used by calls of clients: a gauge. */
    public long peerBytes() {
        return connections.memory().bytes();
    }

    /** Accepts no more calls, gives running ones two seconds, and stops. */
    @Override
    public void close() {
        api.shutdown();
        endWire.run();
        try {
            if (!api.awaitTermination(CLOSE_SECONDS, TimeUnit.SECONDS)) {
                api.shutdownNow().awaitTermination(CLOSE_SECONDS, TimeUnit.SECONDS);
            }
        } catch (InterruptedException e) {
            api.shutdownNow();
            Thread.currentThread().interrupt();
        }
    }

    /** Silences gRPC's log for malformed client requests, each of which would print a stack trace. */
    private static final class PeerFaults {
        /** Strong references: the JDK garbage-collects loggers with their settings. */
        private static final List<Logger> TRANSPORT = Stream.of(
                        "NettyServerHandler", "NettyServerStream", "NettyServerTransport")
                .map(name -> Logger.getLogger("io.grpc.netty.shaded.io.grpc.netty." + name))
                .toList();

        private static final Logger CALLS = Logger.getLogger("io.grpc.internal.SerializingExecutor");

        private PeerFaults() {}

        /** Errors of services are still logged. */
        static void hide() {
            TRANSPORT.forEach(logger -> logger.setLevel(Level.OFF));
            CALLS.setFilter(fault -> !(fault.getThrown() instanceof StatusRuntimeException));
        }
    }

    /** Reports the wire protocol's port, the unencrypted peers and the slow requests through the API port. */
    private static final class WireDescription extends WireGrpc.WireImplBase {
        private final DescribeReply reply;
        private final TransportSecurity security;
        private final RequestsInFlight requests;

        /** @param security of both ports */
        WireDescription(int port, TransportSecurity security, RequestsInFlight requests) {
            reply = DescribeReply.newBuilder().setPort(port).build();
            this.security = security;
            this.requests = requests;
        }

        @Override
        public void describe(DescribeRequest request, StreamObserver<DescribeReply> observer) {
            observer.onNext(reply);
            observer.onCompleted();
        }

        @Override
        public void listPlainClients(ListPlainClientsRequest request, StreamObserver<ListPlainClientsReply> observer) {
            ListPlainClientsReply.Builder clients = ListPlainClientsReply.newBuilder()
                    .setSecured(security.protectsServer())
                    .setIdentifiesLocalUsers(security.localPeers().isPresent());
            security.plainConnections()
                    .byHost()
                    .forEach((host, connections) -> clients.addClients(
                            PlainClient.newBuilder().setHost(host).setConnections(connections)));
            observer.onNext(clients.build());
            observer.onCompleted();
        }

        @Override
        public void listSlowRequests(ListSlowRequestsRequest request, StreamObserver<ListSlowRequestsReply> observer) {
            observer.onNext(ListSlowRequestsReply.newBuilder()
                    .addAllRequests(requests.slow(WireDescription::caller))
                    .build());
            observer.onCompleted();
        }

        private static String caller(Attributes connection) {
            PeerIdentity identity = connection.get(CallerAttributes.IDENTITY);
            String address = ClientAddress.of(connection).orElse("an unknown address");
            return identity == null ? address : identity + " at " + address;
        }
    }
}
