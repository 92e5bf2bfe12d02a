package io.dbfs.machine.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.machine.Command;
import io.dbfs.machine.Proposal;
import io.dbfs.machine.StateMachine;
import io.dbfs.machine.StateReader;
import io.dbfs.machine.Transaction;
import io.dbfs.machine.memory.BytesMachine;
import io.dbfs.machine.memory.LocalGroup;
import io.dbfs.machine.memory.MemoryKvStore;
import io.dbfs.machine.memory.SnapshotModel;
import io.dbfs.proto.Cut;
import io.dbfs.proto.HistoryCommand;
import io.dbfs.proto.HistoryOutcome;
import io.dbfs.proto.PrepareCut;
import io.dbfs.testing.Seeds;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The history of a machine whose commands are "put KEY VALUE", "delete KEY", "clear PREFIX" and "fill COUNT VALUE". */
final class HistoryTest {
    private static final History HISTORY = new History(key -> key[0] == 'a' || key[0] == 'b');

    private final MemoryKvStore store = new MemoryKvStore();

    /** How often each value is saved, according to the references. */
    private final Map<String, Integer> saved = new HashMap<>();

    private final LocalGroup group = new LocalGroup(new Machine(), store, InstantSource.fixed(Instant.EPOCH));
    private final SnapshotModel model =
            new SnapshotModel(group, HISTORY, List.of((int) 'a', (int) 'b'), (key, value) -> value);
    private final SplittableRandom random = new SplittableRandom(Seeds.ofRun());

    @AfterEach
    void close() {
        group.close();
    }

    @Test
    void everySnapshotEqualsItsCopyUnderRandomChangesAndDeletions() {
        for (int step = 0; step < 6000; step++) {
            changeAtRandom();
            model.step(random);
        }
        model.deleteAll();
        assertEquals(Map.of(), saved);
    }

    private void changeAtRandom() {
        // Keys have different lengths and are prefixes of each other. Few values make a key return to an earlier one.
        String key = "abc".charAt(random.nextInt(3)) + Integer.toString(random.nextInt(60), 4);
        int kind = random.nextInt(50);
        run(
                kind == 0
                        ? "clear " + key.substring(0, 2)
                        : kind < 20 ? "delete " + key : "put " + key + " " + random.nextInt(3));
    }

    @Test
    void snapshotsStayIntactWhileASweepOfSeveralStepsOverlapsWithChangesAndDeletions() {
        for (int round = 0; round < 12; round++) {
            run("fill " + random.nextInt(1000, 2500) + " " + round);
            model.take();
            run("fill " + random.nextInt(1000, 2500) + " x" + round);
            if (model.epochs().size() > 2) {
                model.forget(
                        List.of(model.epochs().get(random.nextInt(model.epochs().size()))));
            }
            model.sweep();
            model.check(random);
        }
        model.deleteAll();
        assertEquals(Map.of(), saved);
    }

    @Test
    void aShortScanReadsNeitherTheOtherEpochsOfAKeyNorTheRestOfTheHistory() {
        List<Long> epochs = new ArrayList<>();
        for (int round = 0; round < 60; round++) {
            run("fill 200 " + round);
            epochs.add(model.take());
        }
        for (int round : List.of(0, 30, 59)) {
            int[] visited = {0};
            StateReader counting = new StateReader() {
                @Override
                public Optional<byte[]> get(byte[] key) {
                    return store.live().get(key);
                }

                @Override
                public void scan(byte[] prefix, byte[] from, Visitor visitor) {
                    store.live().scan(prefix, from, (key, value) -> {
                        visited[0]++;
                        return visitor.visit(key, value);
                    });
                }
            };
            StateReader past = HISTORY.at(counting, epochs.get(round));
            List<String> values = new ArrayList<>();
            past.scan(bytes("a"), bytes("a"), (key, value) -> values.add(text(value)) && values.size() < 3);
            assertEquals(Collections.nCopies(3, Integer.toString(round)), values);
            assertTrue(visited[0] < 400, () -> visited[0] + " records were read");
        }
    }

    @Test
    void aSweepTakesBoundedSteps() {
        run("fill 3500 old");
        model.take();
        run("clear a");
        model.forget(model.epochs());
        assertEquals(4, model.sweepAll());
    }

    @Test
    void aKeyThatComesAndGoesLeavesNothing() {
        long first = model.take();
        run("put a1 temporary");
        run("delete a1");
        assertEquals(0, History.summary(store.live()).getBytes());

        run("put a2 short-lived");
        long second = model.take();
        run("delete a2");
        model.forget(List.of(second));
        model.sweepAll();
        assertEquals(0, History.summary(store.live()).getBytes());
        assertEquals(List.of(first), Epochs.living(store.live()));
    }

    @Test
    void aCutIsRefusedUnlessItDirectlyFollowsItsPreparationAndHasANewEpoch() {
        long used = model.take();
        long index = prepare();
        run("put c1 between");
        assertEquals(Errno.EAGAIN.code(), cut(used + 1, index).getRefusal().getErrno());
        assertEquals(Errno.EAGAIN.code(), cut(used, prepare()).getRefusal().getErrno());
        assertEquals(List.of(used), Epochs.living(store.live()));
    }

    @Test
    void anEpochThatIsUnknownOrDeletedIsNeverServedFromTheLiveState() {
        long epoch = model.take();
        model.forget(List.of(epoch));
        for (long missing : List.of(epoch, epoch + 1)) {
            assertEquals(
                    Errno.ESTALE,
                    assertThrows(FsException.class, () -> HISTORY.at(store.live(), missing))
                            .errno());
        }
    }

    @Test
    void theForecastOfADeletionIncludesExactlyTheValuesThatItReleases() {
        for (int round = 0; round < 40; round++) {
            for (int step = 0; step < 4; step++) {
                model.take();
                IntStream.range(0, 40).forEach(change -> changeAtRandom());
            }
            Set<Long> deleted = model.epochs().stream()
                    .filter(epoch -> random.nextInt(3) > 0)
                    .collect(Collectors.toSet());
            Map<String, Integer> expected = new HashMap<>(saved);
            ByteString next = HistoryQueries.released(
                    store.live(),
                    deleted,
                    ByteString.EMPTY,
                    (key, value) -> value.ifPresent(bytes -> count(expected, key, bytes, -1)));
            assertEquals(ByteString.EMPTY, next);
            model.forget(List.copyOf(deleted));
            model.sweepAll();
            assertEquals(expected, saved);
        }
    }

    @Test
    void pagesOfChangedKeysListEachKeyOnceAlthoughASweepMovesRecords() {
        long first = model.take();
        run("fill 1500 one");
        long second = model.take();
        run("fill 2600 two");
        List<String> keys = new ArrayList<>();
        ByteString after = ByteString.EMPTY;
        do {
            HistoryQueries.Page page = HistoryQueries.changed(store.live(), first, 0, List.of(bytes("a")), after);
            page.keys().forEach(key -> keys.add(text(key)));
            after = page.next();
            model.forget(List.of(second));
            model.sweep();
        } while (!after.isEmpty());
        assertEquals(
                IntStream.range(0, 2600)
                        .mapToObj(number -> "a" + number)
                        .sorted()
                        .toList(),
                keys);
    }

    private long prepare() {
        return group.changeHistory(HistoryCommand.newBuilder()
                        .setPrepare(PrepareCut.getDefaultInstance())
                        .build())
                .join()
                .getIndex();
    }

    private HistoryOutcome cut(long epoch, long index) {
        return group.changeHistory(HistoryCommand.newBuilder()
                        .setCut(Cut.newBuilder().setEpoch(epoch).setPrepareIndex(index))
                        .build())
                .join();
    }

    private void run(String command) {
        group.propose(Proposal.idempotent(BytesMachine.command(command))).join();
    }

    private static void count(Map<String, Integer> counts, byte[] key, byte[] value, int change) {
        counts.merge(
                text(key) + "=" + text(value), change, (before, more) -> before + more == 0 ? null : before + more);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8);
    }

    private final class Machine implements StateMachine {
        private final History.References references = (key, value, change) -> count(saved, key, value, change);
        private final BytesMachine commands = new BytesMachine((state, command) -> {
            String[] words = command.toStringUtf8().split(" ", -1);
            switch (words[0]) {
                case "put" -> state.put(bytes(words[1]), bytes(words[2]));
                case "delete" -> state.delete(bytes(words[1]));
                case "clear" -> state.deletePrefix(bytes(words[1]));
                default ->
                    IntStream.range(0, Integer.parseInt(words[1]))
                            .forEach(number -> state.put(bytes("a" + number), bytes(words[2])));
            }
            HISTORY.preserve(state, references);
            return ByteString.EMPTY;
        });

        @Override
        public Command<?> decode(ByteBuffer encoded) {
            return commands.decode(encoded);
        }

        @Override
        public <O> O decide(Transaction state, Command<O> command) {
            return commands.decide(state, command);
        }

        @Override
        public void sweepHistory(Transaction state) {
            HistorySweep.run(state, references);
        }
    }
}
