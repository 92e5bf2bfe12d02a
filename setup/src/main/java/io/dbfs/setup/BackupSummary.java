package io.dbfs.setup;

import com.google.gson.JsonObject;
import io.dbfs.cluster.contents.state.ContentsTables;
import io.dbfs.common.Progress;
import io.dbfs.common.config.Quantities;
import io.dbfs.names.state.NamesTables;
import io.dbfs.proto.BackupHeader;
import io.dbfs.proto.InodeType;
import io.dbfs.raft.backup.BackupKey;
import io.dbfs.raft.backup.BackupReader;
import io.dbfs.supernode.SupernodeServer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/**
 * Summarizes the contents of a backup.
 *
 * @param files with a name, or open without one; directories are not among them
 * @param bytes in all files, as their sizes say; the backup does not contain them
 * @param metadataBytes the size of the backup itself
 */
public record BackupSummary(Instant time, long files, long directories, long bytes, long metadataBytes) {
    /**
     * Reads and checks a whole backup.
     *
     * @throws IOException if it is damaged or incomplete; the message is one line
     */
    public static BackupSummary of(Path directory, BackupKey key, Progress progress) throws IOException {
        BackupHeader names = BackupReader.header(directory, SupernodeServer.GROUP_ID);
        long size = names.getGroupsList().stream()
                .mapToLong(group -> BackupReader.file(directory, group).toFile().length())
                .sum();
        try (Progress.Step step = progress.start(Progress.BYTES, size)) {
            return of(directory, names, size, key, step);
        }
    }

    private static BackupSummary of(Path directory, BackupHeader names, long size, BackupKey key, Progress.Step step)
            throws IOException {
        long[] files = new long[1];
        long[] directories = new long[1];
        try (BackupReader reader = BackupReader.open(directory, names.getGroup(), key, step::add)) {
            reader.forEach((record, value) -> NamesTables.INODES
                    .valueOf(record, value)
                    .ifPresent(inode -> (inode.getType() == InodeType.DIRECTORY ? directories : files)[0]++));
        }
        long bytes = 0;
        for (String group : names.getGroupsList()) {
            if (!group.equals(names.getGroup())) {
                bytes += bytes(directory, group, names, key, step);
            }
        }
        Instant time = Instant.ofEpochSecond(0, names.getTimeNanos());
        return new BackupSummary(time.truncatedTo(ChronoUnit.SECONDS), files[0], directories[0], bytes, size);
    }

    private static long bytes(Path directory, String group, BackupHeader names, BackupKey key, Progress.Step step)
            throws IOException {
        long[] bytes = new long[1];
        try (BackupReader reader = BackupReader.open(directory, group, key, step::add)) {
            if (reader.header().getTimeNanos() != names.getTimeNanos()
                    || !reader.header().getSystemId().equals(names.getSystemId())) {
                throw new IOException(BackupReader.file(directory, group)
                        + ": does not belong to the same backup as the namespace in this directory");
            }
            reader.forEach((record, value) -> ContentsTables.FILES
                    .valueOf(record, value)
                    .ifPresent(file -> bytes[0] += file.getAttributes().getSize()));
        }
        return bytes[0];
    }

    public String text() {
        return Quantities.describeBytes(metadataBytes) + " of metadata, verified, created " + time
                + "\nIt describes files: " + files + ", directories: " + directories + ", size: "
                + Quantities.describeBytes(bytes) + ". File contents are not included.";
    }

    public JsonObject json() {
        JsonObject object = new JsonObject();
        object.addProperty("time", time.toString());
        object.addProperty("files", files);
        object.addProperty("directories", directories);
        object.addProperty("bytes", bytes);
        object.addProperty("metadata_bytes", metadataBytes);
        return object;
    }
}
