package io.dbfs.client;

import io.dbfs.common.security.Certificates;
import io.dbfs.common.security.Credentials;
import io.dbfs.common.security.PeerIdentity;
import io.dbfs.common.security.Role;
import io.dbfs.common.security.TransportSecurity;
import io.dbfs.supernode.authority.AuthorityFiles;
import io.dbfs.supernode.authority.CertificateAuthority;
import java.io.IOException;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;

/** The authority of a system in memory, which certifies anybody. */
final class TestCertificates {
    private static final String SYSTEM = "s-1";

    private final CertificateAuthority authority = CertificateAuthority.create(SYSTEM, Instant.now());
    private final AtomicLong serials = new AtomicLong();

    /** @param directory gets the files from which the supernode takes the authority */
    TestCertificates(Path directory) throws IOException {
        new AuthorityFiles(directory).found(authority, List.of());
    }

    /** An identity that may use the whole tree. */
    static PeerIdentity identity(Role role, String name) {
        return new PeerIdentity(SYSTEM, role, name);
    }

    /** A mount that is limited to an export. */
    static PeerIdentity limited(String name, String export) {
        return new PeerIdentity(SYSTEM, Role.MOUNT, name, export);
    }

    /** Connections of the holder of this identity. */
    TransportSecurity of(PeerIdentity identity) throws IOException {
        KeyPair keys = Certificates.newKeys();
        X509Certificate certificate =
                authority.issue(keys.getPublic(), identity, serials.incrementAndGet(), Instant.now());
        Credentials credentials = new Credentials(
                keys.getPrivate(),
                List.of(certificate, authority.certificate()),
                List.of(authority.certificate()),
                Set.of(),
                false);
        return TransportSecurity.on(() -> credentials);
    }
}
