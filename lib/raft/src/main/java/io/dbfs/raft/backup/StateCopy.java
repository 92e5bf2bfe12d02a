package io.dbfs.raft.backup;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.dbfs.machine.StateMachine;
import io.dbfs.machine.StateView;
import io.dbfs.proto.ReadStateReply;
import io.dbfs.proto.StateRecord;
import io.dbfs.proto.StateRecords;
import java.util.Arrays;

/** A view of a group's state that is being read for a backup. Thread-safe. */
final class StateCopy {
    /** A reply ends with the record that exceeds it. */
    private static final int REPLY_BYTES = 1 << 20;

    private static final byte[] ALL = {};

    private final StateView view;
    private final long term;
    private final ReleasePause pause;
    private boolean paused = true;
    private boolean closed;
    private volatile long lastUseNanos;

    /**
     * @param view is closed by {@link #close}
     * @param pause a pause that has already begun
     */
    StateCopy(StateView view, long term, ReleasePause pause, long nowNanos) {
        this.view = view;
        this.term = term;
        this.pause = pause;
        this.lastUseNanos = nowNanos;
    }

    /** The term in which it was opened. */
    long term() {
        return term;
    }

    long lastUseNanos() {
        return lastUseNanos;
    }

    /** Whether nothing has been read yet. */
    synchronized boolean isUnread() {
        return paused;
    }

    /** The records after a key, without those of the change log: their positions belong to the log of this group alone. */
    synchronized ReadStateReply read(ByteString after, long nowNanos) {
        if (closed) {
            throw BackupService.notOpen();
        }
        lastUseNanos = nowNanos;
        endPause();
        StateRecords.Builder records = StateRecords.newBuilder();
        boolean[] more = new boolean[1];
        long[] bytes = new long[1];
        // The shortest key after it.
        byte[] from = after.isEmpty() ? ALL : Arrays.copyOf(after.toByteArray(), after.size() + 1);
        view.scan(ALL, from, (key, value) -> {
            if (key[0] >= StateMachine.RESERVED_FROM) {
                return false;
            }
            more[0] = bytes[0] >= REPLY_BYTES;
            if (!more[0]) {
                bytes[0] += key.length + value.length;
                records.addRecords(StateRecord.newBuilder()
                        .setKey(UnsafeByteOperations.unsafeWrap(key))
                        .setValue(UnsafeByteOperations.unsafeWrap(value)));
            }
            return !more[0];
        });
        return ReadStateReply.newBuilder().setRecords(records).setEnd(!more[0]).build();
    }

    synchronized void close() {
        endPause();
        if (!closed) {
            closed = true;
            view.close();
        }
    }

    private void endPause() {
        if (paused) {
            paused = false;
            pause.end();
        }
    }
}
