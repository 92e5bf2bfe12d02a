package io.dbfs.server;

import io.dbfs.client.connection.CertificateRenewer;
import io.dbfs.common.config.Schema;
import io.dbfs.common.security.Role;
import io.dbfs.common.security.SecurityDirectory;
import io.dbfs.common.security.SystemIdentity;
import io.dbfs.common.security.TransportSecurity;
import io.dbfs.s3.S3Config;
import io.dbfs.services.GatewayServices;
import io.dbfs.support.audit.AuditLog;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** The certificates of a server, which its configuration may name. */
final class ServerSecurity implements AutoCloseable {
    private final Optional<SecurityDirectory> directory;
    private final SystemIdentity system = new SystemIdentity();
    private final List<CertificateRenewer> renewers = new ArrayList<>();

    /** @param schema of the server's role */
    ServerSecurity(Schema schema, Path file) {
        directory = schema.read(file).get(SecurityDirectory.SETTING).map(SecurityDirectory::new);
    }

    /** Protects connections with the certificate of a role; none without certificates. */
    TransportSecurity open(Role role) throws IOException {
        return SecurityDirectory.open(directory.map(SecurityDirectory::path), role)
                .withSystem(system);
    }

    /** As {@link #open}, for the gateway inside a node. */
    TransportSecurity openEmbeddedGateway() throws IOException {
        return open(Role.GATEWAY).withSystem(system.forEmbeddedClient());
    }

    /** Binds the S3 endpoint of a gateway, if it has one, which requires certificates. */
    Optional<RunningS3> bindS3(Optional<S3Config> config, GatewayServices gateway, AuditLog audit) throws IOException {
        return config.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        RunningS3.bind(config.get(), gateway, directory.orElseThrow(), openEmbeddedGateway(), audit));
    }

    /** Returns the directory of a role's certificate; empty without certificates. */
    Optional<Path> of(Role role) {
        return directory.map(present -> present.of(role));
    }

    /**
     * Keeps the certificates of these roles valid until {@link #close}.
     *
     * @param supernodes returns host:port of each known supernode process
     */
    void startRenewal(Supplier<List<String>> supernodes, Role... roles) throws IOException {
        if (directory.isPresent()) {
            for (Role role : roles) {
                renewers.add(CertificateRenewer.start(directory.get(), role, supernodes, system));
            }
        }
    }

    @Override
    public void close() {
        renewers.forEach(CertificateRenewer::close);
    }
}
