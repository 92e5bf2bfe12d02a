package io.dbfs.machine.history;

import com.google.protobuf.ByteString;
import io.dbfs.machine.StateReader;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;

/**
 * Pages through the records of several epochs. Pages are in key order, so a position stays valid while sweeps move records between
 * epochs.
 */
public final class HistoryQueries {
    private static final int PAGE_KEYS = 1000;

    private HistoryQueries() {}

    /**
     * A page of keys.
     *
     * @param next the position of the following page; empty after the last one
     */
    public record Page(List<byte[]> keys, ByteString next) {}

    /**
     * Returns keys whose values may differ between two epochs.
     *
     * @param to 0 for the live state
     * @param tables the prefixes of the wanted keys
     */
    public static Page changed(StateReader state, long from, long to, List<byte[]> tables, ByteString after) {
        return page(
                state,
                Epochs.all(state).subMap(from, to == 0 ? Long.MAX_VALUE : to).keySet(),
                tables,
                after);
    }

    /**
     * Visits the saved values that would be dropped if these epochs were deleted.
     *
     * @return the position of the following page; empty after the last one
     */
    public static ByteString released(
            StateReader state, Set<Long> deleted, ByteString after, BiConsumer<byte[], Optional<byte[]>> visitor) {
        NavigableSet<Long> kept = new TreeSet<>(Epochs.living(state));
        kept.removeAll(deleted);
        Page page = page(state, deleted, List.of(new byte[0]), after);
        for (byte[] key : page.keys()) {
            long[] previous = {0};
            PastRecords.ofKey(state, key, 0, (epoch, saved) -> {
                // A record is read by the epochs that follow the previous record, up to its own.
                if (deleted.contains(epoch)
                        && kept.subSet(previous[0], false, epoch, true).isEmpty()) {
                    visitor.accept(key, PastRecords.decode(saved));
                }
                previous[0] = epoch;
                return true;
            });
        }
        return page.next();
    }

    /**
     * Visits a page of the values that are saved for living snapshots in a table.
     *
     * @return the position of the following page; empty after the last one
     */
    public static ByteString saved(StateReader state, byte[] table, ByteString after, SavedValues visitor) {
        NavigableSet<Long> living = new TreeSet<>(Epochs.living(state));
        Page page = page(state, living, List.of(table), after);
        for (byte[] key : page.keys()) {
            PastRecords.ofKey(
                    state,
                    key,
                    0,
                    (epoch, saved) -> !living.contains(epoch)
                            || PastRecords.decode(saved)
                                    .map(value -> visitor.visit(key, epoch, value))
                                    .orElse(true));
        }
        return page.next();
    }

    /** Receives saved values. */
    @FunctionalInterface
    public interface SavedValues {
        /** Returns false to skip the later values of this key. */
        boolean visit(byte[] key, long epoch, byte[] value);
    }

    private static Page page(StateReader state, Set<Long> epochs, List<byte[]> tables, ByteString after) {
        NavigableSet<byte[]> keys = new TreeSet<>(Arrays::compareUnsigned);
        for (byte[] table : tables) {
            for (long epoch : epochs) {
                PastRecords.ofEpoch(state, epoch, table, after.toByteArray(), key -> {
                    keys.add(key);
                    return keys.size() <= PAGE_KEYS || !Arrays.equals(keys.pollLast(), key);
                });
            }
        }
        return new Page(
                List.copyOf(keys), keys.size() < PAGE_KEYS ? ByteString.EMPTY : ByteString.copyFrom(keys.last()));
    }
}
