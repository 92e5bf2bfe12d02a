package io.dbfs.raft.jraft;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.dbfs.common.DataDirectoryException;
import io.dbfs.common.FileTrees;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.machine.KvStore;
import io.dbfs.machine.Proposal;
import io.dbfs.machine.ReplicaHealth;
import io.dbfs.machine.ReplicatedGroup.Member;
import io.dbfs.machine.StateMachine;
import io.dbfs.machine.StateView;
import io.dbfs.machine.changes.ChangeLogReader;
import io.dbfs.machine.memory.BytesMachine;
import io.dbfs.proto.BackupHeader;
import io.dbfs.proto.StateOrigin;
import io.dbfs.proto.StateRecord;
import io.dbfs.proto.StateRecords;
import io.dbfs.raft.backup.BackupReader;
import io.dbfs.raft.backup.BackupWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A group of three that has lost all of its data. */
final class RestoredReplicaTest {
    private static final long LOG_ID = 77;

    @TempDir
    Path directory;

    private TestReplicas replicas;
    private List<String> all;
    private Path backup;

    @BeforeEach
    void loseEverything() throws IOException {
        replicas = new TestReplicas(directory.resolve("group"), 3, RegisterMachine.create(), ReadMode.LEASE);
        all = replicas.addresses();
        replicas.propose(Proposal.idempotent(BytesMachine.command("append k before")));
        replicas.group(replicas.awaitLeader())
                .raiseFeatureLevel(FeatureLevel.NEWEST)
                .join();
        backup = Files.createDirectory(directory.resolve("backup"));
        writeBackup(replicas.awaitLeader());
        replicas.propose(Proposal.idempotent(BytesMachine.command("append k later")));
        for (String address : all) {
            replicas.stop(address);
            FileTrees.delete(replicas.directory(address));
        }
    }

    @AfterEach
    void stop() {
        replicas.close();
    }

    private void writeBackup(String leader) throws IOException {
        StateRecords.Builder records = StateRecords.newBuilder();
        StateOrigin.Builder origin =
                StateOrigin.newBuilder().setTerm(3).setFeatureLevel(1).addAllVoters(all);
        try (StateView view = replicas.group(leader).view(KvStore.NEWEST)) {
            origin.setIndex(view.index());
            view.scan(new byte[0], new byte[0], (key, value) -> {
                if (key[0] < StateMachine.RESERVED_FROM) {
                    records.addRecords(StateRecord.newBuilder()
                            .setKey(ByteString.copyFrom(key))
                            .setValue(ByteString.copyFrom(value)));
                }
                return true;
            });
        }
        BackupHeader header = BackupHeader.newBuilder()
                .setGroup("test")
                .setTimeNanos(LOG_ID)
                .setOrigin(origin)
                .build();
        try (BackupWriter writer = BackupWriter.create(backup, header)) {
            writer.add(records.build());
            writer.finish();
        }
    }

    @Test
    void aMajorityGoesOnFromTheBackupAndRefillsTheThird() throws IOException {
        for (String address : all.subList(0, 2)) {
            assertTrue(replicas.restore(address, backup));
            replicas.start(address);
        }
        replicas.propose(Proposal.idempotent(BytesMachine.command("append k after")));
        replicas.start(all.get(2));
        replicas.awaitSameDigest();
        try (StateView view = replicas.group(all.get(2)).view(KvStore.NEWEST)) {
            String value = new String(view.get(RegisterMachine.key("k")).orElseThrow(), UTF_8);
            assertTrue(value.matches("before@.*;after@.*;"), value);
            assertTrue(view.index() > StateMachine.RESTORE_GAP, "index: " + view.index());
            assertEquals(LOG_ID, ChangeLogReader.of(view).orElseThrow().id());
        }
        // Also after a restart, with a log that begins after the snapshot.
        for (String address : all) {
            replicas.stop(address);
        }
        for (String address : all) {
            replicas.start(address);
        }
        replicas.propose(Proposal.idempotent(BytesMachine.command("append k again")));
        replicas.awaitSameDigest();
    }

    @Test
    void aReplicaWithDataIsRefused() throws IOException {
        assertTrue(replicas.restore(all.get(0), backup));
        assertThrows(DataDirectoryException.class, () -> replicas.restore(all.get(0), backup));
    }

    @Test
    void aMemberThatDidNotVoteWaitsForTheOthers() throws IOException {
        String learner = TestReplicas.freeAddress();
        assertFalse(replicas.restore(learner, backup));
        for (String address : all) {
            replicas.restore(address, backup);
            replicas.start(address);
        }
        replicas.startEmpty(learner);
        TestReplicas.await("new member", () -> {
            try {
                replicas.group(replicas.awaitLeader())
                        .addMember(new Member(learner, false))
                        .get(TestReplicas.DEADLINE.toSeconds(), TimeUnit.SECONDS);
                return learner;
            } catch (ExecutionException e) {
                // Leaders change while the last replica starts.
                return "";
            }
        });
        TestReplicas.await(
                "refilled learner",
                () -> replicas.group(learner).health().state() == ReplicaHealth.State.RUNNING ? learner : "");
        replicas.awaitSameDigest();
    }

    @Test
    void aDamagedBackupLeavesNoReplica() throws IOException {
        Path file = BackupReader.file(backup, "test");
        byte[] bytes = Files.readAllBytes(file);
        bytes[bytes.length - 1] ^= 1;
        Files.write(file, bytes);
        assertThrows(IOException.class, () -> replicas.restore(all.get(0), backup));
        bytes[bytes.length - 1] ^= 1;
        Files.write(file, bytes);
        assertTrue(replicas.restore(all.get(0), backup));
    }
}
