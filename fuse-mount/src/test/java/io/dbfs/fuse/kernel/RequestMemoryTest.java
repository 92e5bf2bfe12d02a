package io.dbfs.fuse.kernel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.LongBuffer;
import org.junit.jupiter.api.Test;

final class RequestMemoryTest {
    private static final int PAGES = RequestMemory.MAX_DATA_BYTES / RequestMemory.PAGE_BYTES;
    /** Flag of an entry in /proc/self/pagemap: the page is in memory. */
    private static final long PRESENT = 1L << 63;

    @Test
    void takesOnlyThePagesThatRequestsNeeded() throws Exception {
        try (RequestMemory memory = new RequestMemory()) {
            assertEquals(0, residentPages(memory));
            memory.request().putLong(0, 1);
            assertEquals(1, residentPages(memory));
        }
    }

    @Test
    void aClearedOneTakesNothingAndIsUsable() throws Exception {
        try (RequestMemory memory = new RequestMemory()) {
            ByteBuffer request = memory.request();
            while (request.hasRemaining()) {
                request.put((byte) 1);
            }
            assertTrue(residentPages(memory) >= PAGES);
            memory.clear();
            assertEquals(0, residentPages(memory));
            request.putLong(0, 7);
            assertEquals(7, request.getLong(0));
        }
    }

    private static int residentPages(RequestMemory memory) throws IOException {
        int pages = 0;
        try (RandomAccessFile map = new RandomAccessFile("/proc/self/pagemap", "r")) {
            map.seek(memory.requestAddress() / RequestMemory.PAGE_BYTES * Long.BYTES);
            byte[] entries = new byte[PAGES * Long.BYTES];
            map.readFully(entries);
            LongBuffer numbers =
                    ByteBuffer.wrap(entries).order(ByteOrder.nativeOrder()).asLongBuffer();
            while (numbers.hasRemaining()) {
                pages += (numbers.get() & PRESENT) == 0 ? 0 : 1;
            }
        }
        return pages;
    }
}
