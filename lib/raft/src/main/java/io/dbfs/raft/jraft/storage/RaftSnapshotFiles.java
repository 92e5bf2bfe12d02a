package io.dbfs.raft.jraft.storage;

import com.alipay.sofa.jraft.storage.snapshot.Snapshot;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotWriter;
import io.dbfs.common.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The files of a Raft snapshot, which is a checkpoint of the state in a subdirectory. */
public final class RaftSnapshotFiles {
    private static final String CHECKPOINT = "state";
    private static final Pattern NAME = Pattern.compile(CHECKPOINT + "/\\w[\\w.-]{0,127}");

    private RaftSnapshotFiles() {}

    public static Path checkpoint(String snapshotPath) {
        return Path.of(snapshotPath, CHECKPOINT);
    }

    /** Whether a name in a peer's list of files is that of a file directly in the checkpoint. */
    static boolean isValidName(String name) {
        return NAME.matcher(name).matches();
    }

    /**
     * Makes the checkpoint's files durable, since the log before them will be truncated, and adds them to the snapshot with
     * their checksums.
     *
     * @param previous files that the checkpoint shares with this snapshot are not read again
     */
    static void addTo(SnapshotWriter writer, @Nullable Snapshot previous) throws IOException {
        Path root = Path.of(writer.getPath());
        Path checkpoint = checkpoint(writer.getPath());
        for (Path file : list(checkpoint)) {
            String name = root.relativize(file).toString();
            FileChecksum checksum = previous == null ? null : checksumIn(previous, name, file);
            if (checksum == null) {
                DurableFiles.sync(file);
                checksum = FileChecksum.of(file);
            }
            if (!writer.addFile(name, checksum.toMeta())) {
                throw new IOException("cannot add " + name + " to the snapshot " + root);
            }
        }
        DurableFiles.sync(checkpoint);
        DurableFiles.sync(root);
    }

    private static @Nullable FileChecksum checksumIn(Snapshot previous, String name, Path file) throws IOException {
        Path earlier = Path.of(previous.getPath(), name);
        return Files.exists(earlier) && Files.isSameFile(file, earlier)
                ? FileChecksum.in(previous.getFileMeta(name)).orElse(null)
                : null;
    }

    private static List<Path> list(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.toList();
        }
    }
}
