package io.dbfs.s3;

import com.google.common.base.Throwables;
import io.dbfs.common.FsException;
import io.dbfs.common.TimeSource;
import io.dbfs.common.buffer.HeapBudget;
import io.dbfs.common.concurrent.DaemonThreads;
import io.dbfs.common.metrics.Metrics;
import io.dbfs.common.security.Credentials;
import io.dbfs.common.security.TransportSecurity;
import io.dbfs.services.GatewayFiles;
import io.dbfs.services.GatewayServices;
import io.dbfs.support.audit.AuditLog;
import java.io.IOException;
import java.net.BindException;
import java.nio.channels.UnresolvedAddressException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** An S3 endpoint on the files of a gateway. It keeps no state of its own, so any number can serve the same buckets. Thread-safe. */
public final class S3Endpoint implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(S3Endpoint.class);
    /** Shorter than the interval of the rules, so that another endpoint soon replaces one that has stopped. */
    private static final Duration EXPIRY_PERIOD = ObjectExpiry.INTERVAL.dividedBy(4);

    private static final Duration CONNECT_RETRY = Duration.ofSeconds(5);

    private final S3Config config;
    private final GatewayServices gateway;
    private final ServerConnector connector;
    private final S3Handler handler;
    private final ObjectExpiry expiry;
    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(DaemonThreads.factory("s3-expiry"));

    private S3Endpoint(
            S3Config config,
            GatewayServices gateway,
            ServerConnector connector,
            S3Handler handler,
            ObjectExpiry expiry) {
        this.config = config;
        this.gateway = gateway;
        this.connector = connector;
        this.handler = handler;
        this.expiry = expiry;
    }

    /**
     * Binds the address, and names the endpoint in the gateway's session. Requests wait until {@link #start}.
     *
     * @param gateway must not be connected yet
     * @param certificate is asked at each handshake, if the endpoint uses TLS
     * @throws IOException with one line for the user if the address cannot be bound
     */
    public static S3Endpoint bind(
            S3Config config,
            GatewayServices gateway,
            Supplier<Credentials> certificate,
            AuditLog log,
            HeapBudget budget,
            TimeSource time)
            throws IOException {
        ServerConnector connector = JettyServers.create(
                config.address(),
                config.usesTls() ? Optional.of(TransportSecurity.httpServer(certificate)) : Optional.empty());
        try {
            connector.open();
        } catch (IOException | UnresolvedAddressException e) {
            throw new BindException("s3: " + config.address() + ": "
                    + Objects.requireNonNullElse(Throwables.getRootCause(e).getMessage(), "unknown host"));
        }
        S3Audit audit = new S3Audit(log);
        S3Endpoint endpoint = new S3Endpoint(
                config,
                gateway,
                connector,
                new S3Handler(config, gateway::files, audit, budget, time),
                new ObjectExpiry(gateway::files, config.root(), audit, time.wallClock()));
        gateway.announceS3(endpoint.url());
        return endpoint;
    }

    /** Starts serving. */
    public void start() throws IOException {
        Server server = connector.getServer();
        server.setHandler(handler);
        server.setErrorHandler(handler::handleRefused);
        try {
            server.start();
        } catch (Exception e) {
            throw new IOException("s3: " + config.address() + ": " + e.getMessage(), e);
        }
        timer.execute(this::connect);
        LOG.info("serving S3 at {}", url());
    }

    /** Connects without waiting for a request, so that administrators see the endpoint and objects expire. */
    private void connect() {
        try {
            GatewayFiles unusedFiles = gateway.files();
            Future<?> _ = timer.scheduleWithFixedDelay(
                    expiry::run, EXPIRY_PERIOD.toSeconds(), EXPIRY_PERIOD.toSeconds(), TimeUnit.SECONDS);
        } catch (FsException e) {
            LOG.debug("the S3 endpoint cannot connect yet: {}", e.explanation());
            Future<?> _ = timer.schedule(this::connect, CONNECT_RETRY.toSeconds(), TimeUnit.SECONDS);
        }
    }

    public String url() {
        return config.url(connector.getLocalPort());
    }

    public void describe(Metrics metrics) {
        handler.describe(metrics);
        expiry.describe(metrics);
    }

    /** Aborts running requests, which their clients retry. It must be called before the gateway is closed. */
    @Override
    public void close() {
        timer.shutdownNow();
        try {
            connector.getServer().stop();
        } catch (Exception e) {
            LOG.warn("the S3 endpoint did not stop cleanly", e);
        }
        connector.close();
        if (!DaemonThreads.finish(timer)) {
            LOG.warn("S3 lifecycle rules were still being applied when the endpoint stopped");
        }
    }
}
