package io.dbfs.client.connection;

import io.dbfs.client.codec.SecurityCalls;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.security.Certificates;
import io.dbfs.common.security.Credentials;
import io.dbfs.common.security.Role;
import io.dbfs.common.security.SecurityDirectory;
import io.dbfs.common.security.SystemIdentity;
import io.dbfs.common.security.TransportSecurity;
import io.dbfs.rpc.Channels;
import io.dbfs.rpc.leader.GroupCalls;
import io.dbfs.rpc.leader.RetryPolicy;
import io.dbfs.rpc.leader.SystemGroups;
import java.io.IOException;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Renews the certificate of one role of this host in place. The key never changes, so the files match at every moment, and
 * several processes can renew at the same time.
 *
 * <p>Methods that call the supernode throw {@link FsException} if it does not respond, and {@link CertificateRefusedException}
 * if the host must join again. Thread-safe.
 */
public final class CertificateRenewal {
    private static final Logger LOG = LoggerFactory.getLogger(CertificateRenewal.class);

    private final Path directory;
    private final Supplier<List<String>> supernodes;
    private final SystemIdentity system;
    private final Duration timeout;
    private final InstantSource clock = InstantSource.system();

    /**
     * Creates the renewal for one role.
     *
     * @param supernodes returns host:port of each known supernode process
     * @param system the system of this process; a supernode of another system must not change the trusted CAs
     * @param timeout the timeout of each call
     */
    public CertificateRenewal(
            SecurityDirectory host,
            Role role,
            Supplier<List<String>> supernodes,
            SystemIdentity system,
            Duration timeout) {
        this.directory = host.of(role);
        this.supernodes = supernodes;
        this.system = system;
        this.timeout = timeout;
    }

    /** Whether the certificate is valid by this host's clock. */
    public boolean isValid(Credentials credentials) {
        return Certificates.isValidAt(credentials.certificate(), clock.instant());
    }

    /**
     * Returns whether the certificate has passed two thirds of its lifetime, is provisional or invalid, or is not from
     * the current CA.
     */
    public boolean isDue(Credentials credentials) {
        X509Certificate own = credentials.certificate();
        Instant begin = own.getNotBefore().toInstant();
        Instant end = own.getNotAfter().toInstant();
        Instant due = begin.plus(Duration.between(begin, end).multipliedBy(2).dividedBy(3));
        X509Certificate issuer = credentials.authorities().get(0);
        return !clock.instant().isBefore(due)
                || !isValid(credentials)
                || Certificates.isProvisional(own)
                || !own.getIssuerX500Principal().equals(issuer.getSubjectX500Principal());
    }

    /** Reads the stored credentials. */
    public Credentials load() throws IOException {
        return Credentials.load(directory);
    }

    /** Replaces the certificate if it is not valid by this host's clock. Makes no call otherwise. */
    public void ensureValid() throws IOException {
        if (!isValid(load())) {
            recertify();
        }
    }

    /**
     * Fetches and stores the trusted CAs and revocations. Returns the current addresses of the supernode, if it has
     * sent them.
     */
    public List<String> updateTrust() throws IOException {
        ensureValid();
        try (Channels channels = channels(load())) {
            return updateTrust(calls(channels));
        }
    }

    /** As {@link #updateTrust()}, on an existing connection. */
    List<String> updateTrust(GroupCalls supernode) throws IOException {
        Credentials current = load();
        SecurityCalls.Trusting trusting;
        try {
            trusting = supernode.call(SecurityCalls.trust(current));
        } catch (FsException failure) {
            // A rejected handshake looks like an unreachable server, so ask without the certificate.
            if (recertify().certificate().equals(current.certificate())) {
                throw failure;
            }
            return List.of();
        }
        if (!trusting.credentials().equals(current)) {
            trusting.credentials().storeTrust(directory);
        }
        return trusting.supernodes();
    }

    /** Gets and stores a new certificate, whether that is due or not. */
    public Credentials renew() throws IOException {
        Credentials current = load();
        if (!isValid(current) || Certificates.isProvisional(current.certificate())) {
            return recertify();
        }
        try (Channels channels = channels(current)) {
            return store(current, calls(channels).call(SecurityCalls.renew(current)));
        }
    }

    /** Asks the supernode whether the certificate is usable, and replaces it if it is not. */
    public Credentials recertify() throws IOException {
        Credentials current = load();
        try (Channels channels =
                new Channels(TransportSecurity.anonymous(current).withSystem(system))) {
            return store(current, calls(channels).call(SecurityCalls.recertify(current)));
        } catch (FsException failure) {
            if (failure.errno() != Errno.EACCES) {
                throw failure;
            }
            throw new CertificateRefusedException(failure.getMessage()
                    + "; to join again, run dbfs token create --role "
                    + current.identity().role().text() + " on a supernode host, and dbfs join TOKEN on this one");
        }
    }

    private Credentials store(Credentials current, Credentials received) throws IOException {
        if (!isValid(received)) {
            Instant now = clock.instant().truncatedTo(ChronoUnit.SECONDS);
            throw new IOException("the supernode's certificate for " + current.identity() + " "
                    + Certificates.describeInvalidity(received.certificate(), now) + ", and this host's clock shows "
                    + now
                    + "; correct the clock of this host or of the supernode");
        }
        if (!received.certificate().equals(current.certificate())) {
            received.store(directory);
            LOG.info("renewed the certificate of {}", received.identity());
        } else if (!received.equals(current)) {
            received.storeTrust(directory);
        }
        return received;
    }

    private Channels channels(Credentials credentials) throws IOException {
        return new Channels(
                TransportSecurity.on(() -> credentials).alwaysEncrypted().withSystem(system));
    }

    GroupCalls calls(Channels channels) {
        return new SystemGroups(supernodes, channels::control, RetryPolicy.of(timeout)).supernode();
    }
}
