package io.dbfs.supernode.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.dbfs.proto.BackupHeader;
import io.dbfs.proto.StateRecord;
import io.dbfs.proto.StateRecords;
import io.dbfs.raft.GroupNames;
import io.dbfs.raft.backup.BackupKey;
import io.dbfs.raft.backup.BackupReader;
import io.dbfs.raft.backup.BackupWriter;
import io.dbfs.test.disk.PowerCuts;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
final class BackupPowerLossTest {
    private static final List<String> GROUPS = List.of(GroupNames.SUPERNODE, "cluster");
    private static final StateRecords RECORDS = StateRecords.newBuilder()
            .addRecords(StateRecord.newBuilder()
                    .setKey(ByteString.copyFromUtf8("key"))
                    .setValue(ByteString.copyFromUtf8("value".repeat(2000))))
            .build();

    @TempDir
    Path directory;

    @Test
    void scheduledBackupsAppearAndDisappearAtomically() throws IOException {
        try (PowerCuts<List<String>> cuts = new PowerCuts<>(directory)) {
            cuts.acknowledge(List.of());
            for (int round = 0; round < 3; round++) {
                try (BackupDirectory backups = open(cuts.root())) {
                    write(backups.begin());
                    backups.commit(BackupKey.NONE);
                    cuts.acknowledge(names(backups));
                    if (round > 0) {
                        backups.deleteOldest();
                        cuts.acknowledge(names(backups));
                    }
                }
            }
            cuts.verify(BackupPowerLossTest::check);
        }
    }

    private static void check(Path image, List<String> acknowledged, List<String> next) throws IOException {
        try (BackupDirectory backups = open(image);
                DirectoryStream<Path> named = Files.newDirectoryStream(backups.path(), "0*")) {
            assertTrue(List.of(acknowledged, next).contains(names(backups)), "found " + names(backups));
            for (Path backup : named) {
                for (String group : GROUPS) {
                    try (BackupReader reader = BackupReader.open(backup, group, bytes -> {})) {
                        assertEquals(Optional.of(RECORDS), reader.next());
                        assertEquals(Optional.empty(), reader.next());
                    }
                }
            }
        }
    }

    private static void write(Path backup) throws IOException {
        for (String group : GROUPS) {
            try (BackupWriter writer = BackupWriter.create(
                    backup,
                    BackupHeader.newBuilder()
                            .setGroup(group)
                            .addAllGroups(GROUPS)
                            .build())) {
                writer.add(RECORDS);
                writer.finish();
            }
        }
    }

    private static BackupDirectory open(Path root) throws IOException {
        return BackupDirectory.open(root.resolve("srv/backups"), "owner", "");
    }

    private static List<String> names(BackupDirectory backups) {
        return backups.backups().stream()
                .map(backup -> backup.path().getFileName().toString())
                .toList();
    }
}
