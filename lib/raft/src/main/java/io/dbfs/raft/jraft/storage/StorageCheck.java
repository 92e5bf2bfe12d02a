package io.dbfs.raft.jraft.storage;

import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.io.ProtoBufFile;
import com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotMetaTable;
import io.dbfs.raft.DamagedStorageException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Checks JRaft's own files for damage, which JRaft only reports as a failed start. */
public final class StorageCheck {
    static final String VOTE_FILE = "raft_meta";
    private static final String SNAPSHOT_PREFIX = "snapshot_";
    private static final String SNAPSHOT_META = "__raft_snapshot_meta";

    private StorageCheck() {}

    /**
     * Checks that the vote, if there is one, is readable.
     *
     * @throws DamagedStorageException if it is not
     */
    public static void requireVote(Path raft) throws DamagedStorageException {
        Path path = ReplicaFiles.vote(raft).resolve(VOTE_FILE);
        try {
            // Returns null if the file does not exist.
            new ProtoBufFile(path.toString()).load();
        } catch (IOException | RuntimeException e) {
            throw new DamagedStorageException(path, "the replica's vote cannot be read", e);
        }
    }

    /**
     * Checks that the log of an existing state is there: without it, this replica's acknowledgements and votes are lost.
     *
     * @throws DamagedStorageException if it is missing
     */
    public static void requireLog(Path raft, long applied) throws DamagedStorageException {
        Path log = ReplicaFiles.log(raft);
        if (applied > 0 && Files.notExists(log) && Files.notExists(EarlierLog.setAside(log))) {
            throw new DamagedStorageException(log, "it is gone, but the state is at index " + applied);
        }
    }

    /**
     * Checks that the last snapshot is readable if the log depends on it.
     *
     * @param first index of the log's first entry
     * @throws DamagedStorageException if entries before the log are missing
     */
    public static void requireContinued(Path raft, long first) throws IOException {
        Optional<Path> snapshot = lastSnapshot(ReplicaFiles.snapshot(raft));
        if (snapshot.isPresent()
                && !new LocalSnapshotMetaTable(new RaftOptions())
                        .loadFromFile(snapshot.get().resolve(SNAPSHOT_META).toString())) {
            throw new DamagedStorageException(snapshot.get().resolve(SNAPSHOT_META), "the snapshot cannot be read");
        }
        long last = snapshot.map(StorageCheck::index).orElse(0L);
        if (first > last + 1) {
            throw new DamagedStorageException(
                    ReplicaFiles.snapshot(raft),
                    "the last snapshot is of index " + last + ", but the log begins at index " + first);
        }
    }

    private static Optional<Path> lastSnapshot(Path directory) throws IOException {
        if (Files.notExists(directory)) {
            return Optional.empty();
        }
        try (Stream<Path> children = Files.list(directory)) {
            List<Path> snapshots = children.filter(
                            child -> child.getFileName().toString().matches(SNAPSHOT_PREFIX + "[0-9]{1,18}"))
                    .toList();
            return snapshots.stream().max((a, b) -> Long.compare(index(a), index(b)));
        }
    }

    private static long index(Path snapshot) {
        return Long.parseLong(snapshot.getFileName().toString().substring(SNAPSHOT_PREFIX.length()));
    }
}
