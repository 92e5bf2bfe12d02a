package io.dbfs.client;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.client.TestMount.Fd;
import io.dbfs.client.contents.PackUploader;
import io.dbfs.common.Errno;
import io.dbfs.common.InodeId;
import io.dbfs.testing.Await;
import io.dbfs.testing.Concurrently;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** New files that are too large to be inline share packs, which their mount stores in the background. */
@Timeout(120)
final class MediumFilesTest {
    private static final int BYTES = 100 << 10;

    private final LostReplies network = new LostReplies();
    private TestSystem system;
    private TestMount writer;
    private TestMount reader;

    @BeforeEach
    void start() throws IOException {
        system = TestSystem.withChunkSize(PackUploader.BYTES_MAX);
        reader = system.watchfulMount();
        writer = leased(system.leasingMount(network), "work");
    }

    @AfterEach
    void stop() {
        system.close();
    }

    /** Returns a new directory whose lease the mount has. The first chunk shows the mount that the cluster takes packs. */
    static TestMount leased(TestMount mount, String name) {
        TestMount directory = mount.in(name);
        IntStream.range(0, 5).forEach(i -> directory.put("first" + i, data(i)));
        directory.syncDirectory();
        return directory;
    }

    static byte[] data(int seed) {
        byte[] bytes = new byte[BYTES + seed];
        new Random(seed).nextBytes(bytes);
        return bytes;
    }

    private void write(int count) {
        IntStream.range(0, count).forEach(i -> writer.put("f" + i, data(i)));
    }

    private void assertStored(int count) {
        TestMount directory = reader.in("work");
        IntStream.range(0, count).forEach(i -> assertArrayEquals(data(i), directory.get("f" + i)));
    }

    @Test
    void aThousandFilesTakeFewChunksAndCommits() {
        Map<String, Long> calls = writer.calls(() -> {
            write(1_000);
            writer.syncDirectory();
        });
        long chunks = calls.getOrDefault("chunks", 0L);
        long requests = calls.values().stream().mapToLong(Long::longValue).sum() - chunks;
        // Each chunk is synced on two nodes.
        assertTrue(2 * chunks <= 100 && requests <= 100, calls::toString);
        assertStored(1_000);
    }

    @Test
    void concurrentSyncsUploadEachFileOnce() {
        write(30);
        List<CompletableFuture<Void>> syncs = new ArrayList<>();
        Map<String, Long> calls = writer.calls(() -> {
            for (int i = 0; i < 8; i++) {
                String name = "f" + i;
                syncs.add(Concurrently.run(() -> writer.fsync(writer.open(name, TestMount.READ_WRITE))));
            }
            syncs.forEach(CompletableFuture::join);
        });

        long packs = IntStream.range(0, 30)
                .mapToObj(i -> system.pack(writer.inode("f" + i)))
                .distinct()
                .count();
        assertEquals(packs, calls.get("chunks"));
        assertStored(30);
    }

    @Test
    void aClosedFileIsReadFromMemoryAndLaterFromANode() {
        assertEquals(Map.of(), writer.calls(() -> {
            write(2);
            assertArrayEquals(data(1), writer.get("f1"));
        }));
        assertTrue(reader.calls(() -> assertStored(2)).containsKey("chunks"));
    }

    @Test
    void aDeferredFileCanBeChanged() {
        write(3);
        Fd fd = writer.open("f2", TestMount.READ_WRITE);
        writer.write(fd, 10, new byte[50_000]);
        writer.truncate(fd, 70_000);
        writer.fsync(fd);
        byte[] expected = Arrays.copyOf(data(2), 70_000);
        Arrays.fill(expected, 10, 50_010, (byte) 0);
        assertArrayEquals(expected, reader.in("work").get("f2"));
        assertStored(2);
    }

    @Test
    void theSurvivorOfAPackIsMovedOutOfIt() {
        write(10);
        writer.syncDirectory();
        InodeId survivor = writer.inode("f0");
        assertTrue(system.pack(survivor).getLength() > 9 * BYTES);
        IntStream.range(1, 10).forEach(i -> writer.unlink("f" + i));
        writer.syncDirectory();
        Await.until("the dead space is reclaimed", () -> system.pack(survivor).getLength() == BYTES);
        assertStored(1);
    }

    @Test
    void closedFilesSurviveARefusedPack() {
        write(20);
        network.refuseOnce("Contents/Execute", Errno.ESTALE);
        writer.syncDirectory();
        assertStored(20);
    }

    @Test
    void withoutSpaceEveryFileIsEitherStoredOrRefusedAtItsClose() {
        network.refuse("Contents/Allocate", Errno.ENOSPC);
        AtomicInteger closed = new AtomicInteger();
        TestMount.assertErrno(Errno.ENOSPC, () -> {
            for (int i = 0; i < 1_000; i = closed.incrementAndGet()) {
                writer.put("f" + i, data(i));
            }
        });
        assertStored(closed.get());
    }

    @Test
    void packsSurviveAFailedNodeAndLostReplies() {
        system.cluster().kill(3);
        network.loseEvery(3);
        write(60);
        writer.syncDirectory();
        assertStored(60);
    }

    @Test
    void aSuccessorStoresTheDeferredFiles() {
        try (MortalMount mortal = new MortalMount(system, true)) {
            TestMount directory = leased(mortal.daemon(), "mortal");
            assertEquals(Map.of(), directory.calls(() -> directory.put("file", data(7))));
            mortal.crash();
            assertArrayEquals(data(7), reader.in("mortal").get("file"));
        }
    }
}
