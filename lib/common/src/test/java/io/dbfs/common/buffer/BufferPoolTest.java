package io.dbfs.common.buffer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.testing.Concurrently;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class BufferPoolTest {
    private static final int SMALL = 4 << 10;
    private static final int LARGE = 16 << 10;
    private static final int LIMIT = 8 * LARGE;

    private final BufferPool pool = BufferPool.of(LIMIT);

    @Test
    void anExhaustedPoolLendsAgainWhatIsReleased() {
        List<ByteBuffer> lent = pollAll(pool, LARGE);
        assertEquals(LIMIT / LARGE, lent.size());
        assertFalse(pool.reserve(1));
        ByteBuffer first = lent.remove(0).putInt(7);
        pool.release(first);
        ByteBuffer again = pool.takeBeyondLimit(LARGE);
        assertSame(first, again);
        assertEquals(LARGE, again.remaining());
    }

    @Test
    void equalBuffersAreToldApart() {
        ByteBuffer one = pool.takeBeyondLimit(SMALL);
        ByteBuffer other = pool.takeBeyondLimit(SMALL);
        assertEquals(one, other);
        pool.release(one);
        assertNotSame(other, pool.poll(SMALL));
    }

    @Test
    void aBufferIsReleasedOnce() {
        ByteBuffer buffer = pool.takeBeyondLimit(SMALL);
        pool.release(buffer);
        assertThrows(IllegalStateException.class, () -> pool.release(buffer));
        assertThrows(IllegalStateException.class, () -> pool.release(ByteBuffer.allocateDirect(SMALL)));
        assertTrue(pool.reserve(LIMIT), "a refused release changes nothing");
    }

    @Test
    void idleBuffersOfOneSizeGiveWayToAnother() {
        pollAll(pool, SMALL).forEach(pool::release);
        List<ByteBuffer> large = pollAll(pool, LARGE);
        assertEquals(LIMIT / LARGE, large.size());
        assertEquals(LIMIT, pool.allocatedBytes());
    }

    @Test
    void aReleaseWakesWhoeverWaitsForRoom() throws Exception {
        List<ByteBuffer> lent = pollAll(pool, LARGE);
        assertFalse(pool.awaitRoom(1, 0));
        CompletableFuture<Boolean> room = Concurrently.supply(() -> awaitRoom(2 * LARGE));
        pool.release(lent.remove(0));
        assertFalse(pool.awaitRoom(2 * LARGE, 0));
        pool.release(lent.remove(0));
        assertTrue(room.get());
    }

    @Test
    void buffersOfOneAllocationAreFreedTogether() {
        BufferPool direct = BufferPool.forDirectIo(LIMIT, 4);
        ByteBuffer one = direct.takeBeyondLimit(LARGE);
        assertEquals(4 * LARGE, direct.allocatedBytes());
        assertEquals(0, one.alignmentOffset(0, SMALL));
        assertEquals(0, direct.trim());
        assertEquals(0, direct.trim(), "one of the four is in use");
        direct.release(one);
        assertEquals(0, direct.trim(), "it was in use until now");
        assertEquals(4 * LARGE, direct.trim());
        assertEquals(LIMIT / LARGE, pollAll(direct, LARGE).size());
    }

    @Test
    void idleMemoryStaysWithinTheLimit() {
        BufferPool direct = BufferPool.forDirectIo(LIMIT, LIMIT / LARGE);
        List<ByteBuffer> lent = pollAll(direct, LARGE);
        for (int i = 0; i < 3; i++) {
            lent.add(0, direct.takeBeyondLimit(LARGE));
        }
        assertNull(direct.poll(LARGE));
        assertEquals(LIMIT + 3 * LARGE, direct.allocatedBytes());
        lent.forEach(direct::release);
        assertEquals(LIMIT, direct.allocatedBytes());
        assertNotNull(direct.poll(LARGE));
    }

    /** Each thread marks its buffers and finds its marks again, so that no buffer is lent twice. */
    @Test
    void noBufferHasTwoUsersAtATime() {
        List<CompletableFuture<Void>> users = new ArrayList<>();
        for (int user = 1; user <= 4; user++) {
            int mark = user;
            users.add(Concurrently.run(() -> use(mark)));
        }
        users.forEach(CompletableFuture::join);
        assertTrue(pool.allocatedBytes() <= LIMIT);
        assertTrue(pool.reserve(LIMIT), "all came back");
    }

    private void use(int mark) {
        Random random = new Random(mark);
        List<ByteBuffer> held = new ArrayList<>();
        for (int round = 0; round < 20_000; round++) {
            ByteBuffer next = random.nextBoolean() ? pool.poll(random.nextBoolean() ? SMALL : LARGE) : null;
            if (next != null) {
                held.add(next.putInt(0, mark));
            } else if (!held.isEmpty()) {
                ByteBuffer last = held.remove(random.nextInt(held.size()));
                assertEquals(mark, last.getInt(0));
                pool.release(last);
            }
            if (round % 1_000 == 0) {
                pool.trim();
            }
        }
        held.forEach(pool::release);
    }

    private boolean awaitRoom(long bytes) {
        try {
            return pool.awaitRoom(bytes, TimeUnit.SECONDS.toNanos(50));
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    private static List<ByteBuffer> pollAll(BufferPool pool, int bytes) {
        List<ByteBuffer> lent = new ArrayList<>();
        for (ByteBuffer next = pool.poll(bytes); next != null; next = pool.poll(bytes)) {
            lent.add(next);
        }
        return lent;
    }
}
