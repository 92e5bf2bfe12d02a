package io.dbfs.machine.history;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.machine.StateReader;
import io.dbfs.machine.Transaction;
import io.dbfs.proto.Cut;
import io.dbfs.proto.EpochRecord;
import io.dbfs.proto.HistoryRecord;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Adds and deletes the epochs of a state. */
public final class Epochs {
    private Epochs() {}

    /** Returns the epochs that can be read, in ascending order. */
    public static List<Long> living(StateReader state) {
        return all(state).entrySet().stream()
                .filter(epoch -> !epoch.getValue().getDeleted())
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Fails with ESTALE unless the epoch can be read. */
    public static void require(StateReader state, long epoch) {
        if (HistoryTables.EPOCHS
                .get(state, epoch)
                .filter(record -> !record.getDeleted())
                .isEmpty()) {
            throw new FsException(
                    Errno.ESTALE, "the snapshot with epoch " + Long.toUnsignedString(epoch) + " does not exist");
        }
    }

    /**
     * Makes the current state that of a new epoch.
     *
     * @throws FsException EAGAIN if the log has an entry between the preparation and this one, or the epoch is not new
     */
    public static void cut(Transaction state, Cut cut) {
        if (state.at().index() != cut.getPrepareIndex() + 1) {
            throw new FsException(Errno.EAGAIN, "the state changed while the snapshot was being taken");
        }
        HistoryRecord history = History.summary(state);
        if (cut.getEpoch() <= history.getLastEpoch()) {
            throw new FsException(
                    Errno.EAGAIN, "epoch: " + cut.getEpoch() + " (expected: above " + history.getLastEpoch() + ")");
        }
        HistoryTables.EPOCHS.put(state, cut.getEpoch(), EpochRecord.getDefaultInstance());
        HistoryTables.HISTORY.put(
                state,
                history.toBuilder()
                        .setLastEpoch(cut.getEpoch())
                        .clearOpenEpochs()
                        .addOpenEpochs(cut.getEpoch())
                        .build());
    }

    /** Makes epochs unreadable, and leaves their records to {@link HistorySweep}. Unknown epochs are ignored. */
    public static void forget(Transaction state, List<Long> epochs) {
        boolean changed = false;
        for (long epoch : epochs) {
            if (HistoryTables.EPOCHS
                    .get(state, epoch)
                    .filter(record -> !record.getDeleted())
                    .isPresent()) {
                HistoryTables.EPOCHS.put(
                        state, epoch, EpochRecord.newBuilder().setDeleted(true).build());
                changed = true;
            }
        }
        if (changed) {
            summarize(state, 0);
        }
    }

    /** Updates the summary after a change of the epochs. */
    static void summarize(Transaction state, long removedBytes) {
        HistoryRecord.Builder history =
                History.summary(state).toBuilder().clearOpenEpochs().clearDeletedEpochs();
        all(state).forEach((epoch, record) -> {
            if (record.getDeleted()) {
                history.setDeletedEpochs(history.getDeletedEpochs() + 1);
            } else {
                history.clearOpenEpochs();
            }
            if (!record.getDeleted() || history.getOpenEpochsCount() > 0) {
                history.addOpenEpochs(epoch);
            }
        });
        HistoryTables.HISTORY.put(
                state, history.setBytes(history.getBytes() - removedBytes).build());
    }

    /** Returns the epochs that may have records. */
    static NavigableMap<Long, EpochRecord> all(StateReader state) {
        NavigableMap<Long, EpochRecord> epochs = new TreeMap<>();
        HistoryTables.EPOCHS.scan(state, (epoch, record) -> {
            epochs.put(epoch, record);
            return true;
        });
        return epochs;
    }
}
