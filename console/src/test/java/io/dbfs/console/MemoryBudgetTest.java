package io.dbfs.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** The memory of the console is shared between accounts. */
final class MemoryBudgetTest {
    private static final int LISTING_BYTES = 8 << 20;
    private static final WebReply EMPTY = WebReply.json("{}");

    private final MemoryBudget budget = new MemoryBudget(Duration.ZERO, () -> 0);

    @Test
    void theUnreadListingsOfOneAccountLeaveRoomForAnother() throws IOException {
        list("alice", () -> list("alice", this::listWhileAliceHoldsHerShare));

        list("alice", () -> list("alice", () -> EMPTY));
    }

    private WebReply listWhileAliceHoldsHerShare() throws IOException {
        assertRefused("alice");
        return list("bob", () -> {
            assertRefused("carol");
            return EMPTY;
        });
    }

    private void assertRefused(String account) {
        ConsoleRefusal refusal = assertThrows(ConsoleRefusal.class, () -> list(account, () -> EMPTY));
        assertEquals(WebReply.UNAVAILABLE, refusal.status());
    }

    private WebReply list(String account, MemoryBudget.Work work) throws IOException {
        MemoryExchange exchange = new MemoryExchange("GET", URI.create("/api/files"), new byte[0]);
        budget.serve(exchange, account, LISTING_BYTES, work);
        assertEquals(WebReply.OK, exchange.getResponseCode());
        return EMPTY;
    }
}
