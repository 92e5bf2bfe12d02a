package io.dbfs.names;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.machine.Transaction;
import io.dbfs.machine.history.Epochs;
import io.dbfs.names.state.NamesTables;
import io.dbfs.names.state.NamesTimeline;
import io.dbfs.names.state.SnapshotCatalog;
import io.dbfs.proto.CreateSnapshotReply;
import io.dbfs.proto.Snapshot;
import io.dbfs.proto.SnapshotCommand;
import io.dbfs.proto.SnapshotKind;
import io.dbfs.proto.SnapshotsRecord;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Changes the list of snapshots and their schedule. */
final class SnapshotCommands {
    /** Bounds the lists in replies and node reports, and the work of a command. */
    static final int SNAPSHOTS_MAX = 2000;

    private SnapshotCommands() {}

    static CreateSnapshotReply apply(Transaction state, SnapshotCommand command) {
        CreateSnapshotReply.Builder outcome = CreateSnapshotReply.newBuilder();
        SnapshotsRecord.Builder settings = new SnapshotCatalog(state).settings().toBuilder();
        switch (command.getCommandCase()) {
            case BEGIN -> outcome.setSnapshot(begin(state, settings, command.getBegin()));
            case UPDATE -> outcome.setSnapshot(update(state, settings, command.getUpdate()));
            case DELETE -> delete(state, settings, command.getDelete());
            case SCHEDULE ->
                settings.clearSchedule()
                        .addAllSchedule(command.getSchedule().getRulesList())
                        .setScheduledNanos(state.at().timeNanos());
            case COMMAND_NOT_SET -> throw new IllegalStateException("command of a newer version");
        }
        NamesTables.SNAPSHOT_SETTINGS.put(state, settings.build());
        return outcome.build();
    }

    private static Snapshot begin(Transaction state, SnapshotsRecord.Builder settings, SnapshotCommand.Begin command) {
        List<Snapshot> existing = new SnapshotCatalog(state).all();
        String name = command.getSnapshot().getName();
        if (existing.stream().anyMatch(snapshot -> snapshot.getName().equals(name))) {
            throw new FsException(
                    Errno.EEXIST, "snapshot " + name + " already exists; choose another name, or delete it first");
        }
        if (existing.size() >= SNAPSHOTS_MAX) {
            throw new FsException(
                    Errno.ENOSPC,
                    "the limit of " + SNAPSHOTS_MAX + " snapshots is reached; delete some with: dbfs snapshot delete");
        }
        // Positions are not repeated after a rollback, so neither are epochs.
        long epoch = Math.max(
                new NamesTimeline(state).position(), Math.max(settings.getLastEpoch(), command.getAboveEpoch()) + 1);
        settings.setLastEpoch(epoch);
        Snapshot pending = command.getSnapshot().toBuilder()
                .setEpoch(epoch)
                .setPending(true)
                .build();
        NamesTables.SNAPSHOTS.put(state, epoch, pending);
        return pending;
    }

    private static Snapshot update(
            Transaction state, SnapshotsRecord.Builder settings, SnapshotCommand.Update command) {
        Epochs.require(state, command.getEpoch());
        Snapshot.Builder snapshot = NamesTables.SNAPSHOTS
                .get(state, command.getEpoch())
                .orElseThrow(() -> new FsException(Errno.ESTALE, "the snapshot was deleted"))
                .toBuilder();
        if (command.getTimeNanos() != 0) {
            snapshot.setPending(false).setTimeNanos(command.getTimeNanos());
            if (snapshot.getKind() == SnapshotKind.SNAPSHOT_SCHEDULED) {
                settings.setScheduledNanos(command.getTimeNanos());
            }
        }
        if (command.getKeepSeconds() != 0) {
            snapshot.setExpiresNanos(state.at().timeNanos() + TimeUnit.SECONDS.toNanos(command.getKeepSeconds()));
        }
        NamesTables.SNAPSHOTS.put(state, command.getEpoch(), snapshot.build());
        return snapshot.build();
    }

    private static void delete(Transaction state, SnapshotsRecord.Builder settings, SnapshotCommand.Delete command) {
        command.getEpochsList().forEach(epoch -> NamesTables.SNAPSHOTS.delete(state, epoch));
        Epochs.forget(state, command.getEpochsList());
        if (command.getEarly()) {
            settings.setExpiredEarlyNanos(state.at().timeNanos());
        }
    }

    /** Keeps the snapshots of backups in a restored state, because they may have the only complete copy of some files. */
    static void restored(Transaction state) {
        for (Snapshot snapshot : new SnapshotCatalog(state).all()) {
            if (snapshot.getKind() == SnapshotKind.SNAPSHOT_BACKUP) {
                NamesTables.SNAPSHOTS.put(
                        state,
                        snapshot.getEpoch(),
                        snapshot.toBuilder().clearExpiresNanos().build());
            }
        }
    }
}
