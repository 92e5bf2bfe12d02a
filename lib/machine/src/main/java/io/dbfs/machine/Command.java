package io.dbfs.machine;

import java.nio.ByteBuffer;

/**
 * A command of a state machine. Must not change once it is proposed.
 *
 * @param <O> the outcome for the proposer
 */
public interface Command<O> {
    /** A command of this size fits into one message between replicas, with its envelope. */
    int BYTES_MAX = 8 << 20;

    /** Bytes that {@link #writeTo} writes, at most {@link #BYTES_MAX}. */
    int encodedBytes();

    /** Writes the form that {@link StateMachine#decode} reads. */
    void writeTo(ByteBuffer out);

    /** The outcome with its type. An outcome of another type is a bug of the machine, and throws {@link ClassCastException}. */
    O typed(Object outcome);

    /** Encodes outcomes, which are stored for a retry of the command. */
    Codec<O> outcomes();
}
