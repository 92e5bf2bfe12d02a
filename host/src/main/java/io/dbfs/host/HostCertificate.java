package io.dbfs.host;

import io.dbfs.admin.AdminClient;
import io.dbfs.admin.connection.FailureCauses;
import io.dbfs.admin.connection.SystemAccess;
import io.dbfs.client.connection.CertificateDiagnosis;
import io.dbfs.client.connection.CertificateRefusedException;
import io.dbfs.client.connection.CertificateRenewal;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.FsException;
import io.dbfs.common.security.Credentials;
import io.dbfs.common.security.Role;
import io.dbfs.common.security.SecurityDirectory;
import io.dbfs.common.security.SystemIdentity;
import io.dbfs.common.security.TransportSecurity;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The certificate of this host that a command uses: the one with the most rights that the user can read and the system accepts. */
public final class HostCertificate implements FailureCauses {
    private static final Logger LOG = LoggerFactory.getLogger(HostCertificate.class);
    private static final List<Role> ROLES = List.of(Role.ADMIN, Role.SUPERNODE, Role.MOUNT, Role.CLIENT);
    private static final Duration RENEWAL_TIMEOUT = Duration.ofSeconds(10);

    /** A certificate that is still valid must not delay a command for long. */
    private static final Duration EARLY_RENEWAL_TIMEOUT = Duration.ofSeconds(3);

    private final SecurityDirectory host;
    private final List<String> supernodes;
    private final Optional<Role> role;

    /** Why a certificate with more rights is not used. */
    private final Optional<String> skipped;

    private HostCertificate(
            SecurityDirectory host, List<String> supernodes, Optional<Role> role, Optional<String> skipped) {
        this.host = host;
        this.supernodes = List.copyOf(supernodes);
        this.role = role;
        this.skipped = skipped;
    }

    /**
     * Selects the certificate, and renews it if that is due.
     *
     * @param supernodes "host:port" of the processes that can renew it; may be empty
     * @throws CommandFailure if the system refuses every certificate that the user can read
     */
    public static HostCertificate select(List<String> supernodes) {
        return select(SecurityDirectory.ofHost(), supernodes);
    }

    /** As {@link #select(List)}, in another directory than the host's. */
    public static HostCertificate select(SecurityDirectory host, List<String> supernodes) {
        Optional<String> skipped = Optional.empty();
        for (Role role : ROLES.stream().filter(host::has).toList()) {
            try {
                if (role == Role.ADMIN && isAdministratorReplaceable(host)) {
                    continue;
                }
                renewIfDue(host, role, supernodes);
                return new HostCertificate(host, supernodes, Optional.of(role), skipped);
            } catch (CertificateRefusedException refused) {
                skipped = skipped.or(() -> Optional.ofNullable(refused.getMessage()));
            } catch (IOException e) {
                throw CommandFailure.failed(CommandError.about(e).line());
            }
        }
        if (skipped.isPresent()) {
            throw CommandFailure.failed(skipped.get());
        }
        return new HostCertificate(host, supernodes, Optional.empty(), skipped);
    }

    /** As {@link #select(List)}, but falls back to the certificate of a storage node, which can test connections. */
    public static HostCertificate forDiagnosis(List<String> supernodes) {
        HostCertificate usual = select(supernodes);
        return usual.role.isEmpty() && usual.host.has(Role.NODE)
                ? new HostCertificate(usual.host, supernodes, Optional.of(Role.NODE), Optional.empty())
                : usual;
    }

    /** Whether this is a supernode host whose administrator certificate has been revoked. */
    private static boolean isAdministratorReplaceable(SecurityDirectory host) throws IOException {
        return host.has(Role.SUPERNODE)
                && Credentials.load(host.of(Role.SUPERNODE))
                        .isRevoked(Credentials.load(host.of(Role.ADMIN)).certificate());
    }

    private static void renewIfDue(SecurityDirectory host, Role role, List<String> supernodes) throws IOException {
        if (supernodes.isEmpty()) {
            return;
        }
        CertificateRenewal renewal =
                new CertificateRenewal(host, role, () -> supernodes, new SystemIdentity(), RENEWAL_TIMEOUT);
        Credentials current = renewal.load();
        if (!renewal.isValid(current)) {
            try {
                renewal.recertify();
            } catch (FsException unreachable) {
                LOG.debug("the certificate of {} was not renewed", current.identity(), unreachable);
            }
        } else if (role != Role.SUPERNODE && renewal.isDue(current)) {
            try {
                new CertificateRenewal(host, role, () -> supernodes, new SystemIdentity(), EARLY_RENEWAL_TIMEOUT)
                        .renew();
            } catch (FsException | IOException e) {
                // The command works without the renewal, and the health checks warn before the certificate expires.
                LOG.debug("the certificate of {} was not renewed", current.identity(), e);
            }
        }
    }

    /**
     * TLS with the certificate, or no encryption if the user has none.
     *
     * @throws CommandFailure if the certificate cannot be read
     */
    public TransportSecurity security() {
        try {
            return role.isPresent() ? host.open(role.get()) : TransportSecurity.off();
        } catch (IOException e) {
            throw CommandFailure.failed(String.valueOf(e.getMessage()));
        }
    }

    @Override
    public Optional<String> explainUnreachable() {
        if (role.isEmpty()) {
            return hiddenCertificates()
                    .or(() -> host.has(Role.NODE)
                            ? Optional.of(
                                    "permission denied: this host has only the certificates of a storage node; run the command on a supernode host")
                            : Optional.empty());
        }
        return supernodes.isEmpty() ? Optional.empty() : CertificateDiagnosis.explain(host, role.get(), supernodes);
    }

    /**
     * Returns a client that uses this certificate.
     *
     * @param selectedCluster the only cluster that statuses list, or null for all
     */
    public AdminClient connect(Duration timeout, @Nullable String selectedCluster) {
        return new AdminClient(new SystemAccess(supernodes, timeout, security(), this, selectedCluster));
    }

    @Override
    public Optional<String> explainDenial() {
        Optional<String> known = skipped.or(this::explainUnreachable);
        if (known.isPresent() || role.filter(own -> !own.administers()).isEmpty()) {
            return known;
        }
        return hiddenCertificates()
                .or(() -> Optional.of("permission denied: this host is not an administrator, it has only a "
                        + role.get().text() + " certificate; run the command as root on a supernode host, or join this"
                        + " host with a token from dbfs token create --role admin"));
    }

    private Optional<String> hiddenCertificates() {
        return ROLES.stream()
                .takeWhile(better -> !role.equals(Optional.of(better)))
                .filter(host::hides)
                .findFirst()
                .map(better -> "permission denied: this user cannot read the certificate in " + host.of(better)
                        + "; run the command with sudo");
    }

    /** Returns the directory with the certificate and its key, or nothing if the user has none. */
    public Optional<Path> directory() {
        return role.map(host::of);
    }
}
