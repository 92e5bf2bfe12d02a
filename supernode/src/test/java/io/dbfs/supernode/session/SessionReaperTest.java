package io.dbfs.supernode.session;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.dbfs.common.Caller;
import io.dbfs.common.SessionId;
import io.dbfs.machine.memory.LocalGroup;
import io.dbfs.machine.memory.MemoryKvStore;
import io.dbfs.names.SupernodeMachine;
import io.dbfs.names.state.NamesReader;
import io.dbfs.proto.SessionRecord;
import io.dbfs.supernode.group.SupernodeState;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class SessionReaperTest {
    private static final Duration LEASE = Duration.ofSeconds(30);

    private long nanos = 5;
    private final LocalGroup group =
            new LocalGroup(new SupernodeMachine(), new MemoryKvStore(), () -> Instant.ofEpochSecond(1));
    private final SupernodeState state = new SupernodeState(group, raftAddress -> "", Caller.ROOT);
    private final SessionLeases leases = new SessionLeases(LEASE, () -> nanos);
    private final SessionReaper reaper = new SessionReaper(state, leases);

    @AfterEach
    void close() {
        group.close();
    }

    @Test
    void aSessionEndsWhenItsLeaseHasRunOut() {
        SessionId session = open();
        leases.renew(session);
        pass(LEASE);
        reaper.tick();
        assertEquals(Set.of(session), sessions());
        pass(Duration.ofNanos(1));
        reaper.tick();
        assertEquals(Set.of(), sessions());
    }

    @Test
    void aSessionThatIsHeardOfLives() {
        SessionId session = open();
        for (int i = 0; i < 10; i++) {
            leases.renew(session);
            pass(LEASE);
            reaper.tick();
        }
        assertEquals(Set.of(session), sessions());
    }

    @Test
    void aLeaderThatSeesASessionForTheFirstTimeGivesItItsWholeLease() {
        SessionId session = open();
        pass(Duration.ofDays(1));
        reaper.tick();
        pass(LEASE);
        reaper.tick();
        assertEquals(Set.of(session), sessions());
        pass(Duration.ofNanos(1));
        reaper.tick();
        assertEquals(Set.of(), sessions());
    }

    @Test
    void silenceIsTold() {
        SessionId session = open();
        leases.renew(session);
        pass(Duration.ofSeconds(4));
        assertEquals(4000, leases.silentMillis(session));
        assertEquals(0, leases.silentMillis(new SessionId(session.value() + 1)), "never heard of");
    }

    private SessionId open() {
        return new SessionId(
                state.openSession(SessionRecord.newBuilder().setHost("here").build())
                        .join()
                        .getSession());
    }

    private Set<SessionId> sessions() {
        return state.readHere(NamesReader::sessions).keySet();
    }

    private void pass(Duration time) {
        nanos += time.toNanos();
    }
}
