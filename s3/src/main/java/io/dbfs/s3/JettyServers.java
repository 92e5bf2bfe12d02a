package io.dbfs.s3;

import io.dbfs.rpc.HostPort;
import java.time.Duration;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import org.eclipse.jetty.http.UriCompliance;
import org.eclipse.jetty.io.ArrayByteBufferPool;
import org.eclipse.jetty.server.ConnectionFactory;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.NetworkConnectionLimit;
import org.eclipse.jetty.server.SecureRequestCustomizer;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.server.SslConnectionFactory;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import org.eclipse.jetty.util.thread.QueuedThreadPool;
import org.eclipse.jetty.util.thread.ScheduledExecutorScheduler;

/** Configures the HTTP server of an endpoint. */
final class JettyServers {
    /** Threads beyond those of the admitted requests: for the selector, for handshakes, and for refusals. */
    private static final int SPARE_THREADS = 16;

    private static final int CONNECTIONS_MAX = 2048;
    private static final int HEADER_BYTES_MAX = 16 << 10;
    private static final int INPUT_BUFFER_BYTES = 64 << 10;
    /** Idle buffers that are kept, on the heap and outside of it. */
    private static final long POOLED_BYTES_MAX = 16 << 20;

    private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(60);

    private JettyServers() {}

    /** Returns the only connector of a new server, which is not started. */
    static ServerConnector create(HostPort address, Optional<SSLContext> tls) {
        QueuedThreadPool threads = new QueuedThreadPool(S3Handler.REQUESTS_MAX + SPARE_THREADS, 2);
        threads.setName("s3");
        threads.setDaemon(true);
        ArrayByteBufferPool buffers = new ArrayByteBufferPool.Quadratic(
                0, ObjectReads.BUFFER_BYTES, Integer.MAX_VALUE, POOLED_BYTES_MAX, POOLED_BYTES_MAX);
        Server server = new Server(threads, new ScheduledExecutorScheduler("s3-timer", true), buffers);

        HttpConnectionFactory http = new HttpConnectionFactory(configuration());
        ConnectionFactory[] protocols =
                tls.isPresent() ? new ConnectionFactory[] {tls(tls.get(), http), http} : new ConnectionFactory[] {http};
        ServerConnector connector = new ServerConnector(server, 0, 1, protocols);
        connector.setHost(address.host());
        connector.setPort(address.port());
        connector.setAcceptQueueSize(CONNECTIONS_MAX);
        connector.setIdleTimeout(IDLE_TIMEOUT.toMillis());
        server.addConnector(connector);
        server.addBean(new NetworkConnectionLimit(CONNECTIONS_MAX, server));
        return connector;
    }

    private static HttpConfiguration configuration() {
        HttpConfiguration http = new HttpConfiguration();
        http.setSendServerVersion(false);
        http.setRequestHeaderSize(HEADER_BYTES_MAX);
        http.setMaxResponseHeaderSize(4 * HEADER_BYTES_MAX);
        http.setInputBufferSize(INPUT_BUFFER_BYTES);
        // Signatures cover the exact bytes, which the cache of common headers would change to its own spelling.
        http.setHeaderCacheCaseSensitive(true);
        // Paths are keys, which may contain anything. The endpoint decodes and validates them itself.
        http.setUriCompliance(UriCompliance.UNSAFE);
        // Without a name check: clients that use an IP address send no name, and the signature covers the host.
        http.addCustomizer(new SecureRequestCustomizer(false));
        return http;
    }

    private static SslConnectionFactory tls(SSLContext context, HttpConnectionFactory next) {
        SslContextFactory.Server factory = new SslContextFactory.Server();
        factory.setSslContext(context);
        factory.setIncludeProtocols("TLSv1.3", "TLSv1.2");
        factory.setRenegotiationAllowed(false);
        return new SslConnectionFactory(factory, next.getProtocol());
    }
}
