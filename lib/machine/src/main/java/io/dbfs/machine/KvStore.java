package io.dbfs.machine;

import java.util.List;

/** The state of one replica. One thread at a time commits; any thread may take views. */
public interface KvStore extends AutoCloseable {
    /** The state as of the last commit. */
    long NEWEST = Long.MAX_VALUE;

    /** The index of the last commit, 0 for a new store. */
    long appliedIndex();

    /** Applies mutations in order, atomically with the index, which must be above {@link #appliedIndex}. */
    void commit(long index, List<Mutation> mutations);

    /**
     * The state as of an index. Today only the newest state is kept.
     *
     * @param index {@link #NEWEST} or the index of a commit
     * @throws VersionExpiredException if the state of that index is not kept
     */
    StateView view(long index);

    /**
     * A view that always reads the newest state, without the cost of a snapshot: only for the committing thread, between commits.
     * Its {@code close} does nothing, and it stays valid when the store's whole state is replaced.
     */
    StateView live();

    /**
     * Closes the store. Any later use, also of an open view, throws {@link IllegalStateException}; the owners of open views still
     * have to close them.
     */
    @Override
    void close();
}
