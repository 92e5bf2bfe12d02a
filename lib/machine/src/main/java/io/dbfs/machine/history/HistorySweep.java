package io.dbfs.machine.history;

import com.google.protobuf.ByteString;
import io.dbfs.machine.Transaction;
import io.dbfs.proto.EpochRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Removes the records of deleted epochs in bounded steps. A record moves to the preceding epoch if that reads it, and is dropped
 * otherwise.
 *
 * <p>The lowest deleted epoch is swept first, so the preceding one is always living, and no record arrives behind the position of
 * a sweep.
 */
public final class HistorySweep {
    private static final int RECORDS_MAX = 1000;
    private static final long BYTES_MAX = 2 << 20;
    private static final byte[] ALL = {};

    private final Transaction state;
    private final History.References references;
    private int visitedRecords;
    private long visitedBytes;
    private long removedBytes;

    private HistorySweep(Transaction state, History.References references) {
        this.state = state;
        this.references = references;
    }

    /** Takes one step. */
    public static void run(Transaction state, History.References references) {
        if (History.summary(state).getDeletedEpochs() > 0) {
            new HistorySweep(state, references).run();
        }
    }

    private void run() {
        OptionalLong preceding = OptionalLong.empty();
        for (Map.Entry<Long, EpochRecord> epoch : Epochs.all(state).entrySet()) {
            if (!epoch.getValue().getDeleted()) {
                preceding = OptionalLong.of(epoch.getKey());
            } else if (isFull() || !sweep(epoch.getKey(), epoch.getValue(), preceding)) {
                break;
            }
        }
        Epochs.summarize(state, removedBytes);
    }

    private boolean isFull() {
        return visitedRecords >= RECORDS_MAX || visitedBytes >= BYTES_MAX;
    }

    /** Returns whether the epoch is gone. */
    private boolean sweep(long epoch, EpochRecord record, OptionalLong preceding) {
        List<byte[]> keys = new ArrayList<>();
        PastRecords.ofEpoch(state, epoch, ALL, record.getSweptTo().toByteArray(), key -> {
            keys.add(key);
            return visitedRecords + keys.size() < RECORDS_MAX;
        });
        for (byte[] key : keys) {
            sweep(key, epoch, preceding);
            if (isFull()) {
                HistoryTables.EPOCHS.put(
                        state,
                        epoch,
                        record.toBuilder().setSweptTo(ByteString.copyFrom(key)).build());
                return false;
            }
        }
        HistoryTables.EPOCHS.delete(state, epoch);
        return true;
    }

    private void sweep(byte[] key, long epoch, OptionalLong preceding) {
        byte[] saved = state.get(PastRecords.key(key, epoch)).orElseThrow();
        visitedRecords++;
        visitedBytes += saved.length;
        PastRecords.delete(state, key, epoch);
        if (preceding.isPresent()) {
            byte[] earlierKey = PastRecords.key(key, preceding.getAsLong());
            Optional<byte[]> earlier = state.get(earlierKey);
            if (earlier.isEmpty()) {
                PastRecords.put(state, key, preceding.getAsLong(), saved);
                return;
            }
            dropIfRedundant(key, preceding.getAsLong(), earlier.get(), epoch);
        }
        released(key, saved);
    }

    /** Drops the record that a key was absent, if it is absent at the next epoch too. Short-lived files then leave nothing. */
    private void dropIfRedundant(byte[] key, long epoch, byte[] saved, long sweptEpoch) {
        if (PastRecords.decode(saved).isEmpty()
                && HistoryReader.valueAt(state, key, sweptEpoch + 1).isEmpty()) {
            PastRecords.delete(state, key, epoch);
            released(key, saved);
        }
    }

    private void released(byte[] key, byte[] saved) {
        removedBytes += PastRecords.bytes(key, saved);
        PastRecords.decode(saved).ifPresent(value -> references.count(key, value, -1));
    }
}
