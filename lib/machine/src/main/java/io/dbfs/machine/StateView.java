package io.dbfs.machine;

/** A snapshot of the state at one index. Used by one thread at a time; to be closed soon, since it pins old versions. */
public interface StateView extends StateReader, AutoCloseable {
    /** The index of the last command whose changes are visible. */
    long index();

    @Override
    void close();
}
