package io.dbfs.admin.connection;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.util.concurrent.Futures;
import com.google.common.util.concurrent.ListenableFuture;
import com.google.common.util.concurrent.SettableFuture;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.Refusals;
import io.dbfs.proto.GetStatusReply;
import io.dbfs.proto.ReplicaState;
import io.dbfs.proto.ReplicaStatus;
import io.dbfs.proto.SupernodeStatus;
import io.grpc.Status;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;

/** Which supernodes are queried for the status, and whose reply counts. */
class StatusClientTest {
    private static final Duration LONG = Duration.ofMinutes(1);
    private static final Duration SHORT = Duration.ofMillis(300);

    private final Map<String, IntFunction<ListenableFuture<GetStatusReply>>> supernodes = new HashMap<>();
    private final Map<String, Integer> asked = new HashMap<>();

    @Test
    void whileNoneLeadsTheyAreAskedAgain() {
        supernodes.put("a:1", times -> Futures.immediateFuture(times < 3 ? refusal("a:1") : leader("a:1")));
        supernodes.put("b:1", times -> Futures.immediateFuture(refusal("b:1")));
        GetStatusReply status = ask(LONG, "b:1");
        assertEquals(7, status.getInodes());
        assertTrue(status.getSupernodes(0).getLeads());
    }

    @Test
    void aSlowLeaderIsWaitedForWhileOthersRefuse() {
        SettableFuture<GetStatusReply> slow = SettableFuture.create();
        supernodes.put("a:1", times -> slow);
        supernodes.put("b:1", times -> {
            if (times == 3) {
                slow.set(leader("a:1"));
            }
            return Futures.immediateFuture(refusal("b:1"));
        });
        assertEquals(7, ask(LONG, "a:1", "b:1").getInodes());
        assertEquals(1, asked.get("a:1"));
    }

    @Test
    void aNewLeaderIsAskedUntilNodesHaveReported() {
        supernodes.put(
                "a:1",
                times -> Futures.immediateFuture(
                        leader("a:1").toBuilder().setPartial(times < 2).build()));
        supernodes.put("b:1", times -> Futures.immediateFuture(refusal("b:1")));
        assertEquals(false, ask(LONG, "a:1").getPartial());
    }

    @Test
    void withoutALeaderTheLatestKnownStateIsTheAnswer() {
        supernodes.put(
                "a:1",
                times -> Futures.immediateFuture(
                        refusal("a:1").toBuilder().setInodes(5).build()));
        supernodes.put(
                "b:1",
                times -> Futures.immediateFuture(refusal("b:1").toBuilder()
                        .setInodes(6)
                        .setStateAgeMillis(12_000)
                        .build()));
        GetStatusReply status = ask(SHORT, "a:1", "b:1");
        assertTrue(Refusals.refused(status.getRefusal()));
        assertEquals(6, status.getInodes());
        assertThrows(CommandFailure.class, () -> SystemAccess.requireLeader(status));
    }

    @Test
    void whatWasSaidStandsWhenTheLastQuestionIsLate() {
        supernodes.put(
                "b:1",
                times -> times == 1
                        ? Futures.immediateFuture(refusal("b:1"))
                        : Futures.immediateFailedFuture(Status.DEADLINE_EXCEEDED.asRuntimeException()));
        supernodes.put("a:1", times -> SettableFuture.create());
        assertTrue(Refusals.refused(ask(SHORT, "b:1").getRefusal()));
    }

    @Test
    void aLeaderThatDiedIsNoFollower() {
        supernodes.put("a:1", times -> Futures.immediateFailedFuture(Status.UNAVAILABLE.asRuntimeException()));
        supernodes.put("b:1", times -> Futures.immediateFuture(refusal("b:1")));
        GetStatusReply status = ask(SHORT, "b:1");
        assertEquals(
                ReplicaState.REPLICA_UNREACHABLE,
                status.getSupernodes(0).getReplica().getState());
    }

    @Test
    void whereNobodyAnswersThereIsNothingToWaitFor() {
        supernodes.put("a:1", times -> Futures.immediateFailedFuture(Status.UNAVAILABLE.asRuntimeException()));
        CommandFailure failure = assertThrows(CommandFailure.class, () -> ask(LONG, "a:1"));
        assertTrue(String.valueOf(failure.getMessage()).contains("cannot be reached: a:1"), failure.getMessage());
        supernodes.put("a:1", times -> Futures.immediateFailedFuture(Status.UNIMPLEMENTED.asRuntimeException()));
        CommandFailure other = assertThrows(CommandFailure.class, () -> ask(LONG, "a:1"));
        assertTrue(String.valueOf(other.getMessage()).contains("not a supernode: a:1"), other.getMessage());
    }

    @Test
    void aRefusalIsReportedWithItsCause() {
        Status refusal = Status.PERMISSION_DENIED.withDescription("user 7 may not call this");
        supernodes.put("a:1", times -> Futures.immediateFailedFuture(Status.UNAVAILABLE.asRuntimeException()));
        supernodes.put("b:1", times -> Futures.immediateFailedFuture(refusal.asRuntimeException()));
        CommandFailure failure = assertThrows(CommandFailure.class, () -> ask(LONG, "a:1", "b:1"));
        assertEquals("permission denied by the supernode at b:1: user 7 may not call this", failure.getMessage());
    }

    private GetStatusReply ask(Duration timeout, String... addresses) {
        return new StatusClient(
                        (address, maxWait) -> Objects.requireNonNull(supernodes.get(address))
                                .apply(asked.merge(address, 1, Integer::sum)),
                        System::nanoTime)
                .ask(List.of(addresses), timeout);
    }

    private static GetStatusReply leader(String self) {
        return members(self).setInodes(7).build();
    }

    private static GetStatusReply refusal(String self) {
        return members(self).setRefusal(Refusals.notLeader("")).build();
    }

    /** Each of them reports a:1 as the leader. */
    private static GetStatusReply.Builder members(String self) {
        GetStatusReply.Builder reply = GetStatusReply.newBuilder();
        for (String address : List.of("a:1", "b:1")) {
            SupernodeStatus.Builder one =
                    SupernodeStatus.newBuilder().setAddress(address).setLeads(address.equals("a:1"));
            if (address.equals(self)) {
                one.setReplica(ReplicaStatus.newBuilder().setState(ReplicaState.REPLICA_RUNNING));
            }
            reply.addSupernodes(one);
        }
        return reply;
    }
}
