package io.dbfs.machine.runtime;

import io.dbfs.machine.ApplyContext;
import io.dbfs.machine.BatchCommand;
import io.dbfs.machine.BatchCommand.Item;
import io.dbfs.machine.Proposal;
import io.dbfs.machine.StateMachine;
import io.dbfs.machine.Transaction;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A batch of commands. Since {@link io.dbfs.machine.FeatureLevel#LOCAL_DECISIONS}. */
public record BatchEntry<O>(long timeNanos, BatchCommand<O> batch) implements LogEntry<BatchCommand.Outcome<O>> {
    static final byte KIND = 2;

    /** Time, length of the prediction, length of the proposal. */
    private static final int ITEM_HEADER_BYTES = Long.BYTES + 2 * Integer.BYTES;

    private static final int NOT_PREDICTED = -1;

    @Override
    public ByteBuffer encode() {
        List<Optional<byte[]>> predictions =
                batch.items().stream().map(BatchEntry::prediction).toList();
        int bytes = 1 + Long.BYTES + Integer.BYTES;
        for (int at = 0; at < predictions.size(); at++) {
            bytes += ITEM_HEADER_BYTES
                    + predictions.get(at).map(prediction -> prediction.length).orElse(0)
                    + ProposalFormat.bytes(batch.items().get(at).proposal());
        }
        ByteBuffer out = ByteBuffer.allocate(bytes)
                .put(KIND)
                .putLong(timeNanos)
                .putInt(batch.items().size());
        for (int at = 0; at < predictions.size(); at++) {
            write(batch.items().get(at), predictions.get(at), out);
        }
        return out.flip();
    }

    private static <O> Optional<byte[]> prediction(Item<O> item) {
        return item.predicted()
                .map(outcome -> item.proposal().command().outcomes().encode(outcome));
    }

    private static void write(Item<?> item, Optional<byte[]> prediction, ByteBuffer out) {
        out.putLong(item.timeNanos())
                .putInt(prediction.map(bytes -> bytes.length).orElse(NOT_PREDICTED))
                .putInt(ProposalFormat.bytes(item.proposal()));
        prediction.ifPresent(out::put);
        ProposalFormat.write(item.proposal(), out);
    }

    static BatchEntry<?> decode(ByteBuffer in, StateMachine machine) {
        long timeNanos = in.getLong();
        int count = in.getInt();
        List<Item<Object>> items = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            items.add(readItem(in, machine));
        }
        return new BatchEntry<>(timeNanos, new BatchCommand<>(items));
    }

    @SuppressWarnings("unchecked") // Each outcome is only compared with those of its own command.
    private static Item<Object> readItem(ByteBuffer in, StateMachine machine) {
        long timeNanos = in.getLong();
        int predictionBytes = in.getInt();
        int proposalBytes = in.getInt();
        byte[] prediction = new byte[Math.max(0, predictionBytes)];
        in.get(prediction);
        Proposal<Object> proposal =
                (Proposal<Object>) ProposalFormat.read(in.slice(in.position(), proposalBytes), machine);
        in.position(in.position() + proposalBytes);
        return new Item<>(
                proposal,
                timeNanos,
                predictionBytes == NOT_PREDICTED
                        ? Optional.empty()
                        : Optional.of(proposal.command().outcomes().decode(prediction)));
    }

    @Override
    public BatchCommand.Outcome<O> apply(Transaction changes, CommandProcessor processor) {
        List<Optional<O>> outcomes = new ArrayList<>(batch.items().size());
        ApplyContext at = changes.at();
        long nanos = 0;
        for (Item<O> item : batch.items()) {
            nanos = Math.max(nanos, item.timeNanos() == 0 ? at.timeNanos() : item.timeNanos());
            Transaction own = new Transaction(changes, at.with(outcomes.size(), nanos));
            Optional<O> outcome = processor.process(own, item.proposal());
            if (item.predicted().isPresent() && !item.predicted().equals(outcome)) {
                return new BatchCommand.Outcome<>(outcomes, outcome);
            }
            own.mergeInto(changes);
            outcomes.add(outcome);
        }
        return new BatchCommand.Outcome<>(outcomes, Optional.empty());
    }
}
