package io.dbfs.client.connection;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.dbfs.client.model.OperationId;
import io.dbfs.client.takeover.OperationRecords;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.takeover.KeptRecord;
import java.util.List;
import org.junit.jupiter.api.Test;

final class OpSequencerTest {
    private final OpSequencer sequencer = new OpSequencer(7, OperationRecords.Sequence.UNKEPT);

    @Test
    void anInheritedOperationIsNotAcknowledgedUntilItWasRepeated() {
        OpSequencer successor = new OpSequencer(7, new OperationRecords.Sequence(KeptRecord.NONE, 10, List.of(8L)));
        OperationId first = successor.next(0);
        successor.answered(first);
        assertEquals(new OperationId(7, 10, 8), first);

        successor.repeated(new OperationId(7, 8, 1));

        assertEquals(11, successor.next(0).acknowledgedBelow());
    }

    @Test
    void anInheritedOperationThatIsNeverRepeatedDoesNotBlockTheWindow() {
        OpSequencer successor = new OpSequencer(7, new OperationRecords.Sequence(KeptRecord.NONE, 10, List.of(8L)));
        for (int i = 0; i < OpSequencer.WINDOW; i++) {
            successor.answered(successor.next(0));
        }

        assertEquals(10 + OpSequencer.WINDOW, successor.next(0).acknowledgedBelow());
    }

    @Test
    void numbersCountUpFromOneUnderTheClient() {
        OperationId first = sequencer.next(0);
        assertEquals(7, first.client());
        assertEquals(1, first.sequence());
        assertEquals(2, sequencer.next(0).sequence());
    }

    @Test
    void onlyWhatIsAnsweredWithoutAGapIsAcknowledged() {
        OperationId first = sequencer.next(0);
        OperationId second = sequencer.next(0);
        sequencer.answered(second);
        assertEquals(1, sequencer.next(0).acknowledgedBelow(), "the first is unanswered");
        sequencer.answered(first);
        assertEquals(3, sequencer.next(0).acknowledgedBelow());
    }

    @Test
    void theWindowBoundsWhatTheGroupHasToRemember() {
        OperationId oldest = sequencer.next(0);
        for (int i = 1; i < OpSequencer.WINDOW; i++) {
            sequencer.answered(sequencer.next(0));
        }
        FsException full = assertThrows(FsException.class, () -> sequencer.next(0));
        assertEquals(Errno.ETIMEDOUT, full.errno());
        sequencer.answered(oldest);
        OperationId next = sequencer.next(0);
        assertEquals(OpSequencer.WINDOW + 1, next.sequence());
        assertEquals(OpSequencer.WINDOW + 1, next.acknowledgedBelow());
    }

    @Test
    void aSuspendedOperationStaysUnacknowledgedAndIsResumedWhenItBlocksTheWindow() {
        OperationId suspended = sequencer.next(0);
        sequencer.suspend(suspended, () -> sequencer.answered(suspended));
        for (int i = 1; i < OpSequencer.WINDOW; i++) {
            OperationId later = sequencer.next(0);
            assertEquals(1, later.acknowledgedBelow());
            sequencer.answered(later);
        }
        assertEquals(OpSequencer.WINDOW + 1, sequencer.next(0).acknowledgedBelow());
    }
}
