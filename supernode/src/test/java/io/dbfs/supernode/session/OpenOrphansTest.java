package io.dbfs.supernode.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.common.InodeId;
import io.dbfs.common.SessionId;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class OpenOrphansTest {
    private static final InodeId FILE = new InodeId(5);
    private static final SessionId FIRST = new SessionId(1);
    private static final SessionId SECOND = new SessionId(2);

    private final OpenOrphans open = new OpenOrphans();

    @Test
    void theRenewalsOfDifferentSessionsDoNotAddUp() {
        ask(FIRST, OpenOrphans.RENEWALS - 1);
        ask(SECOND, OpenOrphans.RENEWALS - 1);
        assertFalse(open.contains(FILE));

        ask(FIRST, 1);
        assertTrue(open.contains(FILE));
    }

    @Test
    void aFileIsOpenUntilEachHolderHasReleasedItOrEnded() {
        ask(FIRST, 2 * OpenOrphans.RENEWALS);
        ask(SECOND, OpenOrphans.RENEWALS);
        open.released(FIRST, List.of(FILE));
        open.released(FIRST, List.of(FILE));
        open.retain(Set.of(FIRST, SECOND));
        assertTrue(open.contains(FILE));

        open.retain(Set.of(FIRST));
        assertFalse(open.contains(FILE));
    }

    @Test
    void aFileThatWasLinkedAndDeletedAgainIsCountedFromTheStart() {
        ask(FIRST, OpenOrphans.RENEWALS);
        assertEquals(List.of(), open.ask(FIRST, List.of(), 1));
        ask(FIRST, 1);
        assertFalse(open.contains(FILE));
    }

    @Test
    void openFilesDoNotDisplaceLaterOrphansFromAFullReply() {
        InodeId later = new InodeId(6);
        ask(FIRST, OpenOrphans.RENEWALS);
        assertEquals(1, open.count(FIRST));

        assertEquals(List.of(later), open.ask(FIRST, List.of(FILE, later), 1));
        assertTrue(open.contains(FILE));
    }

    private void ask(SessionId session, int renewals) {
        for (int renewal = 0; renewal < renewals; renewal++) {
            assertEquals(List.of(FILE), open.ask(session, List.of(FILE), 1));
        }
    }
}
