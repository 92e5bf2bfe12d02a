package io.dbfs.cli.files.copy;

import com.google.protobuf.ByteString;
import io.dbfs.cli.files.FilePrinter;
import io.dbfs.cli.files.FileText;
import io.dbfs.cli.files.FilesCommand;
import io.dbfs.cli.files.Outcomes;
import io.dbfs.cli.files.RemoteTree;
import io.dbfs.cli.files.TreePath;
import io.dbfs.cli.options.CliError;
import io.dbfs.common.text.Quoting;
import io.dbfs.daemon.process.CommandFailure;
import io.dbfs.natives.NativeException;
import io.dbfs.services.client.TransferProgress;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.util.HashSet;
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
final class ParallelCopies implements AutoCloseable {
    /** Each waiting copy may keep a directory open. */
    private static final int PENDING_MAX = 256;

    private final ExecutorService workers;
    private final Semaphore places = new Semaphore(PENDING_MAX);
    private final AtomicReference<@Nullable RuntimeException> fatal = new AtomicReference<>();
    private final FilePrinter printer;
    private final CopyProgress progress;
    private final Outcomes outcomes;
    private final Set<ByteString> claimed = new HashSet<>();
    private final Set<ByteString> claimedFiles = new HashSet<>();

    ParallelCopies(int threads, FilePrinter printer, CopyProgress progress) {
        this.workers = Executors.newFixedThreadPool(threads);
        this.printer = printer;
        this.progress = progress;
        this.outcomes = new Outcomes(line -> {
            progress.clear();
            printer.err().println(line);
        });
    }

    /** Runs a step for a file and reports its failure; returns whether it succeeded. Thread-safe. */
    boolean attempt(Object file, Outcomes.Step step) {
        return outcomes.attempt(naming(file, step));
    }

    /** Adds the name of the file to the failures that do not begin with a path. */
    private static Outcomes.Step naming(Object file, Outcomes.Step step) {
        return () -> {
            try {
                step.run();
            } catch (NativeException e) {
                throw CommandFailure.failed(file + ": " + e.getMessage());
            } catch (StatusRuntimeException e) {
                if (FilesCommand.isUnreachable(e)
                        || String.valueOf(e.getStatus().getDescription()).startsWith("/")) {
                    throw e;
                }
                throw CommandFailure.failed(file + ": " + CliError.about(e).line());
            }
        };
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
        progress.expect(sizeBytes);
        workers.execute(() -> {
            try {
                if (fatal.get() == null) {
                    outcomes.count(naming(source, () -> run(remote, copy)));
                    progress.addFile();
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
        TransferProgress listener = new TransferProgress() {
            private long copied;

            @Override
            public void copied(long bytes) {
                progress.addBytes(bytes - copied);
                copied = bytes;
            }

            @Override
            public void waiting(int ahead) {
                progress.waiting(ahead);
                printer.waiting(FileText.path(remote.toBytes()), ahead);
            }
        };
        copy.run(listener).ifPresent(file -> printer.file(new RemoteTree.Found(remote, file).described()));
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
    void finish() {
        progress.scanned();
        drain();
        outcomes.finish("files were not copied");
    }

    @Override
    public void close() {
        workers.shutdownNow();
        progress.close();
    }
}
