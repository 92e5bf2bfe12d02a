package io.dbfs.machine.runtime;

import io.dbfs.machine.Proposal;
import io.dbfs.machine.StateMachine;
import io.dbfs.machine.Transaction;
import java.nio.ByteBuffer;
import java.util.Optional;

/** One command. The result is its outcome; empty for a repeated command whose outcome has expired. */
public record CommandEntry<O>(long timeNanos, Proposal<O> proposal) implements LogEntry<Optional<O>> {
    static final byte KIND = 1;

    @Override
    public ByteBuffer encode() {
        ByteBuffer out = ByteBuffer.allocate(1 + Long.BYTES + ProposalFormat.bytes(proposal))
                .put(KIND)
                .putLong(timeNanos);
        ProposalFormat.write(proposal, out);
        return out.flip();
    }

    static CommandEntry<?> decode(ByteBuffer in, StateMachine machine) {
        long timeNanos = in.getLong();
        return new CommandEntry<>(timeNanos, ProposalFormat.read(in, machine));
    }

    @Override
    public Optional<O> apply(Transaction changes, CommandProcessor processor) {
        return processor.process(changes, proposal);
    }
}
