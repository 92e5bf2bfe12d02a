package io.dbfs.machine;

/**
 * A consistent view of the state at one index. One thread uses it at a time. Close it promptly, because it pins old
 * versions.
 */
public interface StateView extends StateReader, AutoCloseable {
    /** The index of the last command whose changes are visible. */
    long index();

    @Override
    void close();
}
