package io.dbfs.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class ConsoleSessionsTest {
    private final AtomicLong nanos = new AtomicLong(Long.MAX_VALUE - 1);
    private final ConsoleSessions sessions = new ConsoleSessions(nanos::get);
    private final RecordingAccount account = new RecordingAccount("");

    @Test
    void aSessionEndsWhenNobodyUsesIt() {
        ConsoleSession session = sessions.begin(account);
        for (int i = 0; i < 3; i++) {
            nanos.addAndGet(ConsoleSessions.IDLE_MAX.toNanos() - 1);
            assertEquals(Optional.of(session), sessions.find(session.id()));
        }
        nanos.addAndGet(ConsoleSessions.IDLE_MAX.toNanos());
        assertEquals(Optional.empty(), sessions.find(session.id()));
        assertEquals(0, account.closes.get());
        sessions.expire();
        assertEquals(1, account.closes.get());
    }

    @Test
    void aSessionEndsWhenItsRightsAreWithdrawn() {
        ConsoleSession session = sessions.begin(account);
        sessions.endRevoked();
        assertEquals(Optional.of(session), sessions.find(session.id()));

        account.revoked = true;
        sessions.endRevoked();

        assertEquals(Optional.empty(), sessions.find(session.id()));
        assertEquals(1, account.closes.get());
    }

    @Test
    void aSessionInUseEndsToo() {
        ConsoleSession session = sessions.begin(account);
        long step = ConsoleSessions.IDLE_MAX.toNanos() / 2;
        for (long age = step; age < ConsoleSessions.LIFETIME.toNanos(); age += step) {
            nanos.addAndGet(step);
            assertTrue(sessions.find(session.id()).isPresent(), "after " + age);
        }
        nanos.addAndGet(step);
        assertFalse(sessions.find(session.id()).isPresent());
    }

    @Test
    void theLoginsOfAUserEndOnlyThatUsersSessions() {
        ConsoleSession administrator = sessions.begin(account);
        ConsoleSession other = sessions.begin(new RecordingAccount("", "carol", false));
        RecordingAccount user = new RecordingAccount("", "bob", false);

        for (int i = 0; i < 100; i++) {
            nanos.incrementAndGet();
            sessions.begin(user);
        }

        assertEquals(100 - ConsoleSessions.USER_SESSIONS_MAX, user.closes.get());
        assertTrue(sessions.find(administrator.id()).isPresent());
        assertTrue(sessions.find(other.id()).isPresent());
    }

    @Test
    void manyUsersCannotEndAnAdministratorsSession() {
        ConsoleSession administrator = sessions.begin(account);

        for (int i = 0; i < 100; i++) {
            nanos.incrementAndGet();
            sessions.begin(new RecordingAccount("", "user" + i, false));
        }

        assertTrue(sessions.find(administrator.id()).isPresent());
    }

    @Test
    void oneLoginTooManyEndsTheIdlestSession() {
        List<ConsoleSession> begun = new ArrayList<>();
        for (int i = 0; i < ConsoleSessions.SESSIONS_MAX; i++) {
            nanos.incrementAndGet();
            begun.add(sessions.begin(account));
        }
        nanos.incrementAndGet();
        assertTrue(sessions.find(begun.get(0).id()).isPresent());
        nanos.incrementAndGet();
        sessions.begin(account);
        assertEquals(1, account.closes.get());
        assertFalse(sessions.find(begun.get(1).id()).isPresent());
        assertTrue(sessions.find(begun.get(0).id()).isPresent());
    }
}
