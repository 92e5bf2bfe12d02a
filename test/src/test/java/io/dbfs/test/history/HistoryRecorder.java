package io.dbfs.test.history;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.IntSupplier;

/** Runs random programs at once, and judges what they record. */
final class HistoryRecorder {
    /** Where failed runs leave their histories and logs. */
    static final Path KEPT = Path.of("target", "histories");

    private final int programs;
    private final long seed;
    private final Function<String, RecordedMount> mounts;
    private final CallRecords records = new CallRecords();
    private final AtomicBoolean hasFailed = new AtomicBoolean();

    HistoryRecorder(int programs, long seed, Function<String, RecordedMount> mounts) {
        this.programs = programs;
        this.seed = seed;
        this.mounts = mounts;
    }

    /** Each program makes at least this many steps, and goes on until all others have. */
    List<RecordedCall> record(int steps) throws InterruptedException {
        AtomicInteger unfinished = new AtomicInteger(programs);
        return record(
                () -> {
                    int[] made = {0};
                    return () -> (made[0]++ == steps ? unfinished.decrementAndGet() : unfinished.get()) > 0;
                },
                () -> {});
    }

    /** What happens to the system while programs use it. */
    interface Faults {
        /**
         * Returns when everything is mended.
         *
         * @param calls how many the programs have made so far
         */
        void make(IntSupplier calls);
    }

    /** The programs work until {@code faults} returns. */
    List<RecordedCall> recordDuring(Faults faults) throws InterruptedException {
        AtomicBoolean goesOn = new AtomicBoolean(true);
        return record(() -> goesOn::get, () -> {
            try {
                faults.make(() -> hasFailed.get() ? Integer.MAX_VALUE : records.size());
            } finally {
                goesOn.set(false);
            }
        });
    }

    private interface Limits {
        BooleanSupplier next();
    }

    private List<RecordedCall> record(Limits limits, Runnable meanwhile) throws InterruptedException {
        ExecutorService threads = Executors.newFixedThreadPool(programs);
        try {
            List<Future<?>> parts = new ArrayList<>();
            for (int i = 0; i < programs; i++) {
                int number = i;
                BooleanSupplier goesOn = limits.next();
                parts.add(threads.submit(() -> run(number, goesOn)));
            }
            meanwhile.run();
            for (Future<?> part : parts) {
                part.get();
            }
            FinalReads.run(mounts, records, records.journalsAndPaths());
            return records.history();
        } catch (ExecutionException e) {
            throw new AssertionError("seed " + seed + ": a program has failed", e.getCause());
        } finally {
            threads.shutdownNow();
        }
    }

    /** A program that fails ends the others. */
    private void run(int number, BooleanSupplier goesOn) {
        boolean hasEnded = false;
        try {
            RandomProgram.run(
                    "p" + number,
                    seed * programs + number,
                    mounts,
                    records,
                    () -> !hasFailed.get() && goesOn.getAsBoolean());
            hasEnded = true;
        } finally {
            hasFailed.compareAndSet(false, !hasEnded);
        }
    }

    /** See {@link #requireRight(List, long)}. */
    void requireRight(List<RecordedCall> history) throws IOException {
        requireRight(history, seed);
    }

    /** Fails with the story of what is wrong, if anything is; the history is kept then. */
    static void requireRight(List<RecordedCall> history, long seed) throws IOException {
        long unanswered = history.stream().filter(call -> !call.isAnswered()).count();
        System.out.println("seed " + seed + ": " + history.size() + " calls, " + unanswered + " without an answer");
        // Written first, so that it is also kept if the checker gives up.
        Path kept = Files.createTempFile(Files.createDirectories(KEPT), seed + "-", ".history");
        HistoryFile.write(kept, history);
        Optional<HistoryViolation> violation = HistoryChecker.check(history);
        if (violation.isPresent()) {
            throw new AssertionError("seed " + seed + ", to check it again: scripts/system-tests/history "
                    + kept.toAbsolutePath() + "\n" + ViolationStory.of(history, violation.get()));
        }
        Files.delete(kept);
    }
}
