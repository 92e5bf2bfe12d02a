package io.dbfs.raft.jraft;

import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import io.dbfs.common.DataDirectoryException;
import io.dbfs.common.DurableFiles;
import io.dbfs.common.FileTrees;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.machine.Mutation;
import io.dbfs.machine.runtime.RestoredState;
import io.dbfs.proto.BackupHeader;
import io.dbfs.proto.StateOrigin;
import io.dbfs.proto.StateRecords;
import io.dbfs.raft.DurableKvStore;
import io.dbfs.raft.backup.BackupReader;
import io.dbfs.raft.jraft.storage.InitialRaftSnapshot;
import io.dbfs.raft.jraft.storage.ReplicaFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Optional;

/** Restores a replica from a backup after its whole group has lost its data. */
public final class RestoredReplica {
    /**
     * Exceeds the number of terms since the backup, because other processes may remember the term of the last leader.
     */
    private static final long TERM_GAP = 1L << 20;

    private RestoredReplica() {}

    /**
     * Prepares the directory of a replica that is not running. The group begins with the voters of the backup: a majority of them has to be
     * restored from the same backup. Any other member is only marked, and receives the state from these.
     *
     * @return whether the replica was a voter, and has the state now
     * @throws DataDirectoryException if it has data, or if the backup is of a newer release; nothing is changed then
     * @throws IOException if the backup is damaged, or the disk fails
     */
    public static boolean create(ReplicaSpec spec, BackupReader backup) throws IOException {
        GroupConfig config = spec.config();
        StateOrigin origin = backup.header().getOrigin();
        requireEmpty(config, spec.state());
        if (origin.getFeatureLevel() > FeatureLevel.NEWEST) {
            throw new DataDirectoryException("the backup has feature level " + origin.getFeatureLevel()
                    + " (expected: at most " + FeatureLevel.NEWEST + "; a newer release wrote it)");
        }
        if (!origin.getVotersList().contains(config.raftAddress())) {
            LostReplica.join(config, spec.state());
            return false;
        }
        Path loaded = config.directory().resolve("restored");
        FileTrees.delete(loaded);
        DurableFiles.createDirectories(config.directory());
        try (DurableKvStore store = spec.opener().open(loaded, damage -> {})) {
            load(backup, store);
            long index = RestoredState.complete(
                    spec.machine(), store, origin.getIndex(), backup.header().getTimeNanos());
            new ReplicaFiles(config.directory(), spec.state(), InstantSource.system()).endRefill();
            InitialRaftSnapshot.write(config.directory(), meta(backup.header(), index), store);
        } finally {
            FileTrees.delete(loaded);
        }
        return true;
    }

    private static void requireEmpty(GroupConfig config, Path state) throws DataDirectoryException {
        for (Path path :
                new Path[] {ReplicaFiles.log(config.directory()), ReplicaFiles.snapshot(config.directory()), state}) {
            if (Files.exists(path)) {
                throw new DataDirectoryException(
                        path + " exists: this process already has metadata; to set it aside, use --replace");
            }
        }
    }

    private static void load(BackupReader backup, DurableKvStore store) throws IOException {
        long commits = 0;
        for (Optional<StateRecords> some = backup.next(); some.isPresent(); some = backup.next()) {
            store.commit(
                    ++commits,
                    some.get().getRecordsList().stream()
                            .<Mutation>map(record -> new Mutation.Put(
                                    record.getKey().toByteArray(),
                                    record.getValue().toByteArray()))
                            .toList());
        }
    }

    private static SnapshotMeta meta(BackupHeader header, long index) {
        return SnapshotMeta.newBuilder()
                .setLastIncludedIndex(index)
                .setLastIncludedTerm(header.getOrigin().getTerm() + TERM_GAP)
                .addAllPeers(header.getOrigin().getVotersList())
                .build();
    }
}
