package io.dbfs.raft.backup;

import com.google.common.io.Closer;
import com.google.protobuf.ByteString;
import io.dbfs.common.security.RecoveryKey;
import io.dbfs.common.security.SecretBox;
import io.dbfs.proto.BackupHeader;
import io.dbfs.proto.StateRecords;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Copies the state of all groups of a running system to files, with one page of about 1 MiB in memory at a time. */
public final class BackupDownload {
    private BackupDownload() {}

    /** Sees each page before it is written. */
    @FunctionalInterface
    public interface PageListener {
        /** An exception aborts the backup. */
        void beforeWrite(StateRecords page) throws IOException;
    }

    /**
     * Writes the files of a backup. After a failure it closes the views, because an unread view of the namespace delays the release of
     * deleted files.
     *
     * @param directory exists, and is empty
     * @param now the backup's time
     * @return the key that reads the new backup
     */
    public static BackupKey to(Path directory, BackupSource source, Instant now, PageListener listener)
            throws IOException {
        try (Closer opened = Closer.create()) {
            List<GroupState> groups = new ArrayList<>();
            // Open the namespace first, and read nothing until all views are open. Until then, the contents of deleted
            // files are retained.
            groups.add(open(source.supernode(), opened));
            for (BackupSource.Group cluster : source.clusters()) {
                groups.add(open(cluster, opened));
            }
            BackupHeader.Builder header = BackupHeader.newBuilder()
                    .setSystemId(source.systemId())
                    .setTimeNanos(TimeUnit.SECONDS.toNanos(now.getEpochSecond()) + now.getNano())
                    .addAllGroups(groups.stream().map(GroupState::group).toList());
            BackupKey key = encrypt(header, source.recoveryKey());
            List<BackupWriter> files = new ArrayList<>();
            for (GroupState group : groups) {
                files.add(opened.register(BackupWriter.create(
                        directory,
                        header.setGroup(group.group()).setOrigin(group.origin()).build(),
                        key)));
            }
            copy(groups, files, listener);
            return key;
        }
    }

    private static BackupKey encrypt(BackupHeader.Builder header, ByteString recoveryKey) {
        if (recoveryKey.isEmpty()) {
            return BackupKey.NONE;
        }
        byte[] key = SecretBox.random(SecretBox.KEY_BYTES);
        header.getEncryptionBuilder()
                .setRecoveryKey(recoveryKey)
                .setSealedKey(RecoveryKey.seal(recoveryKey, key, BackupKey.PURPOSE));
        return (file, read) -> Optional.of(new SecretBox(key));
    }

    private static GroupState open(BackupSource.Group group, Closer opened) {
        return opened.register(new GroupState(group));
    }

    /** Reads the groups in turn, because a view expires if it is not read for a minute. */
    private static void copy(List<GroupState> groups, List<BackupWriter> files, PageListener listener)
            throws IOException {
        while (!groups.stream().allMatch(GroupState::isComplete)) {
            for (int i = 0; i < groups.size(); i++) {
                if (groups.get(i).isComplete()) {
                    continue;
                }
                StateRecords records = groups.get(i).next();
                listener.beforeWrite(records);
                files.get(i).add(records);
                if (groups.get(i).isComplete()) {
                    files.get(i).finish();
                }
            }
        }
    }
}
