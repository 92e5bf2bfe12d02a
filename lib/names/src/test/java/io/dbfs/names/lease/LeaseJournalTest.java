package io.dbfs.names.lease;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.dbfs.proto.JournalEntry;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Entry n creates the file 100 + n at time n. */
final class LeaseJournalTest {
    private final LeaseJournal journal = new LeaseJournal(1);

    @BeforeEach
    void fill() {
        journal.restore(
                10,
                LongStream.rangeClosed(11, 20)
                        .mapToObj(n -> new LeaseJournal.Pending(
                                JournalEntry.getDefaultInstance(), new long[0], 100 + n, null, n))
                        .toList());
    }

    @Test
    void aBatchMayEndBeforeARecentFile() {
        assertEquals(14, journal.beforeCreation(115, 14));
    }

    @Test
    void anOlderFileIsNotPostponed() {
        assertEquals(20, journal.beforeCreation(115, 15));
    }

    @Test
    void aBatchIsNeverEmpty() {
        assertEquals(20, journal.beforeCreation(111, 0));
    }

    @Test
    void urgentEntriesAreNotPostponed() {
        journal.hurry();

        assertEquals(20, journal.beforeCreation(115, 0));
    }
}
