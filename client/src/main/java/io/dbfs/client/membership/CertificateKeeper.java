package io.dbfs.client.membership;

import io.dbfs.client.codec.SecurityCalls;
import io.dbfs.client.connection.GroupCalls;
import io.dbfs.client.connection.RetryPolicy;
import io.dbfs.client.connection.SystemGroups;
import io.dbfs.common.FsException;
import io.dbfs.common.concurrent.DaemonThreads;
import io.dbfs.common.rpc.Channels;
import io.dbfs.common.security.Credentials;
import io.dbfs.common.security.Role;
import io.dbfs.common.security.SecurityDirectory;
import io.dbfs.common.security.SystemIdentity;
import java.io.IOException;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks the supernode once a minute whom to trust, and renews this process's certificate when two thirds of its life are over, or
 * another authority issues. Stores both in the {@link SecurityDirectory}, where all connections notice. Thread-safe.
 */
public final class CertificateKeeper implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(CertificateKeeper.class);
    private static final Duration PERIOD = Duration.ofMinutes(1);
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private final Path directory;
    private final Channels channels;
    private final GroupCalls supernode;
    private final InstantSource clock;
    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(DaemonThreads.factory("certificates"));

    private CertificateKeeper(
            Path directory, Channels channels, Supplier<List<String>> supernodes, InstantSource clock) {
        this.directory = directory;
        this.channels = channels;
        this.clock = clock;
        supernode = new SystemGroups(supernodes, channels::control, RetryPolicy.of(TIMEOUT)).supernode();
    }

    /**
     * Begins to keep the certificate of a role.
     *
     * @param supernodes returns host:port of each known supernode process
     * @param system of the process; a supernode of another system must not change whom it trusts
     * @throws IOException if there is none
     */
    public static CertificateKeeper start(
            SecurityDirectory host, Role role, Supplier<List<String>> supernodes, SystemIdentity system)
            throws IOException {
        CertificateKeeper keeper = new CertificateKeeper(
                host.of(role),
                new Channels(host.open(role).alwaysEncrypted().withSystem(system)),
                supernodes,
                InstantSource.system());
        ScheduledFuture<?> unused = keeper.timer.scheduleWithFixedDelay(
                keeper::checkQuietly, PERIOD.toSeconds(), PERIOD.toSeconds(), TimeUnit.SECONDS);
        return keeper;
    }

    private void checkQuietly() {
        try {
            check();
        } catch (IOException | RuntimeException e) {
            // Certificates last for months, and the next minute comes soon.
            LOG.warn("the certificate in {} will be checked again later: {}", directory, e.getMessage());
        }
    }

    /**
     * Does now what is due.
     *
     * @throws FsException if the supernode refuses or does not answer
     */
    void check() throws IOException {
        Credentials current = Credentials.load(directory);
        Credentials trusting = supernode.call(SecurityCalls.trust(current));
        if (isRenewalDue(trusting)) {
            supernode.call(SecurityCalls.renew(trusting)).store(directory);
            LOG.info("renewed the certificate of {}", current.identity());
        } else if (!trusting.equals(current)) {
            trusting.store(directory);
        }
    }

    private boolean isRenewalDue(Credentials credentials) {
        X509Certificate own = credentials.chain().get(0);
        Instant begin = own.getNotBefore().toInstant();
        Instant end = own.getNotAfter().toInstant();
        Instant due = begin.plus(Duration.between(begin, end).multipliedBy(2).dividedBy(3));
        X509Certificate issuer = credentials.authorities().get(0);
        return !clock.instant().isBefore(due) || !own.getIssuerX500Principal().equals(issuer.getSubjectX500Principal());
    }

    @Override
    public void close() {
        timer.shutdownNow();
        channels.close();
    }
}
