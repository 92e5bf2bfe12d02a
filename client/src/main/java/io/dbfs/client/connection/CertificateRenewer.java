package io.dbfs.client.connection;

import io.dbfs.common.FsException;
import io.dbfs.common.concurrent.DaemonThreads;
import io.dbfs.common.security.Certificates;
import io.dbfs.common.security.Credentials;
import io.dbfs.common.security.Role;
import io.dbfs.common.security.SecurityDirectory;
import io.dbfs.common.security.SystemIdentity;
import io.dbfs.rpc.Channels;
import io.dbfs.rpc.leader.GroupCalls;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Periodically fetches the trusted CAs and revocations, and renews this process's certificate when it is due or has
 * expired. The results are stored in the {@link SecurityDirectory}, from which all connections reload them.
 * Thread-safe.
 */
public final class CertificateRenewer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(CertificateRenewer.class);
    private static final Duration PERIOD = Duration.ofMinutes(1);
    /** Servers enforce revocations, which must take effect within ten seconds. */
    private static final Duration SERVER_PERIOD = Duration.ofSeconds(3);

    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private final Path directory;
    private final CertificateRenewal renewal;
    private final Channels channels;
    private final LongSupplier nanoTime = System::nanoTime;
    private final GroupCalls supernode;
    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(DaemonThreads.factory("certificates"));

    /** Used by the timer. After a failure, nothing is logged and no early renewal is attempted for one {@link #PERIOD}. */
    private long quietUntilNanos = nanoTime.getAsLong();

    /** Used by the timer. A member that was refused asks only once in each period. */
    private boolean isRefused;

    private CertificateRenewer(Path directory, CertificateRenewal renewal, Channels channels) {
        this.directory = directory;
        this.renewal = renewal;
        this.channels = channels;
        supernode = renewal.calls(channels);
    }

    /**
     * Starts renewing the certificate of a role.
     *
     * @param supernodes returns host:port of each known supernode process
     * @param system the system of this process; a supernode of another system must not change the trusted CAs
     * @throws IOException if the role has no certificate
     */
    public static CertificateRenewer start(
            SecurityDirectory host, Role role, Supplier<List<String>> supernodes, SystemIdentity system)
            throws IOException {
        CertificateRenewer keeper = new CertificateRenewer(
                host.of(role),
                new CertificateRenewal(host, role, supernodes, system, TIMEOUT),
                new Channels(host.open(role).alwaysEncrypted().withSystem(system)));
        long period = (role == Role.MOUNT ? PERIOD : SERVER_PERIOD).toSeconds();
        ScheduledFuture<?> _ =
                keeper.timer.scheduleWithFixedDelay(keeper::checkQuietly, period, period, TimeUnit.SECONDS);
        return keeper;
    }

    private void checkQuietly() {
        if (isRefused && isQuiet()) {
            return;
        }
        try {
            isRefused = false;
            check();
        } catch (IOException | RuntimeException e) {
            isRefused = e instanceof CertificateRefusedException;
            // Certificates last for months, and the next check comes soon.
            if (!isQuiet()) {
                quietUntilNanos = nanoTime.getAsLong() + PERIOD.toNanos();
                LOG.warn("the certificate in {} will be checked again later: {}", directory, e.getMessage());
            }
        }
    }

    private boolean isQuiet() {
        return nanoTime.getAsLong() - quietUntilNanos < 0;
    }

    /**
     * Performs any update or renewal that is due.
     *
     * @throws FsException if the supernode does not respond
     */
    void check() throws IOException {
        renewal.ensureValid();
        // A renewal that fails must not delay revocations.
        var _ = renewal.updateTrust(supernode);
        Credentials current = renewal.load();
        if (renewal.isDue(current) && (!isQuiet() || Certificates.isProvisional(current.certificate()))) {
            renewal.renew();
        }
    }

    @Override
    public void close() {
        timer.shutdownNow();
        channels.close();
    }
}
