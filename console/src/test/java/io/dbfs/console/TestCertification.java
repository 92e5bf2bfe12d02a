package io.dbfs.console;

import io.dbfs.common.security.Certificates;
import io.dbfs.common.security.Credentials;
import io.dbfs.common.security.PeerIdentity;
import io.dbfs.common.security.Role;
import io.dbfs.supernode.authority.AuthorityFiles;
import io.dbfs.supernode.authority.CertificateAuthority;
import java.io.IOException;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Set;

/** The authority of a new system, which certifies anybody. */
public final class TestCertification {
    private static final String SYSTEM = "s-1";

    private final CertificateAuthority authority = CertificateAuthority.create(SYSTEM, Instant.now());
    private int serials;

    /** @param directory gets the files from which the supernode takes the authority */
    public TestCertification(Path directory) throws IOException {
        new AuthorityFiles(directory).found(authority, List.of());
    }

    public Credentials certify(Role role, String name) {
        KeyPair keys = Certificates.newKeys();
        X509Certificate certificate =
                authority.issue(keys.getPublic(), new PeerIdentity(SYSTEM, role, name), ++serials, Instant.now());
        return new Credentials(
                keys.getPrivate(),
                List.of(certificate, authority.certificate()),
                List.of(authority.certificate()),
                Set.of(),
                false);
    }
}
