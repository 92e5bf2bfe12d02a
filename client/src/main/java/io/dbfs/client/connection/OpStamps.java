package io.dbfs.client.connection;

import com.google.protobuf.MessageLite;
import io.dbfs.client.codec.CommandCall;
import io.dbfs.client.kept.OperationRecords;
import io.dbfs.client.model.OperationId;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.kept.Intent;
import io.dbfs.common.kept.KeptRecord;
import io.dbfs.common.kept.RecordKind;
import io.dbfs.rpc.leader.GroupCalls;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongSupplier;

/** Assigns ids to operations at one group, under the mount's current session. Thread-safe. */
final class OpStamps {
    private static final Set<Errno> UNKNOWN_OUTCOME = Set.of(Errno.ETIMEDOUT, Errno.EIO, Errno.EINTR);

    private final LongSupplier session;
    private final long timeoutNanos;
    private final OperationRecords records;
    private final long group;
    private final Runnable invalidateCache;
    private volatile OpSequencer sequencer;

    /**
     * @param group as in {@link OperationRecords}
     * @param invalidateCache runs before an outcome of an earlier daemon is returned, which is too old to be cached
     */
    OpStamps(LongSupplier session, long timeoutNanos, OperationRecords records, long group, Runnable invalidateCache) {
        this.session = session;
        this.timeoutNanos = timeoutNanos;
        this.records = records;
        this.group = group;
        this.invalidateCache = invalidateCache;
        this.sequencer = begin(session.getAsLong());
    }

    private OpSequencer begin(long client) {
        return new OpSequencer(client, records.sequence(group, client));
    }

    /** Executes a command exactly once for the current {@link Intent}, even if an earlier daemon has sent it. */
    <R> R once(GroupCalls calls, CommandCall<?, R> command) {
        if (!Intent.current().isKept()) {
            return with(id -> calls.call(command.with(id)));
        }
        return earlier(calls, command)
                .orElseGet(() -> with(id -> {
                    KeptRecord operation =
                            records.sending(group, command.fingerprint().getAsLong(), id);
                    try {
                        return send(calls, command, id, operation);
                    } finally {
                        operation.release();
                    }
                }));
    }

    /** Returns the outcome of the next such command that an earlier daemon has sent for the current {@link Intent}. */
    <M extends MessageLite, R> Optional<R> earlier(GroupCalls calls, CommandCall<M, R> command) {
        Intent intent = Intent.current();
        if (!intent.hasEarlierEffects()) {
            return Optional.empty();
        }
        return intent.takeEarlier(RecordKind.OPERATION, command.fingerprint().getAsLong())
                .map(operation -> {
                    OperationId id = OperationRecords.idOf(operation);
                    try {
                        return intent.takeEarlier(RecordKind.OUTCOME, operation.order())
                                .map(reply -> command.translation().apply(reply.parse(command.parser())))
                                .orElseGet(() -> send(calls, command, id, operation));
                    } finally {
                        sequencer.repeated(id);
                        invalidateCache.run();
                    }
                });
    }

    private <M extends MessageLite, R> R send(
            GroupCalls calls, CommandCall<M, R> command, OperationId id, KeptRecord operation) {
        try {
            return calls.call(command.request().apply(id).map(reply -> {
                records.received(operation, reply);
                return command.translation().apply(reply);
            }));
        } catch (FsException e) {
            if (!UNKNOWN_OUTCOME.contains(e.errno())) {
                // A refused command has had no effect, so a successor may try it afresh.
                operation.erase();
            }
            throw e;
        }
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
            sequencer = begin(client);
        }
        return sequencer;
    }
}
