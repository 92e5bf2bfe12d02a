package io.dbfs.machine.memory;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import com.google.protobuf.BytesValue;
import io.dbfs.machine.Command;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.machine.KvStore;
import io.dbfs.machine.OutcomeExpiredException;
import io.dbfs.machine.Proposal;
import io.dbfs.machine.ReplicatedGroup.Leadership;
import io.dbfs.machine.StateView;
import io.dbfs.machine.UnknownOutcomeException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;

final class LocalGroupTest {
    private static final byte[] KEY = {1};

    private final InstantSource clock = InstantSource.fixed(Instant.ofEpochSecond(3, 4));
    private final LocalGroup group = new LocalGroup(
            new BytesMachine((state, command) -> {
                if (command.isEmpty()) {
                    throw new IllegalStateException("planted bug");
                }
                state.put(KEY, command.toByteArray());
                return ByteString.copyFromUtf8(
                        state.at().index() + "@" + state.at().timeNanos());
            }),
            new MemoryKvStore(),
            clock,
            FeatureLevel.FIRST);

    @Test
    void aProposalIsAppliedOnReturn() {
        CompletableFuture<BytesValue> outcome = group.propose(Proposal.idempotent(BytesMachine.command("a")));

        assertEquals("1@3000000004", text(outcome.join()));
        try (StateView view = group.view(KvStore.NEWEST)) {
            assertArrayEquals("a".getBytes(UTF_8), view.get(KEY).orElseThrow());
        }
        assertTrue(group.readBarrier().isDone());
    }

    @Test
    void aProposalMadeAgainReturnsItsFirstOutcomeUntilAcknowledged() {
        Command<BytesValue> command = BytesMachine.command("a");
        group.propose(new Proposal<>(5, 1, 1, command)).join();

        BytesValue again = group.propose(new Proposal<>(5, 1, 1, command)).join();
        group.propose(new Proposal<>(5, 2, 2, command)).join();

        assertEquals("1@3000000004", text(again));
        assertInstanceOf(OutcomeExpiredException.class, failure(new Proposal<>(5, 1, 1, command)));
    }

    @Test
    void aBugInTheMachineHaltsTheGroup() {
        Proposal<?> bug = Proposal.idempotent(BytesMachine.command(""));

        assertInstanceOf(IllegalStateException.class, failure(bug));
        assertInstanceOf(UnknownOutcomeException.class, failure(Proposal.idempotent(BytesMachine.command("a"))));
    }

    @Test
    void listenersHearAtOnceThatItLeads() {
        List<Leadership> heard = new ArrayList<>();

        group.addListener(heard::add);

        assertEquals(List.of(group.leadership()), heard);
        assertTrue(group.leadership().leads());
    }

    private static String text(BytesValue value) {
        return value.getValue().toStringUtf8();
    }

    private Throwable failure(Proposal<?> proposal) {
        CompletionException failure = assertThrows(
                CompletionException.class, () -> group.propose(proposal).join());
        return Objects.requireNonNull(failure.getCause());
    }
}
