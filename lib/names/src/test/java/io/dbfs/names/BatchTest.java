package io.dbfs.names;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.dbfs.machine.BatchCommand;
import io.dbfs.machine.BatchCommand.Item;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.machine.KvStore;
import io.dbfs.machine.MessageCommand;
import io.dbfs.machine.Proposal;
import io.dbfs.machine.StateMachine;
import io.dbfs.machine.StateView;
import io.dbfs.machine.changes.ChangeLogReader;
import io.dbfs.machine.memory.LocalGroup;
import io.dbfs.machine.memory.MemoryKvStore;
import io.dbfs.proto.Change;
import io.dbfs.proto.CreateOperation;
import io.dbfs.proto.InodeType;
import io.dbfs.proto.NameOperation;
import io.dbfs.proto.NameOutcome;
import io.dbfs.proto.NamesCommand;
import io.dbfs.proto.StampedNameOperation;
import io.dbfs.testing.Seeds;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Commands in batches do what they do one by one. */
final class BatchTest {
    private static final int COMMANDS = 5000;
    private static final int BATCH_MAX = 40;
    private static final int ORPHANS = 7;

    private final MemoryKvStore singles = new MemoryKvStore();
    private final MemoryKvStore batches = new MemoryKvStore();
    private final LocalGroup oneByOne = group(singles);
    private final LocalGroup batched = group(batches);
    private long nanos = 1000;

    private static LocalGroup group(MemoryKvStore store) {
        LocalGroup group =
                new LocalGroup(new SupernodeMachine(), store, () -> Instant.ofEpochSecond(0, 1), FeatureLevel.NEWEST);
        group.propose(command(NamesCommand.newBuilder()
                        .setConfirmReleased(io.dbfs.proto.ConfirmReleasedCommand.getDefaultInstance())))
                .join();
        return group;
    }

    @AfterEach
    void close() {
        oneByOne.close();
        batched.close();
    }

    @Test
    void aBatchLeavesTheStateAndOutcomesOfItsCommands() {
        long seed = Seeds.ofRun();
        System.out.println("seed " + seed);
        SplittableRandom random = new SplittableRandom(seed);
        RandomOperations operations = new RandomOperations(random);
        for (int done = 0; done < COMMANDS; ) {
            List<Item<NameOutcome>> items = new ArrayList<>();
            List<Optional<NameOutcome>> expected = new ArrayList<>();
            for (int i = random.nextInt(1, BATCH_MAX); i > 0; i--, done++) {
                Item<NameOutcome> item = item(operations.next(), Optional.empty());
                items.add(item);
                Optional<NameOutcome> outcome = oneByOne.proposeBatch(new BatchCommand<>(List.of(item)))
                        .join()
                        .outcomes()
                        .get(0);
                expected.add(outcome);
                operations.add(outcome.orElseThrow());
            }
            assertEquals(
                    expected,
                    batched.proposeBatch(new BatchCommand<>(items)).join().outcomes(),
                    "seed " + seed);
            assertEquals(dump(singles), dump(batches), "seed " + seed);
        }
        assertEquals(changes(singles), changes(batches), "the change log has a batch's commands; seed " + seed);
    }

    private static List<Change> changes(MemoryKvStore store) {
        List<Change> all = new ArrayList<>();
        try (StateView view = store.view(KvStore.NEWEST)) {
            ChangeLogReader.of(view).orElseThrow().read(0, (index, changes) -> all.addAll(changes));
        }
        assertFalse(all.isEmpty());
        return all;
    }

    @Test
    void aBatchEndsBeforeTheFirstOutcomeThatWasNotPredicted() {
        NameOutcome made = predict(create("a"));
        NameOutcome other = predict(create("b"));

        BatchCommand.Outcome<NameOutcome> outcome = batched.proposeBatch(new BatchCommand<>(List.of(
                        item(create("a"), Optional.of(made)),
                        item(create("b"), Optional.of(made)),
                        item(create("c"), Optional.empty()))))
                .join();

        assertEquals(List.of(Optional.of(made)), outcome.outcomes());
        assertTrue(outcome.deviation().isPresent());
        assertEquals(other.getInode().getId(), made.getInode().getId(), "each was predicted for an empty directory");
        assertEquals(1, entries(), "neither b nor c exists");
    }

    /** The outcome of an operation on the state before the batch, which is then as it was. */
    private NameOutcome predict(NameOperation.Builder operation) {
        MemoryKvStore copy = new MemoryKvStore();
        try (LocalGroup elsewhere = group(copy)) {
            long before = nanos;
            NameOutcome outcome = elsewhere
                    .proposeBatch(new BatchCommand<>(List.of(item(operation, Optional.empty()))))
                    .join()
                    .outcomes()
                    .get(0)
                    .orElseThrow();
            nanos = before;
            return outcome;
        }
    }

    private int entries() {
        try (StateView view = batches.view(KvStore.NEWEST)) {
            return new io.dbfs.names.state.NamesReader(view)
                    .entriesAfter(io.dbfs.common.InodeId.ROOT, 0, 10)
                    .size();
        }
    }

    private static NameOperation.Builder create(String name) {
        return NameOperation.newBuilder()
                .setCreate(CreateOperation.newBuilder()
                        .setParent(1)
                        .setName(ByteString.copyFromUtf8(name))
                        .setType(InodeType.FIFO));
    }

    private Item<NameOutcome> item(NameOperation.Builder operation, Optional<NameOutcome> predicted) {
        StampedNameOperation stamped = StampedNameOperation.newBuilder()
                .setOperation(operation)
                .setHomeCluster(1)
                .build();
        return new Item<>(command(NamesCommand.newBuilder().setOperation(stamped)), ++nanos, predicted);
    }

    private static Proposal<NameOutcome> command(NamesCommand.Builder command) {
        return Proposal.idempotent(new MessageCommand<>(command.build(), NameOutcome.getDefaultInstance()));
    }

    /** All records, but of orphans the keys alone: their values have the number of the command. */
    private static List<String> dump(MemoryKvStore store) {
        List<String> lines = new ArrayList<>();
        try (StateView view = store.view(KvStore.NEWEST)) {
            view.scan(new byte[0], new byte[0], (key, value) -> {
                if (key[0] > 0 && key[0] < StateMachine.RESERVED_FROM) {
                    lines.add(HexFormat.of().formatHex(key)
                            + (key[0] == ORPHANS ? "" : HexFormat.of().formatHex(value)));
                }
                return true;
            });
        }
        return lines;
    }
}
