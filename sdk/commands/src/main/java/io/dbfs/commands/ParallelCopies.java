package io.dbfs.commands;

import com.google.protobuf.ByteString;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.text.Quoting;
import io.dbfs.files.FileInfo;
import io.dbfs.services.client.TransferProgress;
import java.io.IOException;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Copies files in worker threads while one thread scans for more. The scan waits when the queue is full. A file that fails does not stop the
 * others, but losing all gateways does.
 */
public final class ParallelCopies implements AutoCloseable {
    /** Each waiting copy may keep a directory open. */
    private static final int PENDING_MAX = 256;

    private final ExecutorService workers;
    private final Semaphore places = new Semaphore(PENDING_MAX);
    private final AtomicReference<@Nullable RuntimeException> fatal = new AtomicReference<>();
    private final CopyListener listener;
    private final Outcomes outcomes;
    private final Set<ByteString> claimed = new HashSet<>();
    private final Set<ByteString> claimedFiles = new HashSet<>();

    public ParallelCopies(int threads, CopyListener listener) {
        this.workers = Executors.newFixedThreadPool(threads);
        this.listener = listener;
        this.outcomes = new Outcomes(listener::failed);
    }

    /** Runs a step for a file and reports its failure; returns whether it succeeded. Thread-safe. */
    public boolean attempt(Object file, Outcomes.Step step) {
        return outcomes.attempt(Outcomes.naming(file, step));
    }

    /**
     * Reserves a name in the target directory for an operand. As in cp(1), directories of the same name are merged, but a file that was just
     * copied is not overwritten.
     */
    void claim(ByteString name, boolean isDirectory) {
        if (!claimed.add(name)) {
            if (!isDirectory || claimedFiles.contains(name)) {
                throw CommandFailure.failed(
                        "will not overwrite " + Quoting.name(name) + ", which was just copied from another source");
            }
            drain();
        } else if (!isDirectory) {
            claimedFiles.add(name);
        }
    }

    /**
     * Queues a copy into a directory.
     *
     * @param remote the file in DBFS
     * @param source names the source in messages
     */
    void submit(TargetDirectory directory, TreePath remote, Object source, long sizeBytes, Copy copy) {
        throwFatal();
        places.acquireUninterruptibly();
        directory.hold();
        listener.expect(sizeBytes);
        workers.execute(() -> {
            try {
                if (fatal.get() == null) {
                    outcomes.count(Outcomes.naming(source, () -> run(remote, copy)));
                    listener.addFile();
                    directory.release();
                }
            } catch (RuntimeException e) {
                fatal.compareAndSet(null, e);
            } catch (Error e) {
                fatal.compareAndSet(null, new IllegalStateException(e));
                throw e;
            } finally {
                places.release();
            }
        });
    }

    private void run(TreePath remote, Copy copy) throws IOException {
        TransferProgress progress = new TransferProgress() {
            private long copied;

            @Override
            public void copied(long bytes) {
                listener.addBytes(bytes - copied);
                copied = bytes;
            }

            @Override
            public void waiting(int ahead) {
                listener.waiting(remote.toBytes(), ahead);
            }
        };
        copy.run(progress).ifPresent(file -> listener.copied(new RemoteTree.Found(remote, file).described()));
    }

    private void drain() {
        places.acquireUninterruptibly(PENDING_MAX);
        places.release(PENDING_MAX);
        throwFatal();
    }

    private void throwFatal() {
        RuntimeException failure = fatal.get();
        if (failure != null) {
            throw failure;
        }
    }

    /**
     * Waits for all copies.
     *
     * @throws CommandFailure if something was not copied
     */
    public void finish() {
        listener.scanned();
        drain();
        outcomes.finish("files were not copied");
    }

    @Override
    public void close() {
        workers.shutdownNow();
        listener.close();
    }

    /** The transfer of one file. */
    interface Copy {
        /** Copies the file and returns its description in DBFS, or empty if the target existed and was to be kept. */
        Optional<FileInfo> run(TransferProgress progress) throws IOException;
    }

    /** Receives the progress and the results of copies. Thread-safe. */
    public interface CopyListener {
        /** Adds a file that the scan has found to the totals. */
        void expect(long sizeBytes);

        /** Marks the totals as final. */
        void scanned();

        /** Counts copied bytes. The count is negative if some must be copied again. */
        void addBytes(long count);

        /** Reports that a file is queued at a gateway behind this number of requests. */
        void waiting(ByteString path, int requests);

        /** Reports a file that was copied. */
        void copied(FileInfo file);

        /** Counts a file that was copied or skipped, or has failed. */
        void addFile();

        /** Reports a failure that does not stop the other copies. */
        void failed(String line);

        /** Marks the end of all copies. */
        void close();
    }
}
