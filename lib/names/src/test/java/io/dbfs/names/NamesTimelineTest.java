package io.dbfs.names;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.common.SessionId;
import io.dbfs.machine.MessageCommand;
import io.dbfs.machine.Proposal;
import io.dbfs.machine.memory.LocalGroup;
import io.dbfs.machine.memory.MemoryKvStore;
import io.dbfs.machine.runtime.Timeline;
import io.dbfs.names.state.NamesReader;
import io.dbfs.names.state.NamesTimeline;
import io.dbfs.proto.NameOutcome;
import io.dbfs.proto.NamesCommand;
import io.dbfs.proto.OpenSessionCommand;
import io.dbfs.proto.OpenSessionReply;
import io.dbfs.proto.TimelineCommand;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class NamesTimelineTest {
    private Instant now = Instant.parse("2030-01-01T00:00:00Z");
    private final Copy newer = new Copy();
    private final Copy older = new Copy();

    /** One of two identical states. */
    private final class Copy {
        final MemoryKvStore store = new MemoryKvStore();
        final LocalGroup group = new LocalGroup(new SupernodeMachine(), store, () -> now);

        Copy() {
            assertTrue(session() > 0);
        }

        long session() {
            NamesCommand open = NamesCommand.newBuilder()
                    .setOpenSession(OpenSessionCommand.getDefaultInstance())
                    .build();
            return group.propose(Proposal.idempotent(new MessageCommand<>(open, OpenSessionReply.getDefaultInstance())))
                    .join()
                    .getSession();
        }

        void run(TimelineCommand.Kind kind, long id) {
            NamesCommand command = NamesCommand.newBuilder()
                    .setTimeline(Timeline.command(kind).setId(id))
                    .build();
            group.propose(Proposal.idempotent(new MessageCommand<>(command, NameOutcome.getDefaultInstance())))
                    .join();
        }

        void beginTermAfter(Duration time) {
            now = now.plus(time);
            run(TimelineCommand.Kind.BEGIN_TERM, 0);
        }

        long position() {
            return new NamesTimeline(store.live()).position();
        }

        boolean isSuspectedAfterSeeing(long position) {
            run(TimelineCommand.Kind.WITNESS, position);
            return new NamesTimeline(store.live()).rollback().getSuspected();
        }
    }

    @Test
    void anOlderCopyRepeatsNoSessionBeforeAnyNodeHasReported() {
        newer.beginTermAfter(Duration.ofSeconds(1));
        long session = newer.session();

        older.beginTermAfter(Duration.ofSeconds(1));

        assertTrue(older.session() > session);
    }

    @Test
    void anAbsentSessionHasEndedOnceThePositionHasPassedItsId() {
        newer.beginTermAfter(Duration.ofSeconds(1));
        SessionId session = new SessionId(newer.session());
        assertFalse(new NamesReader(newer.store.live()).hasEnded(session));
        assertFalse(new NamesReader(older.store.live()).hasEnded(session));

        older.beginTermAfter(Duration.ofSeconds(1));

        assertTrue(new NamesReader(older.store.live()).hasEnded(session));
    }

    @ParameterizedTest
    @ValueSource(longs = {1, -1, -30_000, 60_000})
    void aRollbackIsDetectedAfterSeveralRestartsWithAnyClock(long days) {
        newer.beginTermAfter(Duration.ofSeconds(1));
        older.beginTermAfter(Duration.ofDays(days));
        older.beginTermAfter(Duration.ofSeconds(1));

        assertTrue(older.isSuspectedAfterSeeing(newer.position()));
        assertTrue(older.session() > newer.session());
        older.run(TimelineCommand.Kind.ACCEPT, 0);
        assertFalse(older.isSuspectedAfterSeeing(newer.position()));
    }

    @Test
    void aStateNeverSuspectsItsOwnPositions() {
        List<Long> positions = new ArrayList<>();
        for (int term = 0; term < 300; term++) {
            positions.add(newer.position());
            newer.beginTermAfter(Duration.ofHours(term % 4 - 1));
        }

        assertTrue(positions.stream().noneMatch(newer::isSuspectedAfterSeeing));
    }
}
