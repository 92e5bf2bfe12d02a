package io.dbfs.fuse.libfuse;

import io.dbfs.fuse.Mount;
import io.dbfs.fuse.MountException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A mount and its session. The session continues to serve requests during the unmount, when the kernel writes back dirty pages.
 */
public final class SessionMount implements Mount {
    private static final Logger LOG = LoggerFactory.getLogger(SessionMount.class);
    private static final Duration FOREVER = Duration.ofDays(10_000);
    private static final Duration BETWEEN_ATTEMPTS = Duration.ofMillis(100);
    private static final int ATTEMPTS = 10;
    private static final Duration END_TIMEOUT = Duration.ofSeconds(40);
    /** The kernel disconnects before it returns from an unmount, unless containers or bind mounts still have the filesystem. */
    private static final Duration DISCONNECT_TIMEOUT = Duration.ofSeconds(5);

    private final Path directory;
    private final KernelConnection session;
    private final AtomicBoolean closing = new AtomicBoolean();
    private final AtomicBoolean disposed = new AtomicBoolean();

    public SessionMount(Path directory, KernelConnection session) {
        this.directory = directory;
        this.session = session;
    }

    @Override
    public void awaitUnmounted() {
        awaitEnd(FOREVER);
    }

    @Override
    public void close() {
        if (closing.compareAndSet(false, true) && unmount() && !awaitDisconnected()) {
            // Written data must be stored before this process exits, so the unmount cannot wait for the remaining
            // users.
            LOG.warn("unmount {}: disconnecting bind mounts or containers that still use it", directory);
            return;
        }
        if (!awaitEnd(END_TIMEOUT)) {
            LOG.warn("unmount {}: requests still in progress after {} s", directory, END_TIMEOUT.toSeconds());
        }
    }

    /** Unmounts, and returns whether the mount was idle. */
    private boolean unmount() {
        Unmounter unmounter = Unmounter.of(directory);
        try {
            for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
                if (awaitEnd(attempt == 0 ? Duration.ZERO : BETWEEN_ATTEMPTS) || unmounter.tryUnmount()) {
                    return true;
                }
            }
            LOG.info("unmount {}: still in use, unmounted by force", directory);
            unmounter.force();
        } catch (MountException e) {
            LOG.warn("unmount {}: {}", directory, e.getMessage());
        }
        return false;
    }

    private boolean awaitDisconnected() {
        try {
            return session.awaitDisconnected(DISCONNECT_TIMEOUT);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private boolean awaitEnd(Duration timeout) {
        try {
            boolean ended = session.awaitEnd(timeout);
            if (ended && disposed.compareAndSet(false, true)) {
                session.dispose();
            }
            return ended;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
