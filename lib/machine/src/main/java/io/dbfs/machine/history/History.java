package io.dbfs.machine.history;

import io.dbfs.machine.FeatureLevel;
import io.dbfs.machine.StateReader;
import io.dbfs.machine.Transaction;
import io.dbfs.proto.HistoryRecord;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Copy-before-write for the keys of a state. A snapshot is a rising number, its epoch. The first change of a key after the newest
 * snapshot saves the key's value under that epoch. The value of a key at an epoch is therefore that of its first record from this
 * epoch on, or the live value if there is none.
 */
public final class History {
    private final Predicate<byte[]> versioned;

    /** Accounts for what saved values refer to. */
    @FunctionalInterface
    public interface References {
        References NONE = (key, value, change) -> {};

        /** Counts a value: the change is 1 if it was saved, and -1 if it is no longer kept. */
        void count(byte[] key, byte[] value, int change);
    }

    /** @param versioned tells by its first byte whether snapshots include a key */
    public History(Predicate<byte[]> versioned) {
        this.versioned = versioned;
    }

    /** Returns the counters of a state's history. */
    public static HistoryRecord summary(StateReader state) {
        return HistoryTables.HISTORY.get(state).orElse(HistoryRecord.getDefaultInstance());
    }

    /**
     * Returns the state as it was at an epoch. Keys that are not versioned have their live values.
     *
     * @throws FsException ESTALE if the state does not have this epoch
     */
    public StateReader at(StateReader state, long epoch) {
        Epochs.require(state, epoch);
        return new HistoryReader(state, epoch, versioned);
    }

    /** Saves the values that a command has replaced, unless they are saved already. Must be called once, after its last change. */
    public void preserve(Transaction changes, References references) {
        if (changes.at().level() < FeatureLevel.RELEASE_0_3 || !changes.changesAny(versioned)) {
            return;
        }
        HistoryRecord history = summary(changes);
        if (history.getOpenEpochsCount() == 0) {
            return;
        }
        long addedBytes = 0;
        for (byte[] key : changes.changedKeys(versioned)) {
            addedBytes += preserve(changes, key, history.getOpenEpochsList(), references);
        }
        if (addedBytes != 0) {
            HistoryTables.HISTORY.put(
                    changes,
                    history.toBuilder()
                            .setBytes(history.getBytes() + addedBytes)
                            .build());
        }
    }

    /** Returns by how many bytes the history grows. */
    private static long preserve(Transaction changes, byte[] key, List<Long> open, References references) {
        for (long deleted : open.subList(1, open.size())) {
            if (changes.get(PastRecords.key(key, deleted)).isPresent()) {
                // The sweep will move this record to the newest living epoch, unless that has its own.
                return 0;
            }
        }
        long epoch = open.get(0);
        Optional<byte[]> now = changes.get(key);
        Optional<byte[]> saved = changes.get(PastRecords.key(key, epoch));
        if (saved.isPresent()) {
            if (!areEqual(PastRecords.decode(saved.get()), now)) {
                return 0;
            }
            // The key has its earlier value again, as after the deletion of a temporary file.
            PastRecords.delete(changes, key, epoch);
            now.ifPresent(value -> references.count(key, value, -1));
            return -PastRecords.bytes(key, saved.get());
        }
        Optional<byte[]> before = changes.before().get(key);
        if (areEqual(before, now)) {
            return 0;
        }
        byte[] record = PastRecords.encode(before);
        PastRecords.put(changes, key, epoch, record);
        before.ifPresent(value -> references.count(key, value, 1));
        return PastRecords.bytes(key, record);
    }

    private static boolean areEqual(Optional<byte[]> one, Optional<byte[]> other) {
        return Arrays.equals(one.orElse(null), other.orElse(null));
    }
}
