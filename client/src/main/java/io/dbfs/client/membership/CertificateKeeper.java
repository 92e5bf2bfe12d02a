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
 * Asks the supernode regularly whom to trust, and renews this process's certificate when two thirds of its life are over, or
 * another authority issues. Stores both in the {@link SecurityDirectory}, where all connections notice. Thread-safe.
 */
public final class CertificateKeeper implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(CertificateKeeper.class);
    private static final Duration PERIOD = Duration.ofMinutes(1);
    /** Servers enforce revocations, which must take effect within ten seconds. */
    private static final Duration SERVER_PERIOD = Duration.ofSeconds(3);

    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private final Path directory;
    private final Channels channels;
    private final GroupCalls supernode;
    private final InstantSource clock;
    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(DaemonThreads.factory("certificates"));

    /** Used by the timer. Failures are logged, and renewals attempted, at most once in each {@link #PERIOD}. */
    private Instant quietUntil = Instant.MIN;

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
        long period = (role == Role.MOUNT ? PERIOD : SERVER_PERIOD).toSeconds();
        ScheduledFuture<?> unused =
                keeper.timer.scheduleWithFixedDelay(keeper::checkQuietly, period, period, TimeUnit.SECONDS);
        return keeper;
    }

    private void checkQuietly() {
        try {
            check();
        } catch (IOException | RuntimeException e) {
            // Certificates last for months, and the next check comes soon.
            if (!isQuiet()) {
                quietUntil = clock.instant().plus(PERIOD);
                LOG.warn("the certificate in {} will be checked again later: {}", directory, e.getMessage());
            }
        }
    }

    private boolean isQuiet() {
        return clock.instant().isBefore(quietUntil);
    }

    /**
     * Does now what is due.
     *
     * @throws FsException if the supernode refuses or does not answer
     */
    void check() throws IOException {
        Credentials current = Credentials.load(directory);
        Credentials trusting = supernode.call(SecurityCalls.trust(current));
        // A renewal that fails must not delay revocations.
        if (!trusting.equals(current)) {
            trusting.store(directory);
        }
        if (isRenewalDue(trusting) && !isQuiet()) {
            supernode.call(SecurityCalls.renew(trusting)).store(directory);
            LOG.info("renewed the certificate of {}", current.identity());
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
