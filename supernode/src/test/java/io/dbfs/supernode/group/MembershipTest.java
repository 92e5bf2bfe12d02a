package io.dbfs.supernode.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.common.Caller;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.machine.memory.LocalGroup;
import io.dbfs.machine.memory.MemoryKvStore;
import io.dbfs.names.SupernodeMachine;
import io.dbfs.proto.GetStatusReply;
import io.dbfs.proto.ReplicaState;
import io.dbfs.proto.ReplicaStatus;
import io.dbfs.proto.SupernodeRecord;
import io.dbfs.proto.SupernodeStatus;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** What is refused, on a group of one process. How a real group changes: SupernodeGrowthIT. */
final class MembershipTest {
    private static final SupernodeRecord FIRST = SupernodeRecord.newBuilder()
            .setRaftAddress("local:0")
            .setAddress("a:1")
            .build();

    private final LocalGroup group =
            new LocalGroup(new SupernodeMachine(), new MemoryKvStore(), () -> Instant.ofEpochSecond(1));
    private final SupernodeState state = new SupernodeState(group, raftAddress -> "", Caller.ROOT);
    private final Map<String, SupernodeStatus> others = new HashMap<>();
    private final Membership membership = new Membership(state, group, () -> List.of(FIRST), this::status, () -> 0);

    @AfterEach
    void close() {
        group.close();
    }

    @Test
    void theFirstTickRecordsTheInitialProcesses() {
        assertEquals(List.of(FIRST), membership.list());
        assertEquals(List.of(), state.readHere(Membership::addresses));
        membership.tick();
        assertEquals(List.of("a:1"), state.readHere(Membership::addresses));
    }

    @Test
    void aProcessIsAddedOnceAndFoundByTheAddressThatItSays() {
        membership.tick();
        others.put("b:1", joining().build());
        assertEquals(false, membership.add("b:1").join());
        assertEquals(true, membership.add("b:1").join());
        assertEquals(List.of("b:1", "a:1"), state.readHere(Membership::addresses));
        assertEquals("b:1", membership.apiAddress("b:2"));
    }

    @Test
    void aRemovalThatHasNotHappenedYetIsTakenBackByAdding() {
        membership.tick();
        others.put("b:1", joining().build());
        membership.add("b:1").join();
        assertEquals(false, membership.remove("b:1").join());
        assertEquals(List.of("a:1"), state.readHere(Membership::addresses));
        assertEquals(false, membership.add("b:1").join());
        assertEquals(List.of("b:1", "a:1"), state.readHere(Membership::addresses));
    }

    @Test
    void whoDoesNotAnswerOrHasDataIsNotAdded() {
        membership.tick();
        assertRefused(
                Errno.ENOTCONN,
                "b:1 does not answer",
                () -> membership.add("b:1").join());
        others.put("b:1", joining().setJoins(false).build());
        assertRefused(
                Errno.EINVAL,
                "already belongs to a supernode",
                () -> membership.add("b:1").join());
        others.put("b:1", joining().setKnownLevel(0).build());
        assertRefused(
                Errno.EINVAL, "earlier release", () -> membership.add("b:1").join());
    }

    @Test
    void theOnlyProcessStaysAndSoDoesTheOnlyOneThatRuns() {
        membership.tick();
        assertRefused(
                Errno.EBUSY,
                "a:1 is the only process",
                () -> membership.remove("a:1").join());
        others.put("b:1", joining().build());
        membership.add("b:1").join();
        others.clear();
        assertRefused(
                Errno.EBUSY,
                "b:1 does not answer",
                () -> membership.remove("a:1").join());
    }

    @Test
    void whoIsUnknownIsGone() {
        assertEquals(true, membership.remove("x:1").join());
    }

    private static SupernodeStatus.Builder joining() {
        return SupernodeStatus.newBuilder()
                .setAddress("b:1")
                .setRaftAddress("b:2")
                .setKnownLevel(FeatureLevel.NEWEST)
                .setReplica(ReplicaStatus.newBuilder().setState(ReplicaState.REPLICA_REFILLING))
                .setJoins(true);
    }

    private CompletableFuture<GetStatusReply> status(String address) {
        SupernodeStatus status = others.get(address);
        return status == null
                ? CompletableFuture.failedFuture(new IllegalStateException("no answer"))
                : CompletableFuture.completedFuture(
                        GetStatusReply.newBuilder().addSupernodes(status).build());
    }

    private static void assertRefused(Errno errno, String message, Executable call) {
        CompletionException failure = assertThrows(CompletionException.class, call);
        FsException refusal = assertInstanceOf(FsException.class, failure.getCause());
        assertEquals(errno, refusal.errno());
        assertTrue(String.valueOf(refusal.getMessage()).contains(message), refusal.getMessage());
    }
}
