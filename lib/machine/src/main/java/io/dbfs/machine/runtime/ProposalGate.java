package io.dbfs.machine.runtime;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.dbfs.proto.HistoryCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.LongFunction;

/**
 * Delays a leader's proposals between the two log entries of a snapshot, so that no other entry comes between them. It reopens by
 * itself if the second entry does not arrive. Thread-safe.
 */
public final class ProposalGate {
    private static final long HOLD_MILLIS_MAX = 2000;

    private final LongFunction<Executor> afterMillis;

    @GuardedBy("this")
    private final List<Runnable> waiting = new ArrayList<>();

    @GuardedBy("this")
    private boolean closed;

    @GuardedBy("this")
    private long closings;

    /** @param afterMillis returns an executor that runs its tasks after a delay */
    public ProposalGate(LongFunction<Executor> afterMillis) {
        this.afterMillis = afterMillis;
    }

    /**
     * Appends an entry now, or when the gate reopens.
     *
     * @param append passes the entry to the log without blocking; entries are logged in the order of these calls
     */
    public synchronized void submit(LogEntry<?> entry, Runnable append) {
        HistoryCommand command =
                entry instanceof HistoryEntry history ? history.command() : HistoryCommand.getDefaultInstance();
        if (command.hasPrepare()) {
            open();
            append.run();
            closed = true;
            long closing = ++closings;
            long millis = Integer.toUnsignedLong(command.getPrepare().getHoldMillis());
            afterMillis.apply(Math.min(millis, HOLD_MILLIS_MAX)).execute(() -> expire(closing));
        } else if (command.hasCut()) {
            append.run();
            open();
        } else if (closed) {
            waiting.add(append);
        } else {
            append.run();
        }
    }

    /** Appends the delayed entries, and delays no further ones. */
    public synchronized void open() {
        closed = false;
        waiting.forEach(Runnable::run);
        waiting.clear();
    }

    private synchronized void expire(long closing) {
        if (closing == closings) {
            open();
        }
    }
}
