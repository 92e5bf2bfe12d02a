package io.dbfs.services;

import io.dbfs.common.metrics.Metrics;
import io.dbfs.rpc.RefusedCalls;
import io.dbfs.rpc.RpcServer;
import java.io.IOException;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A process that only serves files. Thread-safe. */
public final class Gateway implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Gateway.class);

    private final GatewayServices services;
    private final RpcServer server;

    private Gateway(GatewayServices services, RpcServer server) {
        this.services = services;
        this.server = server;
    }

    /** {@link #start(GatewayConfig, RefusedCalls)} that only logs refused calls. */
    public static Gateway start(GatewayConfig config) throws IOException {
        return start(config, RefusedCalls.IGNORED);
    }

    /**
     * Connects to a system and begins to serve.
     *
     * @param refused receives the calls that callers may not make
     * @throws io.dbfs.common.FsException ETIMEDOUT if no supernode answers
     * @throws IOException if the address cannot be bound
     */
    public static Gateway start(GatewayConfig config, RefusedCalls refused) throws IOException {
        return start(config, new GatewayServices(config), refused);
    }

    /** As above, with services that the caller has created and that are closed with the gateway. */
    public static Gateway start(GatewayConfig config, GatewayServices services, RefusedCalls refused)
            throws IOException {
        try {
            services.backend();
            RpcServer server = RpcServer.start(
                    config.bindAddress(), services.definitions(), List.of(), config.security(), refused, Runnable::run);
            LOG.info("gateway listening at {}", config.bindAddress());
            return new Gateway(services, server);
        } catch (IOException | RuntimeException e) {
            services.close();
            throw e;
        }
    }

    /** Registers the metrics of this process. */
    public void describe(Metrics metrics) {
        server.describe(metrics);
        services.describe(metrics);
    }

    /** The queue of uploads and downloads. */
    GatewayServices services() {
        return services;
    }

    Admission admission() {
        return services.admission();
    }

    /** Memory that clients' calls use. */
    long callBytes() {
        return server.peerBytes();
    }

    /** The port that is served. */
    public int port() {
        return server.port();
    }

    /** Ends running calls, writes back and disconnects. */
    @Override
    public void close() {
        services.endStreams();
        server.close();
        services.close();
    }
}
