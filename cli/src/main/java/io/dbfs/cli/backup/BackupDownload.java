package io.dbfs.cli.backup;

import io.dbfs.cli.progress.ItemProgress;
import io.dbfs.cli.system.SystemAccess;
import io.dbfs.proto.BackupHeader;
import io.dbfs.proto.ClusterStatus;
import io.dbfs.proto.StateRecords;
import io.dbfs.raft.backup.BackupWriter;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Copies the state of all groups of a running system to files. */
final class BackupDownload {
    private BackupDownload() {}

    /**
     * Writes the files of a backup.
     *
     * @param directory exists, and is empty
     * @param now the backup's time
     * @param progress counts records
     */
    static void to(Path directory, SystemAccess access, Instant now, ItemProgress progress) throws IOException {
        List<GroupState> groups = new ArrayList<>();
        // Names first, and nothing read before all are open: until then, no contents of deleted files are dropped.
        groups.add(new GroupState(access, Optional.empty()));
        for (ClusterStatus cluster : access.allClusters()) {
            groups.add(new GroupState(access, Optional.of(cluster)));
        }
        BackupHeader header = BackupHeader.newBuilder()
                .setSystemId(access.ledStatus().getSystemId())
                .setTimeNanos(TimeUnit.SECONDS.toNanos(now.getEpochSecond()) + now.getNano())
                .addAllGroups(groups.stream().map(GroupState::group).toList())
                .build();
        List<BackupWriter> files = new ArrayList<>();
        try {
            for (GroupState group : groups) {
                files.add(BackupWriter.create(
                        directory,
                        header.toBuilder()
                                .setGroup(group.group())
                                .setOrigin(group.origin())
                                .build()));
            }
            copy(groups, files, progress);
        } finally {
            for (BackupWriter file : files) {
                file.close();
            }
        }
    }

    /** In turn: a view is closed when nothing is read from it for a minute. */
    private static void copy(List<GroupState> groups, List<BackupWriter> files, ItemProgress progress)
            throws IOException {
        while (!groups.stream().allMatch(GroupState::isComplete)) {
            for (int i = 0; i < groups.size(); i++) {
                if (groups.get(i).isComplete()) {
                    continue;
                }
                StateRecords records = groups.get(i).next().getRecords();
                files.get(i).add(records);
                progress.add(records.getRecordsCount());
                if (groups.get(i).isComplete()) {
                    files.get(i).finish();
                }
            }
        }
    }
}
