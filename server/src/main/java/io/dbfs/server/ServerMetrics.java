package io.dbfs.server;

import io.dbfs.common.config.Schema;
import io.dbfs.common.metrics.Metrics;
import io.dbfs.common.security.Role;
import io.dbfs.daemon.process.ProcessMetrics;
import io.dbfs.support.http.MetricsEndpoint;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;

/** The metrics of a server, and the endpoint that its configuration may name. */
final class ServerMetrics implements Closeable {
    private static final String ROLE = "role";

    private final Metrics metrics = new Metrics();
    private final Closeable endpoint;

    /**
     * Starts to serve them.
     *
     * @param schema of the server's role
     */
    ServerMetrics(Schema schema, Path file, ServerSecurity security, Role role) throws IOException {
        ProcessMetrics.describe(metrics);
        endpoint = MetricsEndpoint.start(schema.read(file).get(MetricsEndpoint.SETTING), security.open(role), metrics);
    }

    /** What a part of the process registers, which has this role. */
    Metrics of(Role role) {
        return metrics.with(ROLE, role.text());
    }

    @Override
    public void close() throws IOException {
        endpoint.close();
    }
}
