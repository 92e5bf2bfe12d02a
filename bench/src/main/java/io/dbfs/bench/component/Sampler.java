package io.dbfs.bench.component;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.LongStream;

/** Repeats a task for a while, on threads that it keeps. */
final class Sampler implements AutoCloseable {
    private static final int LATENCIES_START = 1 << 14;

    private final ExecutorService callers = Executors.newCachedThreadPool();
    private final long nanos;

    /** @param nanos how long a sample takes */
    Sampler(long nanos) {
        this.nanos = nanos;
    }

    Sample sample(Task task, int threads) throws Exception {
        ProcessUsage before = ProcessUsage.now();
        long end = System.nanoTime() + nanos;
        List<Future<long[]>> running = new ArrayList<>();
        for (int i = 0; i < threads; i++) {
            running.add(callers.submit(() -> repeat(task, end)));
        }
        LongStream latencies = LongStream.empty();
        for (Future<long[]> caller : running) {
            latencies = LongStream.concat(latencies, Arrays.stream(caller.get()));
        }
        ProcessUsage usage = ProcessUsage.now().since(before);
        return Sample.of(latencies.toArray(), usage);
    }

    /** Runs the task at least once; returns latencies in nanoseconds. */
    private static long[] repeat(Task task, long end) throws Exception {
        long[] latencies = new long[LATENCIES_START];
        int count = 0;
        long start = System.nanoTime();
        do {
            task.run();
            long now = System.nanoTime();
            if (count == latencies.length) {
                latencies = Arrays.copyOf(latencies, 2 * count);
            }
            latencies[count++] = now - start;
            start = now;
        } while (start - end < 0);
        return Arrays.copyOf(latencies, count);
    }

    @Override
    public void close() {
        callers.shutdownNow();
    }
}
