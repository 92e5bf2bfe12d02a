package io.dbfs.common;

/** Receives the progress of long operations. Thread-safe. */
public interface Progress {
    /** The unit of a step that counts bytes. */
    String BYTES = "bytes";

    /** Discards all progress. */
    Progress SILENT = (unit, expected) -> count -> {};

    /**
     * Begins a step.
     *
     * @param unit such as "files", or {@link #BYTES}
     * @param expected the approximate total, or 0 if it is unknown
     */
    Step start(String unit, long expected);

    /** One step of an operation, which ends when it is closed. */
    interface Step extends AutoCloseable {
        /** Counts finished items. */
        void add(long count);

        @Override
        default void close() {}
    }
}
