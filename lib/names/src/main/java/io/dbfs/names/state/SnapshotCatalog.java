package io.dbfs.names.state;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.google.protobuf.ByteString;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.machine.StateReader;
import io.dbfs.machine.history.History;
import io.dbfs.machine.history.HistoryQueries;
import io.dbfs.proto.Snapshot;
import io.dbfs.proto.SnapshotSummary;
import io.dbfs.proto.SnapshotsRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Reads the list of snapshots from a state. As thread-safe as the state, which the caller closes. */
public final class SnapshotCatalog {
    private final StateReader state;

    public SnapshotCatalog(StateReader state) {
        this.state = state;
    }

    /** Returns the snapshots, including pending ones, oldest first. */
    public List<Snapshot> all() {
        List<Snapshot> snapshots = new ArrayList<>();
        NamesTables.SNAPSHOTS.scan(state, (epoch, snapshot) -> snapshots.add(snapshot));
        return snapshots;
    }

    /** Returns the snapshots that can be read, oldest first. */
    public List<Snapshot> visible() {
        return all().stream().filter(snapshot -> !snapshot.getPending()).toList();
    }

    /** Returns a visible snapshot; ESTALE if there is none with this epoch. */
    @CanIgnoreReturnValue
    public Snapshot require(long epoch) {
        return NamesTables.SNAPSHOTS
                .get(state, epoch)
                .filter(snapshot -> !snapshot.getPending())
                .orElseThrow(() -> new FsException(Errno.ESTALE, "the snapshot was deleted"));
    }

    public SnapshotsRecord settings() {
        return NamesTables.SNAPSHOT_SETTINGS.get(state).orElse(SnapshotsRecord.getDefaultInstance());
    }

    /**
     * Returns those of a cluster's epochs whose snapshots were deleted, provided that no rollback is suspected. The answer is final, even on
     * a stale replica, because a snapshot is recorded before any cluster learns its epoch.
     */
    public List<Long> deletedOf(List<Long> epochs) {
        if (epochs.isEmpty()) {
            return List.of();
        }
        long decided = new NamesTimeline(state).lastDecidedEpoch();
        Set<Long> existing = all().stream().map(Snapshot::getEpoch).collect(Collectors.toSet());
        return epochs.stream()
                .filter(epoch -> epoch <= decided && !existing.contains(epoch))
                .toList();
    }

    public SnapshotSummary summary() {
        List<Snapshot> snapshots = visible();
        SnapshotsRecord settings = settings();
        return SnapshotSummary.newBuilder()
                .setCount(snapshots.size())
                .setNewestNanos(
                        snapshots.isEmpty()
                                ? 0
                                : snapshots.get(snapshots.size() - 1).getTimeNanos())
                .addAllSchedule(settings.getScheduleList())
                .setScheduledNanos(settings.getScheduledNanos())
                .setExpiredEarlyNanos(settings.getExpiredEarlyNanos())
                .setMetadataBytes(History.summary(state).getBytes())
                .build();
    }

    /** Returns a page of the keys of inodes and entries that may differ between two snapshots; {@code to} is 0 for the live state. */
    public HistoryQueries.Page changedKeys(long from, long to, ByteString after) {
        return HistoryQueries.changed(
                state, from, to, List.of(NamesTables.INODES.prefix(), NamesTables.ENTRIES.prefix()), after);
    }
}
