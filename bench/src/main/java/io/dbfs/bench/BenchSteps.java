package io.dbfs.bench;

import com.google.common.util.concurrent.Uninterruptibles;
import java.io.IOException;
import java.io.InterruptedIOException;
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
import java.util.stream.IntStream;

/** Runs the steps of a benchmark with a line of progress and a deadline, so that a hung mount fails the run. */
final class BenchSteps {
    static final Duration EXPERIMENT_TIMEOUT = Duration.ofHours(3);
    private static final Duration STEP_TIMEOUT = Duration.ofMinutes(15);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(30);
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
        checkInterrupt();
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
        Future<?> leading = start(foreground);
        Future<?> repeating = start(() -> {
            do {
                checkInterrupt();
                background.run();
            } while (!leading.isDone());
        });
        try {
            await("the background load", repeating, EXPERIMENT_TIMEOUT);
            await("the measurement", leading, STEP_TIMEOUT);
        } finally {
            leading.cancel(true);
        }
    }

    /** Starts a task that {@link #stopAll} interrupts. */
    static void execute(Runnable task) {
        THREADS.execute(task);
    }

    /** Interrupts all steps and refuses new ones. The wait is limited, because a hung mount can block a step. */
    static void stopAll() {
        THREADS.shutdownNow();
        if (!Uninterruptibles.awaitTerminationUninterruptibly(THREADS, STOP_TIMEOUT)) {
            System.err.println("bench: a step is still running; stopping its filesystem");
        }
    }

    static void checkInterrupt() throws InterruptedIOException {
        if (Thread.currentThread().isInterrupted()) {
            throw new InterruptedIOException();
        }
    }

    /** Names the class of a specific exception, whose message is often only a path. The harness throws AssertionError. */
    static String describe(Throwable failure) {
        boolean selfExplanatory = failure.getClass() == IOException.class || failure instanceof AssertionError;
        return selfExplanatory ? String.valueOf(failure.getMessage()) : failure.toString();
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
            throw new IOException(label + ": " + describe(Objects.requireNonNull(e.getCause())), e);
        } catch (TimeoutException e) {
            result.cancel(true);
            throw new IOException(label + ": not finished within " + timeout.toSeconds() + " s; try smaller sizes", e);
        }
    }
}
