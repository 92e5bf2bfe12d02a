package io.dbfs.raft.jraft.storage;

import com.alipay.sofa.jraft.entity.LocalStorageOutter.StablePBMeta;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.io.ProtoBufFile;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotWriter;
import com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotStorage;
import io.dbfs.common.DurableFiles;
import io.dbfs.raft.DurableKvStore;
import java.io.IOException;
import java.nio.file.Path;

/** The Raft snapshot from which a replica without a log starts. */
public final class InitialRaftSnapshot {
    private InitialRaftSnapshot() {}

    /**
     * Writes it durably, and after it a vote of its term. A crash leaves the whole snapshot or none.
     *
     * @param raft the replica's directory
     * @param state at the index of {@code meta}
     */
    public static void write(Path raft, SnapshotMeta meta, DurableKvStore state) throws IOException {
        writeVote(raft, meta.getLastIncludedTerm());
        Path snapshots = ReplicaFiles.snapshot(raft);
        LocalSnapshotStorage storage = new LocalSnapshotStorage(snapshots.toString(), "", new RaftOptions());
        if (!storage.init(null)) {
            throw new IOException("cannot create " + snapshots);
        }
        try (SnapshotWriter writer = storage.create()) {
            state.checkpoint(RaftSnapshotFiles.checkpoint(writer.getPath()));
            RaftSnapshotFiles.addTo(writer, null);
            writer.saveMeta(meta);
        }
        // Closing the writer gives the snapshot its name, and only logs a failure.
        if (storage.getLastSnapshotIndex() != meta.getLastIncludedIndex()) {
            throw new IOException("cannot write a Raft snapshot in " + snapshots + "; see the log");
        }
        storage.shutdown();
        DurableFiles.sync(snapshots);
        DurableFiles.sync(raft);
    }

    private static void writeVote(Path raft, long term) throws IOException {
        Path vote = ReplicaFiles.vote(raft);
        DurableFiles.createDirectories(vote);
        StablePBMeta none = StablePBMeta.newBuilder()
                .setTerm(term)
                .setVotedfor(PeerId.emptyPeer().toString())
                .build();
        if (!new ProtoBufFile(vote.resolve(StorageCheck.VOTE_FILE).toString()).save(none, true)) {
            throw new IOException("cannot write the vote in " + vote);
        }
    }
}
