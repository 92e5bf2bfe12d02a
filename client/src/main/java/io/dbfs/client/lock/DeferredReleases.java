package io.dbfs.client.lock;

import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The releases of locks that a cluster has not answered, or that wait for the data written under them. They are kept for as long
 * as an outage lasts, because the cluster may still have the locks afterwards. Thread-safe.
 */
final class DeferredReleases {
    private static final Logger LOG = LoggerFactory.getLogger(DeferredReleases.class);
    private static final int QUEUED_INQUIRIES_MAX = 64;

    private final LockTimeouts timeouts;
    private final Executor background;
    private final AtomicBoolean started = new AtomicBoolean();
    private final Queue<Release> releases = new ConcurrentLinkedQueue<>();
    private final ReentrantLock sending = new ReentrantLock();
    private final Semaphore queuedInquiries = new Semaphore(QUEUED_INQUIRIES_MAX);

    private record Release(InodeId inode, Future<?> backlog, Runnable request) {}

    DeferredReleases(LockTimeouts timeouts, Executor background) {
        this.background = background;
        this.timeouts = timeouts;
    }

    /** Adds a request that is sent once {@code backlog} is done, and repeated until it succeeds. */
    void add(InodeId inode, Future<?> backlog, Runnable request) {
        releases.add(new Release(inode, backlog, request));
    }

    boolean isEmpty() {
        return releases.isEmpty();
    }

    /** Sends the releases of a file, which would otherwise undo a lock that is requested now. Fails like a request. */
    void sendFor(InodeId inode) {
        // A release can defer another one, so each round looks at the queue again.
        for (Optional<Release> next = firstOf(inode); next.isPresent(); next = firstOf(inode)) {
            timeouts.deadline()
                    .awaitDone("earlier commits of the file", next.get().backlog());
            send(next.get());
        }
    }

    private Optional<Release> firstOf(InodeId inode) {
        return releases.stream()
                .filter(release -> release.inode().equals(inode))
                .findFirst();
    }

    /** Runs {@link #sendReady} in the background, because the return of a delegation can wait for writes. */
    void startSending() {
        if (!isEmpty() && !started.getAndSet(true)) {
            background.execute(() -> {
                try {
                    sendReady(release -> true);
                } finally {
                    started.set(false);
                }
            });
        }
    }

    /** Sends the releases of a file whose data is committed. */
    void sendReadyFor(InodeId inode) {
        sendReady(release -> release.inode().equals(inode));
    }

    /**
     * Runs {@link #sendReadyFor} and then {@code next}, on another thread if the file has releases. If too many such calls are waiting
     * for a thread, it only runs {@code next}.
     */
    void sendReadyBefore(InodeId inode, Runnable next) {
        if (firstOf(inode).isEmpty() || !queuedInquiries.tryAcquire()) {
            next.run();
            return;
        }
        background.execute(() -> {
            queuedInquiries.release();
            sendReadyFor(inode);
            next.run();
        });
    }

    /** Sends the releases whose data is committed, up to the first timeout. */
    private void sendReady(Predicate<Release> filter) {
        for (Release release : releases) {
            try {
                if (filter.test(release) && release.backlog().isDone()) {
                    send(release);
                }
            } catch (FsException e) {
                LOG.warn("releasing a lock of {} failed and will be retried: {}", release.inode(), e.getMessage());
                if (e.isUnanswered()) {
                    return;
                }
            }
        }
    }

    private void send(Release release) {
        timeouts.deadline().await("the release of earlier locks", sending::tryLock);
        try {
            if (releases.contains(release)) {
                release.request().run();
                releases.remove(release);
            }
        } finally {
            sending.unlock();
        }
    }
}
