package io.dbfs.server;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.dbfs.common.TimeSource;
import io.dbfs.common.buffer.HeapBudget;
import io.dbfs.common.metrics.Metrics;
import io.dbfs.common.security.Credentials;
import io.dbfs.common.security.SecurityDirectory;
import io.dbfs.common.security.TransportSecurity;
import io.dbfs.rpc.Channels;
import io.dbfs.rpc.leader.RetryPolicy;
import io.dbfs.rpc.leader.SystemGroups;
import io.dbfs.s3.EndpointCertificate;
import io.dbfs.s3.S3Config;
import io.dbfs.s3.S3Endpoint;
import io.dbfs.services.GatewayServices;
import io.dbfs.support.audit.AuditLog;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Supplier;

/** The S3 endpoint of a process, with the connections through which it gets its certificate. Thread-safe. */
final class RunningS3 implements AutoCloseable {
    /** The folder of the security directory for a certificate of the administrator's choice. */
    private static final String OWN_CERTIFICATE = "s3";

    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final S3Endpoint endpoint;
    private final Channels channels;

    private RunningS3(S3Endpoint endpoint, Channels channels) {
        this.endpoint = endpoint;
        this.channels = channels;
    }

    /**
     * Binds the address, which comes first so that a mistake in it stops a server before that has done anything.
     *
     * @param security the credentials of the gateway
     * @throws IOException with one line for the user if the address cannot be bound or a certificate cannot be read
     */
    static RunningS3 bind(
            S3Config config,
            GatewayServices gateway,
            SecurityDirectory directory,
            TransportSecurity security,
            AuditLog audit)
            throws IOException {
        Channels channels = new Channels(security.alwaysEncrypted());
        try {
            Supplier<Credentials> certificate = directory
                    .foreign(OWN_CERTIFICATE)
                    .orElseGet(() -> new EndpointCertificate(
                            new SystemGroups(gateway::supernodes, channels::control, RetryPolicy.of(TIMEOUT))
                                    .supernode(),
                            config.names(),
                            InstantSource.system()));
            return new RunningS3(
                    S3Endpoint.bind(config, gateway, certificate, audit, HeapBudget.ofProcess(), TimeSource.SYSTEM),
                    channels);
        } catch (IOException | RuntimeException e) {
            channels.close();
            throw e;
        }
    }

    /** Returns the audit log of a host's gateway; without certificates, nothing is written. */
    static AuditLog auditLog(Optional<Path> gatewayDirectory) {
        return new AuditLog(
                gatewayDirectory.map(directory -> directory.resolve(AuditLog.FILE)),
                AuditLog.DEFAULT_BYTES_MAX,
                InstantSource.system());
    }

    /** Registers the metrics, starts serving, and returns the URL. */
    @CanIgnoreReturnValue
    String start(Metrics metrics) throws IOException {
        endpoint.describe(metrics);
        endpoint.start();
        return endpoint.url();
    }

    @Override
    public void close() {
        endpoint.close();
        channels.close();
    }
}
