package io.dbfs.common.takeover;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.StringValue;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Opening the store again stands for the start of a successor. */
final class KeptStoreTest {
    private static final int LARGE_BYTES = 64 << 10;

    private final MemoryImage memory = new MemoryImage(1 << 20);
    private final KeptStore store = KeptStore.open(memory);

    private static KeptRecord add(KeptStore to, long owner, String text) {
        return to.add(RecordKind.HANDLE, owner, 0, StringValue.of(text));
    }

    private static String text(KeptRecord record) {
        return record.parse(StringValue.parser()).getValue();
    }

    private List<String> inherited() {
        return KeptStore.open(memory).inherited(RecordKind.HANDLE).stream()
                .map(KeptStoreTest::text)
                .toList();
    }

    private KeptRecord addEffect(Intent intent, long key, String text) {
        return store.addEffect(intent, RecordKind.HANDLE, 0, key, StringValue.of(text));
    }

    @Test
    void aSuccessorFindsTheRecordsOldestFirstWhereverTheyAre() {
        KeptRecord released = add(store, 1, "released");
        add(store, 2, "older");
        released.release();
        add(store, 3, "newer");

        assertEquals(List.of("older", "newer"), inherited());
    }

    @Test
    void aRecordExistsUntilItsLastHolderReleasesIt() {
        KeptRecord record = add(store, 1, "held").retain();
        record.release();
        assertEquals(List.of("held"), inherited());
        record.release();
        assertEquals(List.of(), inherited());
    }

    @Test
    void aCrashDuringAReplacementLeavesTheNewerRecord() {
        add(store, 1, "old");
        add(store, 1, "new");

        Map<Long, KeptRecord> claimed = KeptStore.open(memory).claimNewest(RecordKind.HANDLE, KeptRecord::owner);

        assertEquals(
                List.of("new"),
                claimed.values().stream().map(KeptStoreTest::text).toList());
        assertEquals(List.of("new"), inherited());
    }

    @Test
    void unclaimedRecordsStayUntilTheTakeoverIsComplete() {
        add(store, 1, "unclaimed");
        KeptStore successor = KeptStore.open(memory);
        assertEquals(List.of("unclaimed"), inherited());
        successor.settle();
        assertEquals(List.of(), inherited());
    }

    @Test
    void aSuccessorNeverUsesTheNumbersOfEarlierDaemons() {
        long order = add(store, 1, "first").order();
        KeptStore successor = KeptStore.open(memory);

        assertTrue(successor.firstNumber() > order);
        assertTrue(add(successor, 1, "second").order() > successor.firstNumber());
    }

    @Test
    void repeatedWorkFindsEachOfItsEffectsOnce() {
        Intent intent = store.begin(7);
        addEffect(intent, 1, "first").release();
        addEffect(intent, 1, "second").release();
        addEffect(store.begin(8), 1, "of other work").release();

        Intent repeated = KeptStore.open(memory).resume(7);

        assertEquals(Optional.empty(), repeated.takeEarlier(RecordKind.HANDLE, 2));
        assertEquals("first", text(repeated.takeEarlier(RecordKind.HANDLE, 1).orElseThrow()));
        assertEquals("second", text(repeated.takeEarlier(RecordKind.HANDLE, 1).orElseThrow()));
        assertEquals(Optional.empty(), repeated.takeEarlier(RecordKind.HANDLE, 1));
    }

    @Test
    void effectsOutliveAnyNumberOfDaemonsUntilTheirWorkEnds() {
        addEffect(store.begin(7), 1, "effect").release();
        KeptStore successor = KeptStore.open(memory);
        Intent repeated = successor.resume(7);
        successor.settle();
        assertTrue(KeptStore.open(memory).resume(7).hasEarlierEffects());

        repeated.end();

        assertFalse(KeptStore.open(memory).resume(7).hasEarlierEffects());
    }

    @Test
    void largeRecordsAreDiscardedOnceAfterTheyHaveBeenIdle() {
        store.addRaw(RecordKind.SEGMENT, 1, 0, LARGE_BYTES).release();

        assertEquals(List.of(0L, (long) LARGE_BYTES, 0L), List.of(store.trim(), store.trim(), store.trim()));
        assertEquals(List.of((long) LARGE_BYTES), memory.discarded());
    }

    @Test
    void theStateOfANewerReleaseIsRefused() {
        memory.slice(0, Long.BYTES).putLong(0, KeptStore.FORMAT + 1);

        assertThrows(IllegalStateException.class, () -> KeptStore.open(memory));
    }

    @Test
    void anEarlierReleaseCanTakeOverUntilARecordNeedsTheNewFormat() {
        KeptStore.open(memory).add(RecordKind.LOCK_HOLD, 1, 1);
        assertEquals(1, memory.slice(0, Long.BYTES).getLong(0));

        KeptStore.open(memory).add(RecordKind.DELEGATION, 1, 1);
        KeptStore.open(memory);
        assertEquals(2, memory.slice(0, Long.BYTES).getLong(0));
    }
}
