package io.dbfs.common.log;

import java.util.function.LongPredicate;

/**
 * Tracks the client operation that this thread is executing. Its ID is sent with requests, so that log lines can be
 * correlated across processes. This costs a few nanoseconds.
 */
public final class CurrentOperation {
    /** The id of work that belongs to no operation. */
    public static final long NONE = 0;

    private static final ThreadLocal<CurrentOperation> OF_THREAD = ThreadLocal.withInitial(CurrentOperation::new);

    private long id;
    private LongPredicate abandoned = any -> false;

    private CurrentOperation() {}

    /** Sets this thread's operation, which may be {@link #NONE}, and returns the previous one. */
    public static long set(long id) {
        CurrentOperation current = OF_THREAD.get();
        long before = current.id;
        current.id = id;
        return before;
    }

    /** The operation's id; {@link #NONE} if there is none. */
    public static long id() {
        return OF_THREAD.get().id;
    }

    /** Sets how this thread learns that the program has stopped waiting for the operation with an id. */
    public static void detectAbandoned(LongPredicate test) {
        OF_THREAD.get().abandoned = test;
    }

    /** Returns whether the program has stopped waiting for this thread's operation, because it was killed or the mount has ended. */
    public static boolean isAbandoned() {
        CurrentOperation current = OF_THREAD.get();
        return current.abandoned.test(current.id);
    }

    /** Formats the current ID for logs as 16 hexadecimal digits; empty for {@link #NONE}. */
    public static String text() {
        long id = id();
        return id == NONE ? "" : text(id);
    }

    /** An id as log lines show it. */
    public static String text(long id) {
        return String.format("%016x", id);
    }

    /** Wraps a task so that another thread runs it as part of the current operation. */
    public static Runnable carry(Runnable task) {
        long id = id();
        return id == NONE ? task : () -> run(id, task);
    }

    /** Runs a task for an operation. */
    public static void run(long id, Runnable task) {
        long before = set(id);
        try {
            task.run();
        } finally {
            var _ = set(before);
        }
    }
}
