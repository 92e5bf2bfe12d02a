package io.dbfs.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.client.contents.BlockCache;
import io.dbfs.client.contents.ChunkBuffer;
import io.dbfs.common.buffer.BufferPool;
import io.dbfs.common.takeover.KeptStore;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A mount releases buffers that it does not need any more. */
final class MountBuffersTest {
    private static final int UNIT = 64 << 10;
    private static final long LIMIT = 16 * UNIT;

    @Test
    void writtenDataTakesNoMemoryOnceItIsStored() {
        int segment = ChunkBuffer.SMALL_SEGMENT_BYTES;
        BufferPool pool = BufferPool.of(LIMIT);
        List<ByteBuffer> taken = new ArrayList<>();
        while (pool.reserve(segment)) {
            taken.add(pool.take(segment));
        }
        assertEquals(LIMIT, pool.allocatedBytes());
        pool.release(taken.remove(0));
        assertEquals(0, pool.trim(), "all were in use a moment ago");
        assertEquals(segment, pool.trim());
        assertEquals(LIMIT - segment, pool.allocatedBytes());
        taken.forEach(pool::release);
        pool.trim();
        pool.trim();
        assertEquals(0, pool.allocatedBytes());
        assertTrue(pool.reserve(LIMIT));
    }

    @Test
    void whatIsUsedStaysAndWhatIsNotGoes() {
        MountBuffers buffers = new MountBuffers(
                BufferPool.of(LIMIT), BufferPool.forDirectIo(LIMIT, 4), new BlockCache(LIMIT), KeptStore.NONE);
        for (int round = 0; round < 3; round++) {
            ByteBuffer lent = buffers.readAhead().poll(UNIT);
            assertNotNull(lent);
            buffers.readAhead().release(lent);
            assertEquals(0, buffers.trim());
        }
        long bytes = buffers.allocatedBytes();
        assertTrue(bytes > 0 && bytes <= 3 * LIMIT + LIMIT / 4, () -> bytes + " bytes");
        assertEquals(bytes, buffers.trim());
        assertEquals(0, buffers.allocatedBytes());
    }
}
