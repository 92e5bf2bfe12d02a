package io.dbfs.machine;

/**
 * A command with its idempotency key.
 *
 * @param client 0: an idempotent command, whose outcome is not stored
 * @param sequence increments from 1 for each client
 * @param acknowledgedBelow the client has received the outcomes of all lower sequence numbers
 */
public record Proposal<O>(long client, long sequence, long acknowledgedBelow, Command<O> command) {
    public Proposal {
        if (command.encodedBytes() > Command.BYTES_MAX) {
            throw new IllegalArgumentException(
                    "command's bytes: " + command.encodedBytes() + " (expected: <= " + Command.BYTES_MAX + ")");
        }
    }

    /** An idempotent command. */
    public static <O> Proposal<O> idempotent(Command<O> command) {
        return new Proposal<>(0, 0, 0, command);
    }
}
