package io.dbfs.raft.jraft;

import io.dbfs.common.DataDirectoryException;
import io.dbfs.raft.jraft.peer.VoteGate;
import io.dbfs.raft.jraft.storage.ReplicaFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;

/** Replaces a group member that has lost its disk, and restarts at the same address with an empty one. */
public final class LostReplica {
    private LostReplica() {}

    /**
     * Marks an empty replica to be refilled by the other members before it votes ({@link VoteGate}). Without the mark it could
     * vote for a leader that lacks entries which it had acknowledged.
     *
     * @param state directory of its state machine
     * @throws DataDirectoryException if it has a log or a state, or if the other members are not a majority; nothing is changed
     *     then
     * @throws IOException if the disk fails
     */
    public static void replace(GroupConfig config, Path state) throws IOException {
        for (Path path : new Path[] {ReplicaFiles.log(config.directory()), state}) {
            if (Files.exists(path)) {
                throw new DataDirectoryException(
                        path + " exists: this member still has its data (expected: an empty data directory)");
            }
        }
        if (config.initialMembers().isEmpty()
                || !RefillPolicy.othersSuffice(config.raftAddress(), config.initialMembers())) {
            throw new DataDirectoryException("the other members do not form a quorum of "
                    + config.initialMembers().size() + ": restore the data directory from a backup");
        }
        new ReplicaFiles(config.directory(), state, InstantSource.system()).beginRefill();
    }

    /** Returns whether a replica has no log, no state and no initial Raft snapshot. */
    public static boolean isEmpty(GroupConfig config, Path state) {
        return Files.notExists(ReplicaFiles.log(config.directory()))
                && Files.notExists(ReplicaFiles.snapshot(config.directory()))
                && Files.notExists(state);
    }

    /**
     * Marks a replica that joins a group, if it is empty: it may have been a member before, and lost its disk. Its {@link
     * GroupConfig} has no initial members.
     *
     * @param state directory of its state machine
     * @throws IOException if the disk fails
     */
    public static void join(GroupConfig config, Path state) throws IOException {
        if (isEmpty(config, state)) {
            new ReplicaFiles(config.directory(), state, InstantSource.system()).beginRefill();
        }
    }
}
