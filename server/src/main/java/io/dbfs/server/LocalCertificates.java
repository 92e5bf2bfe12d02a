package io.dbfs.server;

import com.google.common.base.Suppliers;
import io.dbfs.common.FsException;
import io.dbfs.common.concurrent.DaemonThreads;
import io.dbfs.common.security.LocalPeers;
import io.dbfs.common.security.Role;
import io.dbfs.common.security.SecurityDirectory;
import io.dbfs.common.security.TransportSecurity;
import io.dbfs.rpc.Channels;
import io.dbfs.rpc.leader.RetryPolicy;
import io.dbfs.rpc.leader.SystemGroups;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Provides the transport security of {@code dbfs up}, and keeps its certificates valid in the background. Only peers that
 * use TLS depend on the certificates, so the servers start without waiting for them. Thread-safe.
 */
final class LocalCertificates implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LocalCertificates.class);
    private static final Duration PERIOD = Duration.ofMinutes(1);
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    /** The delay between checks starts here and grows to {@link #PERIOD} while the supernode adopts a new CA. */
    private static final Duration RETRY_MIN = Duration.ofMillis(20);

    private final SecurityDirectory directory;
    private final LocalPeers peers;
    private final Channels channels;
    private final LocalIssuer issuer;
    private final CountDownLatch checked = new CountDownLatch(1);
    private final ScheduledThreadPoolExecutor timer =
            new ScheduledThreadPoolExecutor(1, DaemonThreads.factory("certificates"));

    /** @param supernode "host:port" of the supernode's API */
    LocalCertificates(SecurityDirectory directory, String supernode, LocalPeers peers, InstantSource clock) {
        this.directory = directory;
        this.peers = peers;
        channels = new Channels(security(directory, Role.NODE, peers));
        issuer = new LocalIssuer(
                directory,
                new SystemGroups(() -> List.of(supernode), channels::control, RetryPolicy.of(TIMEOUT)).supernode(),
                clock);
    }

    /** Returns the security of a server that presents the certificate of this role. */
    TransportSecurity security(Role role) {
        return security(directory, role, peers);
    }

    private static TransportSecurity security(SecurityDirectory directory, Role role, LocalPeers peers) {
        return TransportSecurity.local(
                Suppliers.memoize(() -> {
                    try {
                        return directory.open(role);
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                }),
                peers);
    }

    /** @param isNewSystem whether the supernode has no state yet, so that the CA can be created while it starts */
    void start(boolean isNewSystem) {
        timer.execute(() -> check(isNewSystem, RETRY_MIN));
    }

    private void check(boolean isNewSystem, Duration retry) {
        try {
            if (isNewSystem) {
                issuer.initialize();
            }
            if (!issuer.update()) {
                schedule(retry, retry.compareTo(PERIOD) < 0 ? retry.plus(retry.dividedBy(4)) : PERIOD);
                return;
            }
        } catch (IOException | RuntimeException e) {
            if (!timer.isShutdown()) {
                LOG.warn(
                        "cannot update the certificates in {}, retrying in a minute: {}",
                        directory.path(),
                        e instanceof FsException ? e.getMessage() : e.toString());
            }
        }
        checked.countDown();
        schedule(PERIOD, RETRY_MIN);
    }

    private void schedule(Duration delay, Duration retry) {
        try {
            Future<?> _ = timer.schedule(
                    () -> check(/* isNewSystem= */ false, retry), delay.toMillis(), TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException closed) {
            LOG.trace("the system is stopping", closed);
        }
    }

    /** Waits until the first check is complete, or logs a warning after a timeout. */
    void await() throws InterruptedException {
        if (!checked.await(TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
            LOG.warn("the certificates in {} are not ready; clients that use TLS may fail", directory.path());
        }
    }

    @Override
    public void close() {
        timer.shutdownNow();
        channels.close();
        if (!DaemonThreads.finish(timer)) {
            LOG.warn("certificates were still being updated when the system stopped");
        }
    }
}
