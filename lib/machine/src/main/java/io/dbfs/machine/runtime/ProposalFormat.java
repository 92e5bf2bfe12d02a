package io.dbfs.machine.runtime;

import io.dbfs.machine.Proposal;
import io.dbfs.machine.StateMachine;
import java.nio.ByteBuffer;

/** The form of a proposal in the log: its idempotency key, then the command up to the end of the buffer. */
final class ProposalFormat {
    private static final int KEY_BYTES = 3 * Long.BYTES;

    private ProposalFormat() {}

    static int bytes(Proposal<?> proposal) {
        return KEY_BYTES + proposal.command().encodedBytes();
    }

    static void write(Proposal<?> proposal, ByteBuffer out) {
        out.putLong(proposal.client()).putLong(proposal.sequence()).putLong(proposal.acknowledgedBelow());
        proposal.command().writeTo(out);
    }

    static Proposal<?> read(ByteBuffer in, StateMachine machine) {
        long client = in.getLong();
        long sequence = in.getLong();
        long acknowledgedBelow = in.getLong();
        return new Proposal<>(client, sequence, acknowledgedBelow, machine.decode(in));
    }
}
