package io.dbfs.client.connection;

import com.google.protobuf.MessageLite;
import io.dbfs.client.codec.CommandCall;
import io.dbfs.client.model.OperationId;
import io.dbfs.client.takeover.OperationRecords;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.concurrent.CallDeadline;
import io.dbfs.common.takeover.Intent;
import io.dbfs.common.takeover.KeptRecord;
import io.dbfs.common.takeover.RecordKind;
import io.dbfs.rpc.leader.GroupCalls;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Assigns ids to operations at one group, under the mount's current session. Thread-safe. */
final class OpStamps {
    private static final Set<Errno> UNKNOWN_OUTCOME = Set.of(Errno.ETIMEDOUT, Errno.EIO, Errno.EINTR);

    private final LongSupplier session;
    private final Supplier<CallDeadline> deadline;
    private final OperationRecords records;
    private final long group;
    private final Runnable invalidateCache;
    private volatile OpSequencer sequencer;

    /**
     * @param group as in {@link OperationRecords}
     * @param invalidateCache runs before an outcome of an earlier daemon is returned, which is too old to be cached
     */
    OpStamps(
            LongSupplier session,
            Supplier<CallDeadline> deadline,
            OperationRecords records,
            long group,
            Runnable invalidateCache) {
        this.session = session;
        this.deadline = deadline;
        this.records = records;
        this.group = group;
        this.invalidateCache = invalidateCache;
        this.sequencer = begin(session.getAsLong());
    }

    private OpSequencer begin(long client) {
        return new OpSequencer(client, records.sequence(group, client));
    }

    /** Executes a command exactly once for an intent, even if an earlier daemon has sent it. */
    <R> R once(Intent intent, GroupCalls calls, CommandCall<?, R> command) {
        return stamp(intent, command).sendAndEnd(calls, command);
    }

    /** Returns the outcome of the next such command that an earlier daemon has sent for an intent. */
    <R> Optional<R> earlier(Intent intent, GroupCalls calls, CommandCall<?, R> command) {
        return inheritedStamp(intent, command).map(stamp -> stamp.sendAndEnd(calls, command));
    }

    /** Returns the id that an earlier daemon has given this command of an intent, or else a new one. */
    Stamp stamp(Intent intent, CommandCall<?, ?> command) {
        return inheritedStamp(intent, command).orElseGet(() -> {
            OpSequencer numbers = current();
            OperationId id = next(numbers);
            try {
                KeptRecord record = intent.isKept()
                        ? records.sending(intent, group, command.fingerprint().getAsLong(), id)
                        : KeptRecord.NONE;
                return new Stamp(intent, id, record, numbers);
            } catch (RuntimeException e) {
                numbers.answered(id);
                throw e;
            }
        });
    }

    private Optional<Stamp> inheritedStamp(Intent intent, CommandCall<?, ?> command) {
        if (!intent.hasEarlierEffects()) {
            return Optional.empty();
        }
        return intent.takeEarlier(RecordKind.OPERATION, command.fingerprint().getAsLong())
                .map(record -> new Stamp(intent, OperationRecords.idOf(record), record, null));
    }

    /** The id of one command, which can be sent any number of times until {@link #end}. */
    final class Stamp {
        private final Intent intent;
        private final OperationId id;
        private final KeptRecord record;
        /** The source of the id; null if an earlier daemon has issued it. */
        private final @Nullable OpSequencer numbers;

        private Stamp(Intent intent, OperationId id, KeptRecord record, @Nullable OpSequencer numbers) {
            this.intent = intent;
            this.id = id;
            this.record = record;
            this.numbers = numbers;
        }

        <M extends MessageLite, R> R send(GroupCalls calls, CommandCall<M, R> command) {
            if (!intent.isKept()) {
                return calls.call(command.with(id));
            }
            return intent.takeEarlier(RecordKind.OUTCOME, record.order())
                    .map(reply -> command.translation().apply(reply.parse(command.parser())))
                    .orElseGet(() -> calls.call(command.request().apply(id).map(reply -> {
                        records.received(intent, record, reply);
                        return command.translation().apply(reply);
                    })));
        }

        private <R> R sendAndEnd(GroupCalls calls, CommandCall<?, R> command) {
            try {
                return send(calls, command);
            } catch (FsException e) {
                failed(e);
                throw e;
            } finally {
                end();
            }
        }

        /** Records the final failure of the command. */
        void failed(FsException failure) {
            if (!UNKNOWN_OUTCOME.contains(failure.errno())) {
                // A refused command has had no effect, so a successor may try it afresh.
                record.erase();
            }
        }

        /** See {@link OpSequencer#suspend}. */
        void suspend(Runnable resume) {
            if (numbers != null) {
                numbers.suspend(id, resume);
            }
        }

        /** Lets the group forget the outcome. */
        void end() {
            if (numbers == null) {
                sequencer.repeated(id);
                invalidateCache.run();
            } else {
                record.release();
                numbers.answered(id);
            }
        }
    }

    /** Runs {@code operation} with a new id, which stays the same for all its retries. */
    <A> A with(Function<OperationId, A> operation) {
        OpSequencer numbers = current();
        OperationId op = next(numbers);
        try {
            return operation.apply(op);
        } finally {
            numbers.answered(op);
        }
    }

    private OperationId next(OpSequencer numbers) {
        return deadline.get().call("the servers", left -> numbers.next(left.toNanos()));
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
