package io.dbfs.test.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.alipay.sofa.jraft.entity.LocalStorageOutter.StablePBMeta;
import com.alipay.sofa.jraft.storage.io.ProtoBufFile;
import io.dbfs.common.DataDirectory;
import io.dbfs.machine.StateMachine;
import io.dbfs.proto.BackupHeader;
import io.dbfs.proto.StateOrigin;
import io.dbfs.proto.StateRecord;
import io.dbfs.proto.StateRecords;
import io.dbfs.raft.backup.BackupReader;
import io.dbfs.raft.backup.BackupWriter;
import io.dbfs.raft.jraft.RestoredReplica;
import io.dbfs.testing.TestPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ReplicaPowerLossIT {
    private static final Duration SHORT_TIMEOUT = Duration.ofMillis(100);
    private static final Duration ELECTION_TIMEOUT = Duration.ofSeconds(1);

    private final String address;

    @TempDir
    Path directory;

    ReplicaPowerLossIT() throws IOException {
        address = TestPorts.nextLoopback();
    }

    /** @param vote the candidate for which the replica has voted in the term, or empty if that is unknown */
    private record Promises(int commits, long term, String vote) {
        static final Promises NONE = new Promises(0, 0, "");
    }

    @Test
    void aSingleVoterKeepsItsCommitsThroughRaftSnapshotsAndRestarts() throws IOException {
        try (PowerCuts<Promises> cuts = new PowerCuts<>(directory)) {
            cuts.acknowledge(Promises.NONE);
            try (DiskReplica replica = openAlone(cuts.root())) {
                commit(cuts, replica, 1, address);
                replica.group().snapshot().join();
            }
            try (DiskReplica replica = openAlone(cuts.root())) {
                commit(cuts, replica, 2, address);
                replica.group().snapshot().join();
                commit(cuts, replica, 3, address);
            }
            assertFalse(Files.exists(raft(cuts.root()).resolve("log/0000000000000001")), "the log was not truncated");
            cuts.verify((image, promises, next) -> {
                requireIdentityAndVote(image, promises);
                try (DiskReplica replica = openAlone(image)) {
                    replica.requireNumbers(promises.commits());
                }
            });
        }
    }

    /** With two voters, every commit and every election needs the follower. */
    @Test
    void aFollowerKeepsItsVoteAndAnInstalledRaftSnapshot() throws IOException {
        String other = TestPorts.nextLoopback();
        try (PowerCuts<Promises> cuts = new PowerCuts<>(directory)) {
            try (DiskReplica leader = openLeader(other);
                    DiskReplica _ = openFollower(cuts.root(), leader)) {
                leader.setVoters(other, address);
                leader.add(1);
            }
            try (DiskReplica leader = openLeader(other)) {
                try (DiskReplica _ = openFollower(cuts.root(), leader)) {
                    commit(cuts, leader, 2, other);
                    leader.setVoters(other);
                }
                for (int number = 3; number <= 4; number++) {
                    leader.add(number);
                    leader.group().snapshot().join();
                }
                try (DiskReplica _ = openFollower(cuts.root(), leader)) {
                    leader.setVoters(other, address);
                    commit(cuts, leader, 5, "");
                }
            }
            assertTrue(
                    Files.exists(DiskReplica.data(cuts.root()).resolve("state/state-2")),
                    "no Raft snapshot was installed");
            cuts.verify((image, promises, next) -> {
                requireIdentityAndVote(image, promises);
                try (DiskReplica replica = new DiskReplica(image, address, List.of(), SHORT_TIMEOUT)) {
                    replica.group().becomeOnlyMember().join();
                    replica.requireNumbers(promises.commits());
                }
            });
        }
    }

    @Test
    void aRestoredReplicaHasTheWholeBackupOrNoRaftSnapshot() throws IOException {
        writeBackup();
        try (PowerCuts<Boolean> cuts = new PowerCuts<>(directory)) {
            cuts.acknowledge(false);
            try (DataDirectory data = DataDirectory.open(DiskReplica.data(cuts.root()), "node", DiskReplica.GROUP);
                    BackupReader backup = BackupReader.open(directory, DiskReplica.GROUP, bytes -> {})) {
                assertTrue(RestoredReplica.create(DiskReplica.spec(data, address, List.of(), SHORT_TIMEOUT), backup));
            }
            cuts.acknowledge(true);
            String snapshot = "snapshot/snapshot_" + (1 + StateMachine.RESTORE_GAP);
            assertTrue(Files.exists(raft(cuts.root()).resolve(snapshot)));
            cuts.verify((image, restored, next) -> {
                if (restored || Files.exists(raft(image).resolve(snapshot))) {
                    requireIdentityAndVote(image, new Promises(1, 1, ""));
                    try (DiskReplica replica = openAlone(image)) {
                        replica.requireNumbers(1);
                    }
                }
            });
        }
    }

    private void writeBackup() throws IOException {
        BackupHeader header = BackupHeader.newBuilder()
                .setGroup(DiskReplica.GROUP)
                .setOrigin(StateOrigin.newBuilder().setIndex(1).setTerm(1).addVoters(address))
                .build();
        try (BackupWriter writer = BackupWriter.create(directory, header)) {
            writer.add(StateRecords.newBuilder()
                    .addRecords(
                            StateRecord.newBuilder().setKey(DiskReplica.key(1)).setValue(DiskReplica.key(1)))
                    .build());
            writer.finish();
        }
    }

    private static void commit(PowerCuts<Promises> cuts, DiskReplica leader, int number, String vote) {
        leader.add(number);
        cuts.acknowledge(new Promises(number, leader.awaitLeadership(), vote));
    }

    private static void requireIdentityAndVote(Path image, Promises promises) throws IOException {
        if (promises.equals(Promises.NONE)) {
            return;
        }
        assertTrue(DataDirectory.isOf(DiskReplica.data(image), "node", DiskReplica.GROUP), "the identity is lost");
        StablePBMeta stored =
                new ProtoBufFile(raft(image).resolve("vote/raft_meta").toString()).load();
        assertNotNull(stored, "the vote is lost");
        assertTrue(stored.getTerm() >= promises.term(), "the term is " + stored.getTerm());
        if (stored.getTerm() == promises.term() && !promises.vote().isEmpty()) {
            assertEquals(promises.vote(), stored.getVotedfor());
        }
    }

    private static Path raft(Path root) {
        return DiskReplica.data(root).resolve("raft");
    }

    private DiskReplica openAlone(Path root) throws IOException {
        return new DiskReplica(root, address, DiskReplica.voters(address), ELECTION_TIMEOUT);
    }

    private DiskReplica openLeader(String leader) throws IOException {
        return new DiskReplica(directory.resolve("leader"), leader, DiskReplica.voters(leader), ELECTION_TIMEOUT);
    }

    /** A long timeout cannot keep it a follower: for that long, it would also refuse to elect the leader again. */
    private DiskReplica openFollower(Path root, DiskReplica leader) throws IOException {
        DiskReplica follower = new DiskReplica(root, address, List.of(), ELECTION_TIMEOUT);
        leader.reclaimLeadershipFrom(follower);
        return follower;
    }
}
