package io.dbfs.support.http;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsExchange;
import io.dbfs.common.concurrent.DaemonThreads;
import io.dbfs.common.config.Ports;
import io.dbfs.common.config.Setting;
import io.dbfs.common.config.SettingType;
import io.dbfs.common.metrics.Metrics;
import io.dbfs.common.security.Certificates;
import io.dbfs.common.security.LocalPeers;
import io.dbfs.common.security.TransportSecurity;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;

/**
 * Serves the metrics of this process to Prometheus, at {@code http://ADDRESS/metrics}, with the TLS of the process if
 * it has certificates. Scraping then needs a certificate of the same system that is not limited to an export.
 */
public final class MetricsEndpoint implements Closeable {
    /** The setting, which all roles share. */
    public static final Setting<Optional<String>> SETTING = Setting.of(
            "metrics",
            SettingType.optional(SettingType.listenAddress(Ports.METRICS)),
            "",
            "The address of the Prometheus metrics endpoint, such as `0.0.0.0:9400`. It needs its own"
                    + " port. If empty, the endpoint is disabled.");

    private static final String PATH = "/metrics";
    private static final int OK = 200;
    private static final int FORBIDDEN = 403;
    private static final int NOT_FOUND = 404;
    private static final int METHOD_NOT_ALLOWED = 405;
    private static final int THREADS = 2;
    private static final int WAITING_MAX = 16;
    private static final long NO_BODY = -1;

    private final HttpServer server;
    private final ThreadPoolExecutor threads;
    private final Exposition exposition;

    /** If present, only root and the system's owner are served. */
    private final Optional<LocalPeers> localPeers;

    private MetricsEndpoint(HttpServer server, Optional<LocalPeers> localPeers, Metrics metrics) {
        this.localPeers = localPeers;
        this.server = server;
        this.exposition = new Exposition(metrics);
        // A connection beyond the bound is closed, and the accepting thread continues.
        this.threads = new ThreadPoolExecutor(
                THREADS,
                THREADS,
                0,
                TimeUnit.SECONDS,
                new ArrayBlockingQueue<>(WAITING_MAX),
                DaemonThreads.factory("metrics"));
    }

    /** As {@link #start(String, TransportSecurity, Metrics)}; serves nothing if {@link #SETTING} is empty. */
    public static Closeable start(Optional<String> setting, TransportSecurity security, Metrics metrics)
            throws IOException {
        return setting.isPresent() ? start(setting.get(), security, metrics) : () -> {};
    }

    /**
     * Listens at an address.
     *
     * @param address "host:port"; port 0 takes a free one
     * @throws IOException with one line for the user if it cannot
     */
    public static MetricsEndpoint start(String address, TransportSecurity security, Metrics metrics)
            throws IOException {
        Optional<SSLContext> tls = security.localPeers().isPresent() ? Optional.empty() : security.httpServer();
        HttpServer server = HttpListener.open(SETTING.key(), address, tls, HttpListener.Clients.CERTIFIED);
        // An owner who chooses another address than loopback publishes the metrics to the network.
        boolean isLoopback = server.getAddress().getAddress().isLoopbackAddress();
        MetricsEndpoint endpoint =
                new MetricsEndpoint(server, isLoopback ? security.localPeers() : Optional.empty(), metrics);
        server.setExecutor(endpoint.threads);
        server.createContext("/", endpoint::serve);
        server.start();
        return endpoint;
    }

    /** The port it listens on. */
    public int port() {
        return server.getAddress().getPort();
    }

    private void serve(HttpExchange exchange) throws IOException {
        try (exchange) {
            int refusal = refusal(exchange);
            if (refusal != OK) {
                exchange.sendResponseHeaders(refusal, NO_BODY);
                return;
            }
            String accept = exchange.getRequestHeaders().getFirst("Accept");
            ByteArrayOutputStream text = new ByteArrayOutputStream();
            exposition.write(accept, text);
            exchange.getResponseHeaders().set("Content-Type", exposition.contentType(accept));
            exchange.sendResponseHeaders(OK, text.size());
            text.writeTo(exchange.getResponseBody());
        }
    }

    private int refusal(HttpExchange exchange) throws IOException {
        if (localPeers.isPresent()
                && !localPeers.get().isPrivilegedClient(exchange.getRemoteAddress(), exchange.getLocalAddress())) {
            return FORBIDDEN;
        }
        if (exchange instanceof HttpsExchange encrypted
                && !TransportSecurity.peer(encrypted.getSSLSession())
                        .flatMap(Certificates::identity)
                        .filter(caller -> !caller.isLimited())
                        .isPresent()) {
            return FORBIDDEN;
        }
        if (!exchange.getRequestURI().getPath().equals(PATH)) {
            return NOT_FOUND;
        }
        return exchange.getRequestMethod().equals("GET") ? OK : METHOD_NOT_ALLOWED;
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdown();
    }
}
