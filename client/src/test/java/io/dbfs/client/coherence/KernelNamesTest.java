package io.dbfs.client.coherence;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.common.InodeId;
import io.dbfs.common.Name;
import io.dbfs.support.invalidation.CacheLeaseTimes;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** Expiry of names in the kernel's cache, with a fake clock. */
final class KernelNamesTest {
    private static final InodeId ONE = new InodeId(7);
    private static final InodeId OTHER = new InodeId(8);
    private static final Name NAME = Name.of("name");
    private static final long VALID_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private final AtomicLong clock = new AtomicLong(Long.MAX_VALUE - 1);
    private final KernelNames names = new KernelNames(clock::get);

    @Test
    void aDirectorysNamesAreBelievedUntilTheLastOneIsNot() {
        assertEquals(0, names.leftNanos(ONE));
        assertTrue(names.extend(ONE, VALID_NANOS));
        assertFalse(names.extend(ONE, VALID_NANOS / 2));
        clock.addAndGet(VALID_NANOS);
        assertTrue(names.leftNanos(ONE) > 0, "the kernel counts in ticks");
        clock.addAndGet(2 * KernelNames.TICKS_NANOS);
        assertEquals(0, names.leftNanos(ONE));
        assertEquals(0, names.leftNanos(OTHER));
    }

    @Test
    void aNameTakesWithItWhatIsBelieved() {
        assertTrue(names.extend(ONE, VALID_NANOS));
        assertFalse(names.hasMoved(ONE, NAME));
        names.moves(ONE, NAME, OTHER);
        assertEquals(names.leftNanos(ONE), names.leftNanos(OTHER));
        assertTrue(names.hasMoved(ONE, NAME));
        assertFalse(names.hasMoved(OTHER, NAME));
        clock.addAndGet(CacheLeaseTimes.LEASE_AT_LEADER.toNanos());
        assertFalse(names.hasMoved(ONE, NAME));
    }

    @Test
    void aDirectoryIsSharedForAWhile() {
        assertFalse(names.isShared(ONE));
        names.changedElsewhere(ONE);
        assertTrue(names.isShared(ONE));
        assertFalse(names.isShared(OTHER));
        clock.addAndGet(KernelNames.SHARED_NANOS);
        assertFalse(names.isShared(ONE));
    }
}
