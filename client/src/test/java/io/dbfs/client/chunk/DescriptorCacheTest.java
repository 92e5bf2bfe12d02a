package io.dbfs.client.chunk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.dbfs.common.ChunkId;
import io.dbfs.common.NodeId;
import io.dbfs.natives.ReadableFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DescriptorCacheTest {
    @TempDir
    Path folder;

    private long now = 5;
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final DescriptorCache cache = new DescriptorCache(timer, () -> now);

    @AfterEach
    void close() {
        cache.close();
        timer.shutdownNow();
    }

    @Test
    void aFileThatIsNotUsedIsClosedAndGivesItsSpaceBack() throws IOException {
        ReadableFile idle = add(1);
        ReadableFile used = add(2);
        now += DescriptorCache.IDLE_MAX.toNanos() / 2;
        assertNotNull(cache.get(key(2)));
        now += DescriptorCache.IDLE_MAX.toNanos() / 2;
        cache.sweep();
        assertNull(cache.get(key(1)));
        assertNotNull(cache.get(key(2)));
        assertClosed(idle);
        used.readFully(ByteBuffer.allocateDirect(1), 0);
    }

    @Test
    void ofTooManyTheOneInUseStaysOpen() throws IOException {
        ReadableFile first = add(1);
        for (int chunk = 2; chunk <= 2 * DescriptorCache.OPEN_MAX; chunk++) {
            assertNotNull(cache.get(key(1)));
            add(chunk);
        }
        assertEquals(DescriptorCache.OPEN_MAX, cache.size());
        first.readFully(ByteBuffer.allocateDirect(1), 0);
    }

    @Test
    void whatComesAfterTheEndIsClosedAtOnce() throws IOException {
        ReadableFile before = add(1);
        cache.close();
        assertClosed(before);
        assertClosed(add(2));
        assertEquals(0, cache.size());
    }

    private ReadableFile add(long chunk) throws IOException {
        Path path = Files.writeString(folder.resolve("f"), "x");
        ReadableFile file = ReadableFile.open(path.toString(), false);
        cache.put(key(chunk), new ChunkDescriptor(file, 1, 4096, new int[1]));
        return file;
    }

    private static DescriptorCache.Key key(long chunk) {
        return new DescriptorCache.Key("a:1", new NodeId(1), new ChunkId(chunk), false);
    }

    private static void assertClosed(ReadableFile file) {
        assertThrows(IOException.class, () -> file.readFully(ByteBuffer.allocateDirect(1), 0));
    }
}
