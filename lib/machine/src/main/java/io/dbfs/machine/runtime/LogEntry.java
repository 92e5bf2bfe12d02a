package io.dbfs.machine.runtime;

import io.dbfs.machine.StateMachine;
import io.dbfs.machine.Transaction;
import java.nio.ByteBuffer;

/**
 * An entry of the Raft log. Its first byte is its kind, and a replica halts at a kind that it does not know.
 *
 * @param <R> the result for the proposer
 */
public sealed interface LogEntry<R> permits CommandEntry, BatchEntry, LevelEntry, ChangeLogEntry, HistoryEntry {
    /** Time of the proposal by its leader's clock, in nanoseconds since the epoch. */
    long timeNanos();

    /** The entry's form in the log. */
    ByteBuffer encode();

    /** Makes the entry's changes in the transaction. */
    R apply(Transaction changes, CommandProcessor processor);

    /** Decodes the buffer's remaining bytes without changing its position. */
    static LogEntry<?> decode(ByteBuffer encoded, StateMachine machine) {
        ByteBuffer in = encoded.duplicate();
        byte kind = in.get();
        return switch (kind) {
            case CommandEntry.KIND -> CommandEntry.decode(in, machine);
            case BatchEntry.KIND -> BatchEntry.decode(in, machine);
            case LevelEntry.KIND -> LevelEntry.decode(in);
            case ChangeLogEntry.KIND -> ChangeLogEntry.decode(in);
            case HistoryEntry.KIND -> HistoryEntry.decode(in);
            default ->
                throw new IllegalArgumentException("log entry of kind " + kind + " (expected: 1 to " + HistoryEntry.KIND
                        + "; a newer version wrote it)");
        };
    }
}
