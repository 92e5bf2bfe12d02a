package io.dbfs.client.contents;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.dbfs.client.model.ChunkPlacement;
import io.dbfs.client.model.ChunkReplica;
import io.dbfs.client.model.ExtentSource;
import io.dbfs.common.ChunkId;
import io.dbfs.common.NodeId;
import io.dbfs.testing.Seeds;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

final class RangeMapTest {
    private static final int SIZE = 200;

    @Test
    void randomPutsAndCutsAgreeWithAnArray() {
        long seed = Seeds.ofRun();
        System.out.println("RangeMapTest seed " + seed);
        SplittableRandom random = new SplittableRandom(seed);
        RangeMap map = new RangeMap();
        byte[] expected = new byte[SIZE];
        for (int step = 0; step < 5_000; step++) {
            int from = random.nextInt(SIZE);
            int length = 1 + random.nextInt(SIZE - from);
            if (random.nextInt(4) == 0) {
                map.cut(from, from + length);
                Arrays.fill(expected, from, from + length, (byte) 0);
            } else {
                byte[] bytes = new byte[length];
                random.nextBytes(bytes);
                map.put(from, length, new ExtentSource.Inline(ByteBuffer.wrap(bytes.clone()), 0));
                System.arraycopy(bytes, 0, expected, from, length);
            }
            assertArrayEquals(expected, contents(map));
        }
    }

    private static byte[] contents(RangeMap map) {
        byte[] bytes = new byte[SIZE];
        map.forEach(0, SIZE, piece -> {
            ExtentSource.Inline source = (ExtentSource.Inline) piece.source();
            source.bytes().get(source.from(), bytes, (int) piece.offset(), (int) piece.length());
        });
        return bytes;
    }

    @Test
    void rangesThatGoOnInTheSameChunkBecomeOne() {
        ChunkPlacement chunk = new ChunkPlacement(new ChunkId(1), List.of(new ChunkReplica(new NodeId(1), "node:1")));
        RangeMap map = new RangeMap();
        map.put(0, 10, new ExtentSource.Stored(chunk, 100, 0));
        map.put(20, 10, new ExtentSource.Stored(chunk, 100, 20));
        map.put(10, 10, new ExtentSource.Stored(chunk, 100, 10));
        assertEquals(1, map.count());
        assertEquals(30, map.end());
        map.put(30, 10, new ExtentSource.Stored(chunk, 100, 50));
        assertEquals(2, map.count(), "elsewhere in the chunk");
        assertNull(map.covering(25, 35));
    }
}
