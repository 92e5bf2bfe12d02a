package io.dbfs.machine.memory;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.dbfs.common.Refusals;
import io.dbfs.machine.KvStore;
import io.dbfs.machine.ReplicatedGroup;
import io.dbfs.machine.StateReader;
import io.dbfs.machine.StateView;
import io.dbfs.machine.history.Epochs;
import io.dbfs.machine.history.History;
import io.dbfs.proto.Cut;
import io.dbfs.proto.ForgetEpochs;
import io.dbfs.proto.HistoryCommand;
import io.dbfs.proto.HistoryOutcome;
import io.dbfs.proto.HistoryRecord;
import io.dbfs.proto.PrepareCut;
import io.dbfs.proto.SweepHistory;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.NavigableMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.BinaryOperator;

/** Takes, deletes and sweeps snapshots of a group at random, and compares each with a full copy that was made when it was taken. */
public final class SnapshotModel {
    private static final int LIVING_MAX = 6;

    private final ReplicatedGroup group;
    private final History history;
    private final List<Integer> tags;
    private final BinaryOperator<byte[]> comparable;
    private final NavigableMap<Long, NavigableMap<byte[], byte[]>> copies = new TreeMap<>();
    private long lastEpoch;

    /**
     * @param tags the versioned tables
     * @param comparable maps a key and its value to the part of the value that snapshots keep
     */
    public SnapshotModel(
            ReplicatedGroup group, History history, List<Integer> tags, BinaryOperator<byte[]> comparable) {
        this.group = group;
        this.history = history;
        this.tags = tags;
        this.comparable = comparable;
    }

    public List<Long> epochs() {
        return List.copyOf(copies.keySet());
    }

    /** Does one random thing, often nothing. */
    public void step(SplittableRandom random) {
        int choice = random.nextInt(40);
        if (choice < 3 && copies.size() < LIVING_MAX) {
            take();
        } else if (choice < 5 && !copies.isEmpty()) {
            forget(List.of(epochs().get(random.nextInt(copies.size()))));
        } else if (choice < 7) {
            sweep();
        }
        if (choice < 7) {
            check(random);
        }
    }

    public long take() {
        long index = change(HistoryCommand.newBuilder().setPrepare(PrepareCut.getDefaultInstance()))
                .getIndex();
        HistoryOutcome cut = change(HistoryCommand.newBuilder()
                .setCut(Cut.newBuilder().setEpoch(++lastEpoch).setPrepareIndex(index)));
        Refusals.check(cut.getRefusal());
        try (StateView view = group.view(KvStore.NEWEST)) {
            copies.put(lastEpoch, copy(view));
        }
        return lastEpoch;
    }

    public void forget(List<Long> epochs) {
        change(HistoryCommand.newBuilder().setForget(ForgetEpochs.newBuilder().addAllEpochs(epochs)));
        epochs.forEach(copies::remove);
    }

    /** Returns whether there is more to sweep. */
    public boolean sweep() {
        return change(HistoryCommand.newBuilder().setSweep(SweepHistory.getDefaultInstance()))
                .getMore();
    }

    /** Returns the number of commands that it took. */
    public int sweepAll() {
        int commands = 1;
        while (sweep()) {
            commands++;
        }
        return commands;
    }

    /** Deletes all snapshots, and checks that nothing is left of them. */
    public void deleteAll() {
        forget(epochs());
        sweepAll();
        try (StateView view = group.view(KvStore.NEWEST)) {
            for (byte tag = 120; tag <= 122; tag++) {
                view.scan(
                        new byte[] {tag},
                        new byte[] {tag},
                        (key, value) -> fail("left: " + HexFormat.of().formatHex(key)));
            }
            assertEquals(HistoryRecord.newBuilder().setLastEpoch(lastEpoch).build(), History.summary(view));
        }
    }

    /** Compares full scans, scans from a random key, and single keys. */
    public void check(SplittableRandom random) {
        try (StateView view = group.view(KvStore.NEWEST)) {
            assertEquals(epochs(), Epochs.living(view));
            List<byte[]> keys = new ArrayList<>(copy(view).keySet());
            copies.values().forEach(copy -> keys.addAll(copy.keySet()));
            copies.forEach((epoch, copy) -> {
                StateReader then = history.at(view, epoch);
                assertSameRecords(copy, copy(then), epoch);
                for (int probe = 0; probe < 10 && !keys.isEmpty(); probe++) {
                    byte[] key = keys.get(random.nextInt(keys.size()));
                    assertArrayEquals(
                            copy.get(key),
                            then.get(key)
                                    .map(value -> comparable.apply(key, value))
                                    .orElse(null));
                    NavigableMap<byte[], byte[]> rest = new TreeMap<>(Arrays::compareUnsigned);
                    then.scan(
                            new byte[] {key[0]},
                            key,
                            (found, value) ->
                                    rest.put(found, comparable.apply(found, value)) == null && rest.size() < 3);
                    NavigableMap<byte[], byte[]> expected = new TreeMap<>(Arrays::compareUnsigned);
                    copy.subMap(key, new byte[] {(byte) (key[0] + 1)}).entrySet().stream()
                            .limit(3)
                            .forEach(record -> expected.put(record.getKey(), record.getValue()));
                    assertSameRecords(expected, rest, epoch);
                }
            });
        }
    }

    private static void assertSameRecords(
            NavigableMap<byte[], byte[]> expected, NavigableMap<byte[], byte[]> actual, long epoch) {
        assertArrayEquals(expected.keySet().toArray(), actual.keySet().toArray(), "keys at epoch " + epoch);
        assertArrayEquals(expected.values().toArray(), actual.values().toArray(), "values at epoch " + epoch);
    }

    private NavigableMap<byte[], byte[]> copy(StateReader state) {
        NavigableMap<byte[], byte[]> copy = new TreeMap<>(Arrays::compareUnsigned);
        for (int tag : tags) {
            byte[] prefix = {(byte) tag};
            state.scan(prefix, prefix, (key, value) -> {
                assertTrue(copy.isEmpty() || Arrays.compareUnsigned(copy.lastKey(), key) < 0, "keys are in order");
                copy.put(key, comparable.apply(key, value));
                return true;
            });
        }
        return copy;
    }

    private HistoryOutcome change(HistoryCommand.Builder command) {
        return group.changeHistory(command.build()).join();
    }
}
