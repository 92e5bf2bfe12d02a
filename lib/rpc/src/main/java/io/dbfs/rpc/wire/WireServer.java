package io.dbfs.rpc.wire;

import io.dbfs.common.metrics.CallTimes;
import io.dbfs.common.security.TransportSecurity;
import io.dbfs.rpc.request.RequestsInFlight;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.net.UnknownHostException;
import java.nio.channels.ServerSocketChannel;
import java.util.Collection;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;

/**
 * Accepts connections and assigns each a thread while it is active. Services can be added and removed at any time: a connection
 * of a kind that is not served is closed, and its peer retries. Thread-safe.
 *
 * <p>{@link PortLimits} bound the resources that faulty or slow peers can use.
 */
public final class WireServer implements AutoCloseable {
    private static final int BACKLOG = 1024;

    private final ServerSocketChannel listening;
    private final int port;
    private final TransportSecurity security;
    private final ConcurrentMap<WireKind, WireService> services = new ConcurrentHashMap<>();
    private final PortSelector connections;
    private final CallTimes calls = new CallTimes(System::nanoTime);
    private final RequestsInFlight requests = new RequestsInFlight(System::nanoTime);

    private WireServer(ServerSocketChannel listening, PortLimits limits, TransportSecurity security)
            throws IOException {
        this.listening = listening;
        this.security = security;
        port = listening.socket().getLocalPort();
        connections = new PortSelector(listening, port, limits, security, services::get);
    }

    /**
     * Listens on an address; port 0 picks a free one.
     *
     * @param services the initial services
     * @throws BindException when the address cannot be bound; its message is the address
     */
    public static WireServer start(InetSocketAddress bind, Collection<? extends WireService> services)
            throws IOException {
        return start(bind, services, TransportSecurity.off());
    }

    /** As {@link #start(InetSocketAddress, Collection)}, with TLS. */
    public static WireServer start(
            InetSocketAddress bind, Collection<? extends WireService> services, TransportSecurity security)
            throws IOException {
        return start(bind, services, PortLimits.defaults(), security);
    }

    /** As {@link #start(InetSocketAddress, Collection, TransportSecurity)}, with other limits. */
    static WireServer start(
            InetSocketAddress bind,
            Collection<? extends WireService> services,
            PortLimits limits,
            TransportSecurity security)
            throws IOException {
        if (bind.isUnresolved()) {
            throw new UnknownHostException(bind.getHostString());
        }
        ServerSocketChannel listening = ServerSocketChannel.open();
        try {
            listening.setOption(StandardSocketOptions.SO_REUSEADDR, true);
            listening.bind(bind, BACKLOG);
        } catch (IOException e) {
            listening.close();
            BindException failure = new BindException(bind.getHostString() + ":" + bind.getPort());
            failure.initCause(e);
            throw failure;
        }
        WireServer server = new WireServer(listening, limits, security.identified());
        services.forEach(server::add);
        server.connections.start();
        return server;
    }

    /** The port that is served. */
    public int port() {
        return port;
    }

    /** How its connections are protected. */
    public TransportSecurity security() {
        return security;
    }

    /** Measures the calls that the process serves, at this port and by gRPC. */
    public CallTimes calls() {
        return calls;
    }

    /** Returns the running requests, received at this port and by gRPC. */
    public RequestsInFlight requests() {
        return requests;
    }

    /** Memory used by peers: a gauge. */
    public long peerBytes() {
        return connections.memory().bytes();
    }

    /**
     * Starts serving connections of the service's kind.
     *
     * @throws IllegalStateException if the kind is already served
     */
    public void add(WireService service) {
        if (services.putIfAbsent(service.kind(), service) != null) {
            throw new IllegalStateException("kind: " + service.kind() + " (expected: one that is not served yet)");
        }
    }

    /** Stops serving connections of this service's kind, and closes existing ones. */
    public void remove(WireService service) {
        services.remove(service.kind(), service);
        connections.closeServedBy(service);
    }

    /** Stops listening, so that the address can be bound again, and closes all connections. */
    @Override
    public void close() {
        connections.close();
        assert !listening.isOpen();
    }
}
