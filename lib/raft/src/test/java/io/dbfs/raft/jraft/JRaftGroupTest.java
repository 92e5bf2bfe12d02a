package io.dbfs.raft.jraft;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import com.google.protobuf.BytesValue;
import io.dbfs.machine.KvStore;
import io.dbfs.machine.NotLeaderException;
import io.dbfs.machine.Proposal;
import io.dbfs.machine.ReplicatedGroup;
import io.dbfs.machine.ReplicatedGroup.Leadership;
import io.dbfs.machine.ReplicatedGroup.Member;
import io.dbfs.machine.StateView;
import io.dbfs.machine.memory.BytesMachine;
import io.dbfs.raft.jraft.peer.FakePeer;
import io.dbfs.rpc.request.RequestsInFlight;
import io.dbfs.rpc.request.ServedRequest;
import io.dbfs.testing.TestPorts;
import io.grpc.Attributes;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class JRaftGroupTest {
    @TempDir
    Path directory;

    @Test
    void threeReplicasApplyTheSame() throws IOException {
        try (TestReplicas replicas = replicas(3)) {
            for (int i = 0; i < 50; i++) {
                replicas.propose(append("k" + i % 7, "v" + i));
            }

            replicas.awaitSameDigest();
        }
    }

    @Test
    void manyProposalsAtOnceAndLongOnesAreAppliedTheSame() throws Exception {
        try (TestReplicas replicas = patientReplicas(ReadMode.LEASE)) {
            ReplicatedGroup leader = replicas.group(replicas.awaitLeader());
            List<CompletableFuture<BytesValue>> proposals = new ArrayList<>();
            for (int i = 0; i < 300; i++) {
                String text = i % 100 == 0 ? "x".repeat(2 << 20) : "v" + i;
                proposals.add(leader.propose(append("k" + i, text)));
            }
            for (CompletableFuture<BytesValue> proposal : proposals) {
                proposal.get(TestReplicas.DEADLINE.toSeconds(), TimeUnit.SECONDS);
            }

            replicas.awaitSameDigest();
        }
    }

    @Test
    void aFollowerThatTakesNothingHoldsUpNeitherProposalsNorReads() throws Exception {
        try (TestReplicas replicas = patientReplicas(ReadMode.READ_INDEX)) {
            replicas.propose(append("k", "v"));
            String leader = replicas.awaitLeader();
            String follower = otherThan(leader, replicas);
            replicas.stop(follower);
            FakePeer deaf = new FakePeer(follower, FakePeer.deaf());
            try (deaf) {
                for (int i = 0; i < 24; i++) {
                    replicas.propose(append("k" + i, "x".repeat(512 << 10)));
                    replicas.group(leader).readBarrier().get(2, TimeUnit.SECONDS);
                }
                assertEquals(leader, replicas.awaitLeader());
            }
            replicas.start(follower);

            replicas.awaitSameDigest();
        }
    }

    @Test
    void aRequestNamesWhatItsProposalWaitsFor() throws Exception {
        CompletableFuture<ByteString> decided = new CompletableFuture<>();
        AtomicLong nanos = new AtomicLong();
        RequestsInFlight requests = new RequestsInFlight(nanos::get);
        try (TestReplicas replicas =
                new TestReplicas(directory, 1, new BytesMachine((state, command) -> decided.join()), ReadMode.LEASE)) {
            ReplicatedGroup leader = replicas.group(replicas.awaitLeader());
            ServedRequest request = requests.begin("change", Attributes.EMPTY);
            nanos.addAndGet(TimeUnit.SECONDS.toNanos(2));
            List<Future<?>> changes = new ArrayList<>();
            ServedRequest.run(
                    request,
                    () -> changes.add(leader.propose(append("k", "v"))
                            .thenRun(() -> ServedRequest.waitFor(() -> "the next thing"))));
            TestReplicas.await(
                    "the entry to be committed",
                    () -> requests.slow(caller -> "")
                                    .get(0)
                                    .getWaitsFor()
                                    .equals("this replica of test to apply what is committed")
                            ? "committed"
                            : "");

            decided.complete(ByteString.EMPTY);
            changes.get(0).get(TestReplicas.DEADLINE.toSeconds(), TimeUnit.SECONDS);
            assertEquals("the next thing", requests.slow(caller -> "").get(0).getWaitsFor());
        }
    }

    @Test
    void aGroupOfOneElectsItself() throws IOException {
        try (TestReplicas replicas = replicas(1)) {
            assertFalse(new String(replicas.propose(append("k", "v")), UTF_8).isEmpty());
        }
    }

    @Test
    void aFollowerRefusesWithTheLeadersAddress() throws IOException {
        try (TestReplicas replicas = replicas(3)) {
            String leader = replicas.awaitLeader();
            String follower = otherThan(leader, replicas);
            TestReplicas.await(
                    "the follower to know the leader",
                    () -> replicas.group(follower).leadership().leaderRaftAddress());

            assertEquals(
                    leader,
                    refusal(replicas.group(follower).propose(append("k", "v"))).leaderRaftAddress());
            assertEquals(leader, refusal(replicas.group(follower).readBarrier()).leaderRaftAddress());
        }
    }

    @Test
    void aReadAfterTheBarrierSeesWhatWasAcknowledged() throws Exception {
        for (ReadMode reads : ReadMode.values()) {
            Path root = directory.resolve(reads.name());
            try (TestReplicas replicas = new TestReplicas(root, 3, RegisterMachine.create(), reads)) {
                byte[] written = replicas.propose(append("k", "v"));
                ReplicatedGroup leader = replicas.group(replicas.awaitLeader());

                leader.readBarrier().get(60, TimeUnit.SECONDS);

                try (StateView view = leader.view(KvStore.NEWEST)) {
                    byte[] read = view.get(RegisterMachine.key("k")).orElseThrow();
                    assertEquals(new String(written, UTF_8), new String(read, UTF_8));
                }
            }
        }
    }

    @Test
    void leadershipMovesWhenTheLeaderStops() throws IOException {
        try (TestReplicas replicas = replicas(3)) {
            replicas.propose(append("k", "v"));
            String first = replicas.awaitLeader();
            replicas.stop(first);

            String second = replicas.awaitLeader();
            replicas.propose(append("k", "w"));
            replicas.start(first);

            assertTrue(!second.equals(first));
            replicas.awaitSameDigest();
        }
    }

    @Test
    void steppingDownHandsLeadershipOverAndListenersHear() throws IOException {
        try (TestReplicas replicas = replicas(3)) {
            String first = replicas.awaitLeader();
            List<Leadership> heard = new CopyOnWriteArrayList<>();
            replicas.propose(append("k", "v"));
            replicas.group(first).addListener(heard::add);

            replicas.group(first).stepDown();

            TestReplicas.await("another leader", () -> {
                String now = replicas.awaitLeader();
                return now.equals(first) ? "" : now;
            });
            TestReplicas.await("the old leader to follow", () -> {
                Leadership now = heard.get(heard.size() - 1);
                return now.leads() ? "" : now.leaderRaftAddress();
            });
            assertTrue(heard.get(0).leads());
        }
    }

    @Test
    void membersAreAddedAsLearnersAndVotersAndRemoved() throws Exception {
        try (TestReplicas replicas = replicas(1)) {
            replicas.propose(append("k", "v"));
            String leader = replicas.awaitLeader();
            String added = TestReplicas.freeAddress();
            replicas.startEmpty(added);

            replicas.group(leader).addMember(new Member(added, false)).get(60, TimeUnit.SECONDS);
            assertEquals(
                    List.of(new Member(leader, true), new Member(added, false)),
                    replicas.group(leader).members());
            replicas.awaitSameDigest();

            replicas.group(leader).addMember(new Member(added, true)).get(60, TimeUnit.SECONDS);
            assertTrue(replicas.group(leader).members().contains(new Member(added, true)));
            replicas.propose(append("k", "w"));
            replicas.awaitSameDigest();

            replicas.group(leader).removeMember(added).get(60, TimeUnit.SECONDS);
            assertEquals(
                    List.of(new Member(leader, true)), replicas.group(leader).members());
        }
    }

    /** The members that a replica knows can come from an entry that is never committed. */
    @Test
    void onlyTheLeaderConfirmsThatTheMembersNeedNoChange() throws Exception {
        try (TestReplicas replicas = replicas(2)) {
            String leader = replicas.awaitLeader();
            String remaining = otherThan(leader, replicas);
            replicas.stopWithoutHandover(leader);
            ReplicatedGroup follower = replicas.group(remaining);

            CompletableFuture<Void> change = follower.setMembers(follower.members());

            assertInstanceOf(
                    NotLeaderException.class,
                    assertThrows(CompletionException.class, change::join).getCause());
        }
    }

    @Test
    void aLearnerThatWasRestartedAndPromotedCanWinAnElection() throws Exception {
        try (TestReplicas replicas = replicas(2)) {
            replicas.propose(append("k", "v"));
            String leader = replicas.awaitLeader();
            String behind = otherThan(leader, replicas);
            String promoted = TestReplicas.freeAddress();
            replicas.startEmpty(promoted);
            replicas.group(leader).addMember(new Member(promoted, false)).get(60, TimeUnit.SECONDS);
            replicas.awaitSameDigest();
            replicas.stop(promoted);
            replicas.startEmpty(promoted);
            replicas.group(leader).addMember(new Member(promoted, true)).get(60, TimeUnit.SECONDS);
            replicas.propose(append("k", "w"));
            replicas.awaitSameDigest();
            replicas.stop(behind);
            replicas.propose(append("k", "x"));

            replicas.stopWithoutHandover(leader);
            replicas.start(behind);

            assertEquals(promoted, replicas.awaitLeader());
        }
    }

    @Test
    void aReplicaInstallsASnapshotFromAnIpv6Address() throws Exception {
        try (TestReplicas replicas = replicas(0)) {
            String leader = "[::1]:" + TestPorts.next();
            String added = "[::1]:" + TestPorts.next();
            replicas.startAs(leader, List.of(new Member(leader, true)));
            for (int round = 0; round < 3; round++) {
                replicas.propose(append("k", "v"));
                replicas.group(leader).snapshot().get(60, TimeUnit.SECONDS);
            }
            replicas.startEmpty(added);

            replicas.group(leader).addMember(new Member(added, false)).get(60, TimeUnit.SECONDS);

            replicas.awaitSameDigest();
            assertTrue(replicas.wasRestored(added));
        }
    }

    @Test
    void aLeaderThatWasSuspendedDoesNotReadUnderItsOldLease() throws Exception {
        try (TestReplicas replicas = patientReplicas(ReadMode.LEASE)) {
            replicas.propose(append("k", "v"));
            String leader = replicas.awaitLeader();
            replicas.group(leader).readBarrier().get(60, TimeUnit.SECONDS);
            replicas.addresses().stream().filter(other -> !other.equals(leader)).forEach(replicas::stop);

            replicas.suspended = Duration.ofMinutes(1);

            assertInstanceOf(
                    NotLeaderException.class, refusal(replicas.group(leader).readBarrier()));
        }
    }

    @Test
    void aFollowerThatIsLeftAloneBecomesTheGroupAndStaysIt() throws Exception {
        try (TestReplicas replicas = replicas(3)) {
            replicas.propose(append("k", "v"));
            String lost = replicas.awaitLeader();
            String digest = replicas.awaitSameDigest();
            replicas.stop(lost);
            replicas.stop(replicas.addresses().get(0));
            String left = replicas.addresses().get(0);
            // It may have been elected meanwhile, and gives up then.
            TestReplicas.await(
                    "no leader",
                    () -> replicas.group(left).leadership().leaderRaftAddress().isEmpty() ? "none" : "");

            becomeOnlyMember(replicas, left);
            assertEquals(digest.substring(digest.indexOf(':')), stateOf(replicas, left));
            replicas.propose(append("k", "w"));

            replicas.stop(left);
            replicas.start(left);
            assertEquals(left, replicas.awaitLeader());
            assertEquals(List.of(new Member(left, true)), replicas.group(left).members());
        }
    }

    @Test
    void soDoesALearner() throws Exception {
        try (TestReplicas replicas = replicas(1)) {
            String first = replicas.awaitLeader();
            String learner = TestReplicas.freeAddress();
            replicas.startEmpty(learner);
            replicas.group(first).addMember(new Member(learner, false)).get(60, TimeUnit.SECONDS);
            replicas.propose(append("k", "v"));
            replicas.awaitSameDigest();
            replicas.stop(first);

            becomeOnlyMember(replicas, learner);
            replicas.propose(append("k", "w"));
        }
    }

    @Test
    void aReplicaBecomesTheOnlyMemberAfterTheChangeThatIsInProgress() throws Exception {
        try (TestReplicas replicas = replicas(1)) {
            String leader = replicas.awaitLeader();
            String added = TestReplicas.freeAddress();
            CompletableFuture<Void> change;
            CompletableFuture<Void> alone;
            AtomicInteger entries = new AtomicInteger();
            FakePeer behind = new FakePeer(added, FakePeer.aliveButBehind(entries));
            try (behind) {
                change = replicas.group(leader).addMember(new Member(added, true));
                TestReplicas.await("entries without effect", () -> entries.get() >= 1 ? "one" : "");
                alone = replicas.group(leader).becomeOnlyMember();
                assertFalse(change.isDone());
            }
            assertThrows(ExecutionException.class, () -> change.get(60, TimeUnit.SECONDS));
            alone.get(60, TimeUnit.SECONDS);
            replicas.propose(append("k", "v"));
            assertEquals(
                    List.of(new Member(leader, true)), replicas.group(leader).members());
        }
    }

    private static void becomeOnlyMember(TestReplicas replicas, String address) throws Exception {
        replicas.group(address).becomeOnlyMember().get(60, TimeUnit.SECONDS);
        assertEquals(address, replicas.awaitLeader());
        assertEquals(List.of(new Member(address, true)), replicas.group(address).members());
    }

    /** The replica's digest without its index, which an election moves on. */
    private static String stateOf(TestReplicas replicas, String address) {
        String digest = replicas.digest(address);
        return digest.substring(digest.indexOf(':'));
    }

    /** Empty entries are proposed while the change is in progress. */
    @Test
    void aSecondVoterThatTakesNoEntriesDoesNotCountAndTheStateStaysTheSame() throws Exception {
        try (TestReplicas replicas = replicas(1)) {
            replicas.propose(append("k", "v"));
            String leader = replicas.awaitLeader();
            String added = TestReplicas.freeAddress();
            CompletableFuture<Void> change;
            AtomicInteger entries = new AtomicInteger();
            FakePeer behind = new FakePeer(added, FakePeer.aliveButBehind(entries));
            try (behind) {
                change = replicas.group(leader).addMember(new Member(added, true));
                TestReplicas.await("entries without effect", () -> entries.get() >= 2 ? "two" : "");
                assertFalse(change.isDone());
            }
            assertThrows(ExecutionException.class, () -> change.get(60, TimeUnit.SECONDS));
            assertTrue(replicas.group(leader).leadership().leads());

            replicas.startEmpty(added);
            replicas.group(leader).addMember(new Member(added, true)).get(60, TimeUnit.SECONDS);
            replicas.awaitSameDigest();
            replicas.stop(added);
            replicas.start(added);
            replicas.propose(append("k", "w"));
            replicas.awaitSameDigest();
        }
    }

    @Test
    void aBugInTheMachineHaltsTheReplicaAndIsNotAcknowledged() throws Exception {
        try (TestReplicas replicas = replicas(1)) {
            replicas.propose(append("k", "v"));
            ReplicatedGroup group = replicas.group(replicas.awaitLeader());

            CompletableFuture<BytesValue> outcome = group.propose(Proposal.idempotent(BytesMachine.command("fail")));

            assertThrows(ExecutionException.class, () -> outcome.get(60, TimeUnit.SECONDS));
            assertFalse(group.leadership().leads());
            refusal(group.propose(append("k", "w")));
        }
    }

    @Test
    void proposalsAboveTheBoundAreRefusedAndTheOthersApplied() throws IOException {
        try (TestReplicas replicas = replicas(1)) {
            String leader = replicas.awaitLeader();
            List<CompletableFuture<BytesValue>> proposals = new ArrayList<>();
            for (int i = 0; i < 5000; i++) {
                proposals.add(replicas.group(leader).propose(append("k", "v")));
            }

            int applied = 0;
            for (CompletableFuture<BytesValue> proposal : proposals) {
                try {
                    proposal.join();
                    applied++;
                } catch (CompletionException e) {
                    assertInstanceOf(NotLeaderException.class, e.getCause());
                }
            }
            assertTrue(applied >= 1000, "applied: " + applied);
        }
    }

    private TestReplicas replicas(int founders) throws IOException {
        return new TestReplicas(directory, founders, RegisterMachine.create(), ReadMode.LEASE);
    }

    /** Three replicas with a stable leader, however slow the disk. */
    private TestReplicas patientReplicas(ReadMode reads) throws IOException {
        return new TestReplicas(directory, 3, RegisterMachine.create(), reads, Duration.ofSeconds(3));
    }

    private static NotLeaderException refusal(CompletableFuture<?> future) {
        ExecutionException failure = assertThrows(ExecutionException.class, () -> future.get(60, TimeUnit.SECONDS));
        return assertInstanceOf(NotLeaderException.class, failure.getCause());
    }

    private static String otherThan(String address, TestReplicas replicas) {
        return replicas.addresses().stream()
                .filter(other -> !other.equals(address))
                .findFirst()
                .orElseThrow();
    }

    private static Proposal<BytesValue> append(String key, String text) {
        return Proposal.idempotent(BytesMachine.command("append " + key + " " + text));
    }
}
