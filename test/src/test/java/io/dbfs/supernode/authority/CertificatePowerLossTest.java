package io.dbfs.supernode.authority;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.common.security.Certificates;
import io.dbfs.common.security.Credentials;
import io.dbfs.common.security.PeerIdentity;
import io.dbfs.common.security.Role;
import io.dbfs.common.security.SecurityDirectory;
import io.dbfs.test.disk.PowerCuts;
import java.io.IOException;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
final class CertificatePowerLossTest {
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

    private final CertificateAuthority authority = CertificateAuthority.create("system", NOW);

    @TempDir
    Path directory;

    @Test
    void aRoleHasAMatchingKeyAndCertificateOrCanJoinAgain() throws IOException {
        KeyPair keys = Certificates.newKeys();
        // The role joins, renews its certificate, and joins again with another key.
        List<Credentials> versions =
                List.of(issue(keys, 1, false), issue(keys, 2, false), issue(Certificates.newKeys(), 3, false));
        try (PowerCuts<Integer> cuts = new PowerCuts<>(directory)) {
            cuts.acknowledge(0);
            for (int stored = 0; stored < versions.size(); stored++) {
                Credentials version = versions.get(stored);
                // A renewal uses the key that it has read from the file.
                PrivateKey key =
                        stored == 1 ? Credentials.load(role(cuts.root())).key() : version.key();
                new Credentials(key, version.chain(), version.authorities(), Set.of(), false).store(role(cuts.root()));
                cuts.acknowledge(stored + 1);
            }
            cuts.verify((image, stored, next) -> {
                boolean isJoining = stored == 0 || stored == 2;
                if (!isJoining || host(image).has(Role.SUPERNODE)) {
                    assertTrue(
                            versions.subList(Math.max(0, stored - 1), next).contains(Credentials.load(role(image))),
                            "the credentials are outdated or mixed");
                }
            });
        }
    }

    @Test
    void plainConnectionsStayForbidden() throws IOException {
        KeyPair keys = Certificates.newKeys();
        try (PowerCuts<Boolean> cuts = new PowerCuts<>(directory)) {
            issue(keys, 1, true).store(role(cuts.root()));
            cuts.acknowledge(true);
            issue(keys, 1, false).storeTrust(role(cuts.root()));
            cuts.acknowledge(false);
            cuts.verify((image, allowed, next) -> assertTrue(
                    !Credentials.load(role(image)).allowsPlain() || allowed, "plain connections are allowed again"));
        }
    }

    @Test
    void aPendingCaIsCompleteAndItsKeyStaysDeleted() throws IOException {
        List<CertificateAuthority> authorities = List.of(authority, CertificateAuthority.create("system", NOW));
        try (PowerCuts<Integer> cuts = new PowerCuts<>(directory)) {
            AuthorityFiles files = new AuthorityFiles(role(cuts.root()));
            for (int step = 0; step < 2; step++) {
                cuts.acknowledge(2 * step);
                files.found(authorities.get(step), List.of());
                cuts.acknowledge(2 * step + 1);
            }
            byte[] groupKey = files.groupKey().orElseThrow().bytes();
            cuts.acknowledge(4);
            files.deleteFounded();
            cuts.acknowledge(5);
            cuts.verify((image, step, next) -> {
                AuthorityFiles found = new AuthorityFiles(role(image));
                // The even steps are changes in progress.
                if (step % 2 == 1) {
                    assertEquals(step < 5, found.isPending(), "pending");
                }
                if (step > 0 || found.isPending()) {
                    assertArrayEquals(groupKey, found.groupKey().orElseThrow().bytes());
                }
                found.founded()
                        .map(AuthorityFiles.Founded::authority)
                        .ifPresent(stored -> assertTrue(
                                authorities.stream()
                                        .anyMatch(ca -> ca.key().equals(stored.key())
                                                && ca.certificate().equals(stored.certificate())),
                                "the key belongs to another CA"));
            });
        }
    }

    @Test
    void aNewSystemHasItsCaAndAllCertificatesOrIsCreatedAgain() throws IOException {
        List<Role> roles = List.of(Role.ADMIN, Role.SUPERNODE);
        try (PowerCuts<Boolean> cuts = new PowerCuts<>(directory)) {
            cuts.acknowledge(false);
            NewSystem.found(List.of(new NewSystem.Host(host(cuts.root()), "host", roles)), NOW);
            cuts.acknowledge(true);
            cuts.verify((image, created, next) -> {
                if (!host(image).has(Role.ADMIN) || NewSystem.wasInterrupted(host(image))) {
                    assertFalse(created, "the CA would be replaced");
                    NewSystem.found(List.of(new NewSystem.Host(host(image), "host", roles)), NOW);
                }
                X509Certificate ca = new AuthorityFiles(role(image))
                        .founded()
                        .orElseThrow()
                        .authority()
                        .certificate();
                for (Role role : roles) {
                    Credentials.load(host(image).of(role)).certificate().verify(ca.getPublicKey());
                }
            });
        }
    }

    private Credentials issue(KeyPair keys, long serial, boolean allowsPlain) {
        X509Certificate own =
                authority.issue(keys.getPublic(), new PeerIdentity("system", Role.SUPERNODE, "host"), serial, NOW);
        return new Credentials(
                keys.getPrivate(),
                List.of(own, authority.certificate()),
                List.of(authority.certificate()),
                Set.of(),
                allowsPlain);
    }

    private static SecurityDirectory host(Path root) {
        return new SecurityDirectory(root.resolve("etc/security"));
    }

    private static Path role(Path root) {
        return host(root).of(Role.SUPERNODE);
    }
}
