package io.dbfs.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.client.TestMount.Fd;
import io.dbfs.common.AttributeChange;
import io.dbfs.common.Caller;
import io.dbfs.common.Errno;
import io.dbfs.common.InodeId;
import io.dbfs.common.Name;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.testing.Await;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Limits the round trips of each operation, counted by calls. An Execute is a commit. */
final class RoundTripTest {
    private static TestSystem system;
    private static TestMount mount;

    @BeforeAll
    static void start() throws IOException {
        system = new TestSystem();
        mount = system.patientMount();
        // Routes and placements are requested once.
        mount.put("warm", new byte[1]);
    }

    @AfterAll
    static void stop() {
        system.close();
    }

    @Test
    void statOfACachedInodeCostsNothing() {
        mount.put("stat", new byte[10]);
        assertEquals(Map.of(), mount.calls(() -> mount.stat("stat")));
    }

    @Test
    void reopeningALogForEachLineCostsOnlyTheCommit() {
        mount.put("log", "first\n".getBytes(StandardCharsets.US_ASCII));

        assertEquals(Map.of("Contents/Execute", 10L), mount.calls(() -> {
            for (int i = 0; i < 10; i++) {
                Fd fd = mount.open("log", TestMount.WRITE_ONLY | TestMount.APPEND);
                mount.write(fd, 0, "line\n");
                mount.close(fd);
            }
        }));
        assertEquals("first\n" + "line\n".repeat(10), new String(mount.get("log"), StandardCharsets.US_ASCII));
    }

    @Test
    void lookupAndStatOfAFileCostOneCallEach() {
        mount.in("looked-up").put("lookup", new byte[10]);
        TestMount cold = system.patientMount().in("looked-up");
        assertEquals(Map.of("Names/Lookup", 1L, "Contents/Stat", 1L), cold.calls(() -> cold.stat("lookup")));
    }

    @Test
    void filesOfANewDirectoryAreLookedForOnce() {
        InodeId directory = fileSystem()
                .makeDirectory(Caller.ROOT, InodeId.ROOT, Name.of("filled"), 0755)
                .attributes()
                .inode();
        Map<String, Long> calls = mount.calls(() -> {
            for (int i = 0; i < 50; i++) {
                Name name = Name.of("file-" + i);
                // Like the kernel for open(2) with O_CREAT.
                TestMount.assertErrno(Errno.ENOENT, () -> fileSystem().lookup(Caller.ROOT, directory, name));
                fileSystem().create(Caller.ROOT, directory, name, 0644, TestMount.READ_WRITE);
            }
        });
        assertEquals(Map.of("Names/ReadDirectory", 1L, "Names/Execute", 50L), calls);
    }

    @Test
    void aProgramThatReadsFileAfterFileOfADirectoryGetsThemTogether() {
        int files = 250;
        TestMount writer = mount.in("small-files");
        for (int i = 0; i < files; i++) {
            writer.put("file-" + i, ("contents of " + i).getBytes(StandardCharsets.US_ASCII));
        }

        TestMount reader = system.patientMount().in("small-files");
        Map<String, Long> reads = reader.calls(() -> {
            for (int i = 0; i < files; i++) {
                assertEquals("contents of " + i, new String(reader.get("file-" + i), StandardCharsets.US_ASCII));
            }
        });
        assertTrue(sum(reads) <= 15, reads.toString());

        TestMount looker = system.patientMount().in("small-files");
        Map<String, Long> looks = looker.calls(() -> {
            for (int i = 0; i < files; i++) {
                assertTrue(looker.stat("file-" + i).sizeBytes() > 0);
            }
        });
        assertTrue(sum(looks) <= 10, looks.toString());
    }

    private static long sum(Map<String, Long> calls) {
        return calls.values().stream().mapToLong(Long::longValue).sum();
    }

    private static DbfsFileSystem fileSystem() {
        return mount.fileSystem;
    }

    @Test
    void createWriteAndCloseOfASmallFileCostTwoCommits() {
        List<Fd> fd = new ArrayList<>();
        assertEquals(Map.of("Names/Execute", 1L), mount.calls(() -> fd.add(mount.create("small"))));
        assertEquals(Map.of(), mount.calls(() -> mount.write(fd.get(0), 0, new byte[32 << 10])));
        assertEquals(Map.of("Contents/Execute", 1L), mount.calls(() -> mount.close(fd.get(0))));
    }

    @Test
    void openForReadingCostsOneCallAndReadingInlineBytesNone() {
        mount.put("open", new byte[100]);
        List<Fd> fd = new ArrayList<>();
        assertEquals(Map.of("Contents/Open", 1L), mount.calls(() -> fd.add(mount.open("open", 0))));
        assertEquals(Map.of(), mount.calls(() -> mount.read(fd.get(0), 0, 4096)));
        assertEquals(Map.of(), mount.calls(() -> mount.close(fd.get(0))));
    }

    @Test
    void buffersAreGivenBackWhenNobodyUsesThem() {
        mount.put("large", new byte[4 << 20]);
        mount.get("large");
        assertTrue(fileSystem().mount.buffers.allocatedBytes() > 0);
        Await.until("no buffer is left", () -> {
            fileSystem().trimBuffers();
            return fileSystem().mount.buffers.allocatedBytes() == 0;
        });
        assertEquals(4 << 20, mount.get("large").length);
    }

    @Test
    void namesCostOneCommitEach() {
        assertEquals(Map.of("Names/Execute", 1L), mount.calls(() -> mount.create("name")));
        assertEquals(Map.of("Names/Execute", 1L), mount.calls(() -> mount.rename("name", "renamed")));
        Fd fd = mount.open("renamed", 0);
        assertEquals(
                Map.of("Names/Execute", 1L), mount.calls(() -> mount.change(fd, AttributeChange.NONE.withMode(0600))));
        assertEquals(Map.of("Names/Execute", 1L), mount.calls(() -> mount.unlink("renamed")));
    }

    @Test
    void aFileWithoutANameCostsOneCommitAndItsNameAnother() {
        List<FileSystem.Created> made = new ArrayList<>();
        assertEquals(
                Map.of("Names/Execute", 1L),
                mount.calls(() ->
                        made.add(fileSystem().createUnnamed(Caller.ROOT, InodeId.ROOT, 0600, TestMount.READ_WRITE))));
        InodeId inode = made.get(0).entry().attributes().inode();
        Map<String, Long> linking =
                mount.calls(() -> fileSystem().link(Caller.ROOT, inode, InodeId.ROOT, Name.of("named")));
        assertEquals(1, linking.get("Names/Execute"), linking::toString);
    }

    @Test
    void fsyncOfEightKilobytesOverwrittenIsOneCommit() {
        Fd fd = mount.create("database");
        mount.write(fd, 0, new byte[1 << 20]);
        mount.fsync(fd);
        mount.write(fd, 16384, new byte[8192]);
        assertEquals(Map.of("Contents/Execute", 1L), mount.calls(() -> mount.fsync(fd)));
        mount.close(fd);
    }

    @Test
    void fsyncOfDataCommittedBeforeCostsNothing() {
        Fd fd = mount.create("synced");
        mount.write(fd, 0, new byte[1 << 20]);
        mount.fileSystem.flush(fd.inode(), fd.handle());

        assertEquals(Map.of(), mount.calls(() -> mount.fsync(fd)));
        mount.close(fd);
    }

    @Test
    void aSequentialWriteStreamsOneChunkAfterTheOtherAndCommitsRarely() {
        Map<String, Long> calls = callsOfAStream(mount, "stream");
        assertEquals(32, system.chunksOf(mount.inode("stream")), "32 MiB in chunks of 1 MiB: " + calls);
        assertTrue(calls.getOrDefault("Contents/Allocate", 0L) <= 3, calls::toString);
        assertTrue(calls.getOrDefault("Contents/Execute", 0L) <= 1 + 32 / 8, calls::toString);
    }

    @Test
    void aSequentialWriteFasterThanTheNodesStillFillsItsChunks() {
        TestMount small = system.smallMount(4 << 20);
        Map<String, Long> calls = callsOfAStream(small, "fast-stream");
        assertEquals(32, system.chunksOf(small.inode("fast-stream")), "32 MiB in chunks of 1 MiB: " + calls);
    }

    /** Calls for a new file of 32 MiB, written in parts like the kernel's. */
    private static Map<String, Long> callsOfAStream(TestMount mount, String name) {
        Fd fd = mount.create(name);
        byte[] part = new byte[128 << 10];
        return mount.calls(() -> {
            for (int i = 0; i < 256; i++) {
                mount.write(fd, (long) i * part.length, part);
            }
            mount.close(fd);
        });
    }

    @Test
    void listingWithAttributesAsksOnceForAThousandFiles() {
        for (int i = 0; i < 20; i++) {
            mount.put("listed-" + i, new byte[i]);
        }
        TestMount cold = system.patientMount();
        assertEquals(1, cold.stat("warm").sizeBytes());
        assertEquals(Map.of("Names/ReadDirectory", 1L, "Contents/Stat", 1L), cold.calls(() -> cold.list()));
        assertEquals(Map.of(), cold.calls(() -> cold.stat("listed-7")), "listing fills the caches");
    }

    @Test
    void whatAMountReadsFirstIsCachedAsWell() {
        for (int i = 0; i < 20; i++) {
            mount.put("early-" + i, new byte[i]);
        }
        TestMount cold = system.beginningMount();
        Map<String, Long> calls = cold.calls(() -> {
            cold.list();
            for (int i = 0; i < 20; i++) {
                assertEquals(i, cold.stat("early-" + i).sizeBytes());
            }
        });
        assertEquals(1, calls.get("Names/ReadDirectory"), calls::toString);
        assertEquals(1, calls.get("Contents/Stat"), calls::toString);
    }

    @Test
    void lookupsInASmallDirectoryAreBatchedInEachPass() {
        TestMount writer = mount.in("images");
        IntStream.range(0, 30).forEach(i -> writer.put("f" + i, new byte[i]));
        TestMount reader = system.patientMount().in("images");

        for (int pass = 0; pass < 3; pass++) {
            reader.fileSystem.evictCaches();
            Map<String, Long> calls = reader.calls(() -> IntStream.range(0, 30)
                    .forEach(i -> assertEquals(i, reader.stat("f" + i).sizeBytes())));
            assertEquals(3, calls.get("Names/Lookup"), calls::toString);
        }
    }
}
