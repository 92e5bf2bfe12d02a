package io.dbfs.machine;

import java.util.List;
import java.util.Optional;

/**
 * Several commands in one log entry. Each sees the changes of the preceding ones, and can fail individually. They take
 * effect in one commit.
 */
public record BatchCommand<O>(List<Item<O>> items) {
    public BatchCommand {
        items = List.copyOf(items);
        if (items.isEmpty() || items.size() > ApplyContext.COMMANDS_MAX) {
            throw new IllegalArgumentException(
                    "commands of a batch: " + items.size() + " (expected: 1 to " + ApplyContext.COMMANDS_MAX + ")");
        }
    }

    /** Returns a batch that applies all of these commands, regardless of their outcomes. */
    public static <O> BatchCommand<O> of(List<Proposal<O>> proposals) {
        return new BatchCommand<>(proposals.stream()
                .map(proposal -> new Item<>(proposal, 0, Optional.empty()))
                .toList());
    }

    /**
     * A command of a batch.
     *
     * @param timeNanos when it was given, in nanoseconds since the epoch; 0: when the batch was proposed
     * @param predicted the outcome that its proposer has decided already. If it differs, neither this command nor a later one of
     *     the batch is applied.
     */
    public record Item<O>(Proposal<O> proposal, long timeNanos, Optional<O> predicted) {}

    /**
     * Outcomes of a batch.
     *
     * @param outcomes of the applied commands, in order; empty for a repeated command whose outcome has expired
     * @param deviation the outcome of the first command that was not as predicted, if that ended the batch
     */
    public record Outcome<O>(List<Optional<O>> outcomes, Optional<O> deviation) {
        public Outcome {
            outcomes = List.copyOf(outcomes);
        }
    }
}
