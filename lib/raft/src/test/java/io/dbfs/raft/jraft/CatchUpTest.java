package io.dbfs.raft.jraft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.alipay.sofa.jraft.entity.LocalFileMetaOutter.LocalFileMeta;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.snapshot.Snapshot;
import com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotMetaTable;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.machine.Proposal;
import io.dbfs.machine.ReplicaHealth;
import io.dbfs.machine.ReplicatedGroup.Member;
import io.dbfs.machine.memory.BytesMachine;
import io.dbfs.testing.Await;
import io.dbfs.testing.Seeds;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Members copy the state of a single voter over a link that the test stalls. */
final class CatchUpTest {
    private static final int STATE_BYTES = 6 << 20;

    /** An interruption loses at most the piece in flight, which is up to 1 MiB. */
    private static final int ONE_COPY_BYTES_MAX = STATE_BYTES + (5 << 18);

    private static final Duration SHORT = Duration.ofMillis(300);
    private static final RaftSnapshotPolicy FREQUENT = new RaftSnapshotPolicy(SHORT, 1L << 30, 1L << 30);

    @TempDir
    Path directory;

    private TestReplicas replicas;
    private MeteredLink link;
    private String leader;
    private String member;

    @BeforeEach
    void prepare() throws IOException {
        replicas = new TestReplicas(directory, 0, RegisterMachine.create(), ReadMode.LEASE);
        leader = TestReplicas.freeAddress();
        member = TestReplicas.freeAddress();
        link = replicas.meter(leader);
    }

    @AfterEach
    void stop() throws IOException {
        link.close();
        replicas.close();
    }

    @Test
    void aMemberHasCaughtUpOnlyWhenItHasTheStateAndALeader() throws Exception {
        startLeader(RaftSnapshotPolicy.DEFAULT);
        addStalledLearner();
        assertTrue(replicas.group(leader).hasCaughtUp());
        assertFalse(replicas.group(member).hasCaughtUp());

        link.release();
        Await.until("the member has caught up", replicas.group(member)::hasCaughtUp);
        assertTrue(replicas.wasRestored(member));

        replicas.stop(leader);
        assertFalse(replicas.group(member).hasCaughtUp());
    }

    @Test
    void aTransferResumesAfterARestartOfTheMember() throws Exception {
        startLeader(RaftSnapshotPolicy.DEFAULT);
        addStalledLearner();
        assertEquals(ReplicaHealth.State.REFILLING, health().state());
        assertTrue(
                health().detail()
                        .matches("is copying a Raft snapshot from " + leader + ": [0-9.]+ MiB of 6.0 MiB, [0-9]+%.*"),
                health().detail());

        replicas.stop(member);
        link.cut();
        link.release();
        replicas.startEmpty(member);

        replicas.awaitSameDigest();
        assertCopiedOnce();
        assertEquals(List.of("snapshot_" + snapshotIndex(member)), names(member, "snapshot"));
        Await.until("one state", () -> names(member, "state").size() == 1);
    }

    @Test
    @Tag("slow")
    void aTransferThatOutlastsManySnapshotIntervalsIsMadeOnce() throws Exception {
        startLeader(FREQUENT);
        String witness = addLearner(TestReplicas.freeAddress());
        replicas.awaitSameDigest();
        addStalledLearner();
        long copied = snapshotIndex(leader);

        for (int round = 0; round < 5; round++) {
            writeUntilNextSnapshot(witness);
        }
        assertEquals(copied, snapshotIndex(leader));
        link.release();

        replicas.awaitSameDigest();
        assertCopiedOnce();
        Await.until("only the first copy", () -> names(member, "state").equals(List.of("state-2")));
        Await.until("the end of the transfer", () -> health().equals(ReplicaHealth.RUNNING));
        writeUntilNextSnapshot(leader);
        writeUntilNextSnapshot(member);
        Await.until("no copied snapshot", () -> !names(member, "snapshot").contains("snapshot_" + copied));
    }

    @Test
    @Tag("slow")
    void theLogIsNotKeptBeyondItsBoundAndTheMemberStillCatchesUp() throws Exception {
        startLeader(new RaftSnapshotPolicy(SHORT, 1L << 30, 0));
        addStalledLearner();
        long copied = snapshotIndex(leader);

        fill("more", 3 * STATE_BYTES);

        Await.until("a snapshot", () -> snapshotIndex(leader) > copied);
        link.release();
        replicas.awaitSameDigest();
        Await.until("no copied snapshot", () -> !names(leader, "snapshot").contains("snapshot_" + copied));
    }

    @Test
    @Tag("slow")
    void theLogIsNotKeptForAMemberThatStaysAway() throws Exception {
        startLeader(FREQUENT);
        addStalledLearner();
        long copied = snapshotIndex(leader);

        replicas.stop(member);

        writeUntilNextSnapshot(leader);
        Await.until("no copied snapshot", () -> !names(leader, "snapshot").contains("snapshot_" + copied));
    }

    @Test
    @Tag("slow")
    void aLargeLogCausesASnapshotBeforeTheIntervalHasPassed() throws Exception {
        startLeader(new RaftSnapshotPolicy(Duration.ofMinutes(2), 2L * STATE_BYTES, 1L << 30));
        long before = snapshotIndex(leader);

        fill("more", 3 * STATE_BYTES);

        Await.until("a snapshot", Duration.ofSeconds(30), () -> snapshotIndex(leader) > before);
    }

    @Test
    @Tag("slow")
    void aTransferResumesAfterALostConnection() throws Exception {
        startLeader(RaftSnapshotPolicy.DEFAULT);
        addStalledLearner();

        link.cut();
        link.release();

        replicas.awaitSameDigest();
        assertCopiedOnce();
    }

    @Test
    @Tag("slow")
    void aReturningMemberReusesTheFilesThatItHas() throws Exception {
        startLeader(RaftSnapshotPolicy.DEFAULT);
        addLearner(member);
        replicas.awaitSameDigest();
        long copied = snapshotIndex(member);
        replicas.stop(member);
        propose("count c");
        discardLog();

        link.stallAfter(Long.MAX_VALUE);
        replicas.startEmpty(member);

        replicas.awaitSameDigest();
        assertTrue(snapshotIndex(member) > copied);
        assertTrue(link.passedBytes() < STATE_BYTES / 10, "copied: " + link.passedBytes());
    }

    @Test
    @Tag("slow")
    void aPartialFileThatWasDamagedIsCopiedAgain() throws Exception {
        startLeader(RaftSnapshotPolicy.DEFAULT);
        addStalledLearner();
        replicas.stop(member);
        for (String name : names(member, "snapshot/incoming")) {
            if (name.endsWith(".part")) {
                Path partial = replicas.directory(member).resolve("snapshot/incoming/" + name);
                Files.write(partial, new byte[(int) Files.size(partial)]);
            }
        }

        link.cut();
        link.release();
        replicas.startEmpty(member);

        replicas.awaitSameDigest();
        assertTrue(link.passedBytes() > ONE_COPY_BYTES_MAX, "copied: " + link.passedBytes());
    }

    @Test
    @Tag("slow")
    void aRemovedMemberDeletesItsPartialCopy() throws Exception {
        startLeader(RaftSnapshotPolicy.DEFAULT);
        replicas.snapshots = new RaftSnapshotPolicy(Duration.ofMillis(60), 1L << 30, 1L << 30);
        addStalledLearner();
        assertEquals(List.of("incoming"), names(member, "snapshot"));

        replicas.group(leader).removeMember(member).get(60, TimeUnit.SECONDS);
        link.release();

        Await.until("no partial copy", () -> names(member, "snapshot").isEmpty());
    }

    @Test
    @Tag("slow")
    void aMemberWithoutSpaceSaysSoAndContinuesOnceItHasSome() throws Exception {
        startLeader(RaftSnapshotPolicy.DEFAULT);
        replicas.startEmpty(member);
        replicas.faults().fill(member);

        replicas.group(leader).addMember(new Member(member, false)).get(60, TimeUnit.SECONDS);

        Await.until("the reason", () -> health().detail().endsWith("(expected: 38.0 MiB or more); free some space"));
        replicas.faults().free(member);
        replicas.awaitSameDigest();
    }

    @Test
    @Tag("slow")
    void aSnapshotOfAnEarlierReleaseIsCopiedWithoutChecksums() throws Exception {
        startLeader(RaftSnapshotPolicy.DEFAULT);
        // More than a log segment, so that the start of the log does not reappear after the restart.
        fill("more", STATE_BYTES);
        discardLog();
        replicas.stop(leader);
        String list = replicas.directory(leader)
                .resolve("snapshot/snapshot_" + snapshotIndex(leader))
                .resolve(Snapshot.JRAFT_SNAPSHOT_META_FILE)
                .toString();
        LocalSnapshotMetaTable table = new LocalSnapshotMetaTable(new RaftOptions());
        assertTrue(table.loadFromFile(list));
        for (String name : List.copyOf(table.listFiles())) {
            table.removeFile(name);
            table.addFile(name, LocalFileMeta.getDefaultInstance());
        }
        assertTrue(table.saveToFile(list));
        replicas.startEmpty(leader);
        propose("count c");
        addStalledLearner();

        link.cut();
        link.release();

        replicas.awaitSameDigest();
        assertTrue(replicas.wasRestored(member));
    }

    @Test
    @Tag("slow")
    void aNewVoterInTransferBecomesALearnerAndDelaysNoOtherChange() throws Exception {
        startLeader(FREQUENT);
        String other = addLearner(TestReplicas.freeAddress());
        replicas.awaitSameDigest();
        link.stallAfter(STATE_BYTES / 2);
        replicas.startEmpty(member);

        ExecutionException failure = assertThrows(ExecutionException.class, () -> makeVoter(member));

        assertEquals(
                Errno.EAGAIN,
                assertInstanceOf(FsException.class, failure.getCause()).errno());
        assertEquals(Set.of(member), replicas.group(leader).learnersBehind());
        makeVoter(other);
        assertEquals(
                List.of(new Member(leader, true), new Member(other, true), new Member(member, false)),
                replicas.group(leader).members());
        assertFalse(replicas.wasRestored(member));

        link.release();
        Await.until(
                "no learner behind",
                () -> replicas.group(leader).learnersBehind().isEmpty());
        makeVoter(member);
        replicas.awaitSameDigest();
    }

    @Test
    @Tag("slow")
    void aNewVoterThatMissesHeartbeatsBecomesALearnerToo() throws Exception {
        startLeader(RaftSnapshotPolicy.DEFAULT);

        assertThrows(ExecutionException.class, () -> makeVoter(member));

        assertEquals(Set.of(member), replicas.group(leader).learnersBehind());
        replicas.startEmpty(member);
        replicas.awaitSameDigest();
    }

    /** Starts a leader whose state a new member can get only from a snapshot. */
    private void startLeader(RaftSnapshotPolicy policy) throws Exception {
        replicas.snapshots = policy;
        replicas.startAs(leader, List.of(new Member(leader, true)));
        fill("state", STATE_BYTES);
        discardLog();
    }

    /** The second snapshot discards the log up to the first one. An attempt fails while a periodic one is running. */
    private void discardLog() {
        for (int i = 0; i < 2; i++) {
            Await.until(
                    "a snapshot",
                    () -> replicas.group(leader)
                            .snapshot()
                            .handle((done, failure) -> failure == null)
                            .join());
        }
    }

    private String addLearner(String address) throws Exception {
        replicas.startEmpty(address);
        replicas.group(leader).addMember(new Member(address, false)).get(60, TimeUnit.SECONDS);
        return address;
    }

    private void addStalledLearner() throws Exception {
        link.stallAfter(STATE_BYTES / 2);
        addLearner(member);
        Await.until("half of the transfer", link::isStalled);
    }

    private void makeVoter(String address) throws Exception {
        replicas.group(leader).addMember(new Member(address, true)).get(60, TimeUnit.SECONDS);
    }

    private void assertCopiedOnce() {
        assertTrue(replicas.wasRestored(member));
        assertTrue(link.passedBytes() < ONE_COPY_BYTES_MAX, "copied: " + link.passedBytes());
    }

    private void writeUntilNextSnapshot(String address) {
        long before = snapshotIndex(address);
        Await.until("a snapshot of " + address, () -> {
            propose("count c");
            return snapshotIndex(address) > before;
        });
    }

    private void fill(String prefix, int bytes) {
        int valueBytes = 256 << 10;
        for (int i = 0; i < bytes / valueBytes; i++) {
            // The padding makes the log as large as the state.
            propose("fill " + prefix + i + " " + (Seeds.ofRun() + i) + " ".repeat(valueBytes));
        }
    }

    private void propose(String command) {
        replicas.propose(Proposal.idempotent(BytesMachine.command(command)));
    }

    private ReplicaHealth health() {
        return replicas.group(member).health();
    }

    private long snapshotIndex(String address) {
        return names(address, "snapshot").stream()
                .filter(name -> name.startsWith(Snapshot.JRAFT_SNAPSHOT_PREFIX))
                .mapToLong(name -> Long.parseLong(name.substring(Snapshot.JRAFT_SNAPSHOT_PREFIX.length())))
                .max()
                .orElse(0);
    }

    private List<String> names(String address, String subdirectory) {
        try (Stream<Path> files = Files.list(replicas.directory(address).resolve(subdirectory))) {
            return files.map(file -> file.getFileName().toString()).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
