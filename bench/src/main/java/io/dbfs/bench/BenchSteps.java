package io.dbfs.bench;

import com.google.common.util.concurrent.Uninterruptibles;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;

/** Runs the steps of a benchmark with a line of progress and a deadline, so that a hung mount fails the run. */
final class BenchSteps {
    static final Duration EXPERIMENT_TIMEOUT = Duration.ofHours(3);
    private static final Duration STEP_TIMEOUT = Duration.ofMinutes(15);
    private static final long START_NANOS = System.nanoTime();
    private static final ExecutorService THREADS = Executors.newCachedThreadPool(task -> {
        Thread thread = new Thread(task, "bench-work");
        thread.setDaemon(true);
        return thread;
    });

    private BenchSteps() {}

    interface Action {
        void run() throws IOException;
    }

    static void run(String label, Action action) throws IOException {
        run(label, STEP_TIMEOUT, action);
    }

    static void run(String label, Duration timeout, Action action) throws IOException {
        System.err.printf(Locale.ROOT, "[%5.0f s] %s%n", Pace.seconds(START_NANOS), label);
        await(label, start(action), timeout);
    }

    /** Runs a step in several threads at once, passes each its number, and returns the seconds until the last has finished. */
    static double inParallel(int threads, Pace.Step step) throws IOException {
        long start = System.nanoTime();
        List<Future<?>> running = IntStream.range(0, threads)
                .<Future<?>>mapToObj(thread -> start(() -> step.run(thread)))
                .toList();
        for (Future<?> thread : running) {
            await("a client", thread, STEP_TIMEOUT);
        }
        return Pace.seconds(start);
    }

    /** Repeats one action in the background while another runs. Fails if either fails. */
    static void whileRepeating(Action background, Action foreground) throws IOException {
        AtomicBoolean finished = new AtomicBoolean();
        Future<?> repeating = start(() -> {
            do {
                background.run();
            } while (!finished.get());
        });
        try {
            foreground.run();
        } finally {
            finished.set(true);
        }
        await("the background load", repeating, STEP_TIMEOUT);
    }

    private static Future<?> start(Action action) {
        return THREADS.submit(() -> {
            action.run();
            return true;
        });
    }

    private static void await(String label, Future<?> result, Duration timeout) throws IOException {
        try {
            Uninterruptibles.getUninterruptibly(result, timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            // The message of a more specific exception is often only a path.
            Throwable cause = Objects.requireNonNull(e.getCause());
            throw new IOException(
                    label + ": " + (cause.getClass() == IOException.class ? cause.getMessage() : cause), e);
        } catch (TimeoutException e) {
            result.cancel(true);
            throw new IOException(label + ": not finished within " + timeout.toSeconds() + " s; try smaller sizes", e);
        }
    }
}
