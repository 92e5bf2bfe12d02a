package io.dbfs.client;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.testing.Await;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Requests for reading the small files of a directory, which together are larger than a mount's cache of extents. */
final class OpenAheadTest {
    private static final int FILES = 1_200;
    private static final int FILE_BYTES = 8 << 10;

    private static TestSystem system;

    @BeforeAll
    static void start() throws IOException {
        system = new TestSystem();
        TestMount writer = system.patientMount().in("files");
        IntStream.range(0, FILES).forEach(i -> writer.put("f" + i, contents(i)));
    }

    @AfterAll
    static void stop() {
        system.close();
    }

    private static byte[] contents(int file) {
        return ByteBuffer.allocate(FILE_BYTES).putInt(file).array();
    }

    private static void read(TestMount mount, int files) {
        IntStream.range(0, files).forEach(i -> assertArrayEquals(contents(i), mount.get("f" + i)));
    }

    /** A tenth of the files: each pause of a busy host ends the cache's lease for a moment, and costs some more. */
    private static void assertFew(Map<String, Long> calls) {
        assertTrue(calls.values().stream().mapToLong(Long::longValue).sum() <= FILES / 10, calls::toString);
    }

    @Test
    void listedFilesShareRequests() {
        TestMount reader = system.patientMount().in("files");
        reader.list();
        assertFew(reader.calls(() -> read(reader, FILES)));
        // There is no kernel here that keeps pages.
        assertFew(reader.calls(() -> read(reader, FILES)));
    }

    @Test
    void packedFilesShareRequests() throws IOException {
        try (TestSystem packing = new TestSystem()) {
            TestMount writer = packing.patientMount().in("files");
            IntStream.range(0, FILES).forEach(i -> writer.put("f" + i, contents(i)));
            packing.pack(writer.inode("f" + (FILES - 1)));
            TestMount reader = packing.patientMount().in("files");
            reader.list();

            assertFew(reader.calls(() -> read(reader, FILES)));
        }
    }

    @Test
    void filesThatAreOpenedByNameShareRequests() {
        TestMount reader = system.patientMount().in("files");
        assertFew(reader.calls(() -> read(reader, FILES)));
    }

    @Test
    void aFileThatTheKernelHasIsOpenedWithoutItsExtents() {
        TestMount reader = system.patientMount().in("files");
        Await.until("a file whose extents were evicted is opened without a request", () -> {
            read(reader, FILES);
            return reader.calls(() -> reader.close(reader.open("f0", 0))).isEmpty();
        });
        assertArrayEquals(contents(0), reader.get("f0"));
    }

    @Test
    void aFileThatChangesAfterItWasFetchedAheadIsFetchedAgain() {
        TestMount writer = system.patientMount().in("changing");
        IntStream.range(0, 20).forEach(i -> writer.put("f" + i, contents(i)));
        TestMount reader = system.patientMount().in("changing");
        reader.list();
        read(reader, 19);

        writer.put("f19", contents(-1));
        writer.put("f0", contents(-2));

        assertArrayEquals(contents(-1), reader.get("f19"));
        assertArrayEquals(contents(-2), reader.get("f0"));
    }
}
