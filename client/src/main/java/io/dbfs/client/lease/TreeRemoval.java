package io.dbfs.client.lease;

import io.dbfs.client.model.NameCommand;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Guesses the directories that a recursive removal will reach, so that one commit grants many of their leases. Other changes take no leases
 * ahead, because those would be in the way of other mounts. Bounded; thread-safe.
 */
final class TreeRemoval {
    private static final int AHEAD_MAX = 4_096;

    private static final int DIRECTORIES_PER_GRANT = 64;

    /** A recursive removal is considered finished after this many ship delays without a removal. */
    private static final int PAUSE_DELAYS = 5;

    /** An rmdir that follows this many removals is assumed to be part of a recursive removal. */
    private static final int RUN_MIN = 3;

    private final LongSupplier nanoTime;
    private final long pauseNanos;

    /** Deepest first. */
    private final Deque<Long> ahead = new ArrayDeque<>();

    private long removedNanos;
    private long run;
    private boolean isRecursive;

    TreeRemoval(LeaseOptions options) {
        nanoTime = options.nanoTime();
        pauseNanos = PAUSE_DELAYS * options.shipDelay().toNanos();
        removedNanos = nanoTime.getAsLong();
    }

    static boolean includes(NameCommand command) {
        return command instanceof NameCommand.Unlink || command instanceof NameCommand.RemoveDirectory;
    }

    /**
     * Records the start of a command that {@link #includes} accepts. Returns whether it seems to be part of a recursive
     * removal.
     */
    synchronized boolean removing(NameCommand command) {
        long now = nanoTime.getAsLong();
        if (now - removedNanos > pauseNanos) {
            ahead.clear();
            isRecursive = false;
            run = 0;
        }
        removedNanos = now;
        run++;
        isRecursive |= run > RUN_MIN && command instanceof NameCommand.RemoveDirectory;
        return isRecursive;
    }

    /** Whether a program seems to be removing many files. */
    synchronized boolean isUnderWay() {
        return run > RUN_MIN;
    }

    synchronized boolean isRecursive() {
        return isRecursive;
    }

    /** Records the subdirectories of a directory that was leased for a removal. */
    synchronized void found(List<Long> directories) {
        for (int i = directories.size() - 1; i >= 0; i--) {
            ahead.push(directories.get(i));
        }
        while (ahead.size() > AHEAD_MAX) {
            ahead.removeLast();
        }
    }

    /** Takes the leases to ask for along with the next one. */
    synchronized List<Long> next() {
        int count = isRecursive ? Math.min(ahead.size(), DIRECTORIES_PER_GRANT) : 0;
        return Stream.generate(ahead::pop).limit(count).toList();
    }
}
