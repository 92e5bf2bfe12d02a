package io.dbfs.machine;

import java.nio.ByteBuffer;

/**
 * A deterministic state machine. All state is in a {@link KvStore}; the machine itself has none.
 *
 * <p>Keys whose first byte is 0 or at least {@link #RESERVED_FROM} are reserved for the runtime (applied index, stored outcomes, change log). Tags 120 to 123 belong to the history of snapshots.
 */
public interface StateMachine {
    /** The lowest of the tags that the tables of a machine must not use. */
    int RESERVED_FROM = 124;

    /** Ids that are skipped in a restored state: more than were handed out after the backup. */
    long RESTORE_GAP = 1L << 40;

    /** Reads a command as {@link Command#writeTo} wrote it; consumes the whole buffer. */
    Command<?> decode(ByteBuffer encoded);

    /**
     * Decides a command: makes its changes and returns its outcome. A pure function of its arguments: no clock, no I/O but the
     * state, no thread, no randomness, no mutable field. An expected failure (ENOENT, EEXIST) is an outcome, before which the
     * machine discards its changes; an exception is a bug and halts the replica.
     *
     * @param state as earlier commands left it
     */
    <O> O decide(Transaction state, Command<O> command);

    /** Whether a retry of the command gets this outcome again. If not, the command must have changed nothing, and is decided anew. */
    default boolean isFinal(Object outcome) {
        return true;
    }

    /**
     * Changes the state for a new feature level, once, before the first command of that level. Takes constant time: records of
     * earlier levels are converted as they are used.
     *
     * @param state its context has the new level
     * @param previousLevel the level before; it can be more than one level lower
     */
    default void upgrade(Transaction state, int previousLevel) {}

    /**
     * Prepares a state that was restored from a backup for its first command, so that IDs issued after the backup are
     * not issued again. Takes constant time.
     */
    default void restored(Transaction state) {}

    /** Removes the next records of deleted snapshots, and releases what they refer to. Takes bounded time. */
    default void sweepHistory(Transaction state) {
        throw new IllegalStateException("this state machine keeps no history");
    }
}
