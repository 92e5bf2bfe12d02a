package io.dbfs.fuse.kernel;

import io.dbfs.common.fs.ReplyReceipt;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Follows a reply through proc(5). The reply makes its thread runnable, and the thread applies it before it sleeps again. So it
 * has been processed if the thread is no longer runnable, or has used CPU time since.
 */
final class ProcReceipt implements ReplyReceipt {
    /** Far more CPU time than the kernel needs to apply a reply. */
    static final Duration RUN_TIME = Duration.ofMillis(1);

    /** The assumed delay of a thread that cannot be observed, such as one in another PID namespace. */
    static final Duration WAKE_UP = Duration.ofMillis(100);

    private record Sample(long nanos, long runNanos) {}

    private final Path proc;
    private final int thread;
    private final BooleanSupplier sent;
    private final LongSupplier nanoTime;
    private Optional<Sample> first = Optional.empty();
    private boolean processed;

    ProcReceipt(Path proc, int thread, BooleanSupplier sent, LongSupplier nanoTime) {
        this.proc = proc;
        this.thread = thread;
        this.sent = sent;
        this.nanoTime = nanoTime;
    }

    @Override
    public int thread() {
        return thread;
    }

    @Override
    public synchronized boolean isProcessed() {
        processed = processed || (sent.getAsBoolean() && (isAsleepOrGone() || hasRun()));
        return processed;
    }

    private boolean isAsleepOrGone() {
        return thread > 0 && !read("status").contains("\nState:\tR");
    }

    private boolean hasRun() {
        String schedstat = read("schedstat");
        Sample now = new Sample(
                nanoTime.getAsLong(),
                schedstat.isEmpty() ? 0 : Long.parseLong(schedstat.split(" ", 2)[0]));
        Sample before = first.orElse(now);
        first = Optional.of(before);
        return now.runNanos() == 0
                ? now.nanos() - before.nanos() >= WAKE_UP.toNanos()
                : now.runNanos() - before.runNanos() >= RUN_TIME.toNanos();
    }

    /** Empty if the thread has exited, or the kernel lacks the file. */
    private String read(String file) {
        try {
            return Files.readString(proc.resolve(thread + "/" + file), StandardCharsets.ISO_8859_1);
        } catch (IOException missing) {
            return "";
        }
    }
}
