package io.dbfs.bench;

import java.io.IOException;

/** Times operations. */
final class Pace {
    private Pace() {}

    interface Step {
        void run(int index) throws IOException;
    }

    /** Runs all operations, and returns operations per second. */
    static double all(int count, Step step) throws IOException {
        return atMost(count, Double.POSITIVE_INFINITY, step);
    }

    /** Runs operations until the count or the time limit is reached, and returns operations per second. */
    static double atMost(int count, double limitSeconds, Step step) throws IOException {
        long start = System.nanoTime();
        int done = 0;
        while (done < count && seconds(start) < limitSeconds) {
            BenchSteps.checkInterrupt();
            step.run(done++);
        }
        return done / seconds(start);
    }

    static double seconds(long startNanos) {
        return (System.nanoTime() - startNanos) / 1e9;
    }

    static double seconds(BenchSteps.Action action) throws IOException {
        long start = System.nanoTime();
        action.run();
        return seconds(start);
    }

    static double millis(BenchSteps.Action action) throws IOException {
        return seconds(action) * 1000;
    }
}
