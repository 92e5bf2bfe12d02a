package io.dbfs.raft.jraft.storage;

import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotCopier;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotReader;
import io.dbfs.common.concurrent.DaemonThreads;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One attempt to download a Raft snapshot, as JRaft sees it. It runs on its own thread, which alone sets the status. */
final class RaftSnapshotDownload extends SnapshotCopier {
    private static final Logger LOG = LoggerFactory.getLogger(RaftSnapshotDownload.class);

    private final RaftSnapshotReceiver receiver;
    private final RaftSnapshotStore store;
    private final RemoteRaftSnapshot source;
    private final Duration retryDelay;
    private final CountDownLatch cancelled = new CountDownLatch(1);
    private final CountDownLatch ended = new CountDownLatch(1);
    private volatile @Nullable SnapshotReader reader;

    /** @param retryDelay how long a failure is withheld from the leader, which retries immediately */
    RaftSnapshotDownload(
            RaftSnapshotReceiver receiver, RaftSnapshotStore store, RemoteRaftSnapshot source, Duration retryDelay) {
        this.receiver = receiver;
        this.store = store;
        this.source = source;
        this.retryDelay = retryDelay;
    }

    @Override
    public void start() {
        DaemonThreads.start("raft-download-" + source.leader(), this::run);
    }

    private void run() {
        try {
            receiver.receive(source, store);
            reader = store.open();
        } catch (TransferException e) {
            setError(RaftError.EAGAIN, "%s", e.getMessage());
            delayRetry();
        } catch (IOException | RuntimeException e) {
            LOG.error("cannot store the Raft snapshot from {}", source.leader(), e);
            // For EIO, JRaft halts the replica.
            setError(RaftError.EIO, "cannot store the Raft snapshot from %s: %s", source.leader(), e);
        } finally {
            ended.countDown();
        }
    }

    private void delayRetry() {
        try {
            var _ = cancelled.await(retryDelay.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Does not block, because JRaft holds its locks. A download that has all its files still succeeds. */
    @Override
    public void cancel() {
        source.cancel();
        cancelled.countDown();
    }

    @Override
    public void join() throws InterruptedException {
        ended.await();
    }

    @Override
    public @Nullable SnapshotReader getReader() {
        return reader;
    }

    /**
     * Closes the reader too. JRaft never does, which would keep the snapshot on disk until the process exits. The snapshot
     * can still be loaded, because the newest one is never deleted.
     */
    @Override
    public void close() throws IOException {
        cancel();
        SnapshotReader opened = reader;
        if (opened != null) {
            opened.close();
        }
    }
}
