package io.dbfs.client.connection;

import io.dbfs.client.model.OperationId;
import java.util.function.Function;
import java.util.function.LongSupplier;

/** Assigns ids to operations at one group, under the mount's current session. Thread-safe. */
final class OpStamps {
    private final LongSupplier session;
    private final long timeoutNanos;
    private volatile OpSequencer sequencer;

    OpStamps(LongSupplier session, long timeoutNanos) {
        this.session = session;
        this.timeoutNanos = timeoutNanos;
        this.sequencer = new OpSequencer(session.getAsLong());
    }

    /** Runs {@code operation} with a new id, which stays the same for all its retries. */
    <A> A with(Function<OperationId, A> operation) {
        OpSequencer numbers = current();
        OperationId op = numbers.next(timeoutNanos);
        try {
            return operation.apply(op);
        } finally {
            numbers.answered(op);
        }
    }

    private OpSequencer current() {
        long client = session.getAsLong();
        OpSequencer numbers = sequencer;
        return numbers.client() == client ? numbers : renew(client);
    }

    private synchronized OpSequencer renew(long client) {
        if (sequencer.client() != client) {
            sequencer = new OpSequencer(client);
        }
        return sequencer;
    }
}
