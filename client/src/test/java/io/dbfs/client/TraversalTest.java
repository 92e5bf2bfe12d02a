package io.dbfs.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.Map;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A traversal of a tree asks the clusters for attributes only if it uses them, and then once for each directory. */
@Timeout(120)
final class TraversalTest {
    private static final int DIRECTORIES = 40;
    private static final int FILES = 3;

    private TestSystem system;
    private TestMount writer;
    private TestMount reader;

    @BeforeEach
    void start() throws IOException {
        system = TestSystem.withChunkSize(1 << 20);
        writer = system.watchfulMount().in("tree");
        for (int directory = 0; directory < DIRECTORIES; directory++) {
            TestMount parent = writer.in("d" + directory);
            IntStream.range(0, FILES).forEach(file -> parent.put("f" + file, new byte[file + 1]));
        }
        reader = system.patientMount().in("tree");
    }

    @AfterEach
    void stop() {
        system.close();
    }

    private void traverse(IntConsumer visitor) {
        assertEquals(DIRECTORIES, reader.list().size());
        for (int directory = 0; directory < DIRECTORIES; directory++) {
            assertEquals(FILES, reader.list(reader.inode("d" + directory)).size());
            visitor.accept(directory);
        }
    }

    private void assertSizes(int directory) {
        TestMount parent = reader.in("d" + directory);
        IntStream.range(0, FILES)
                .forEach(file -> assertEquals(file + 1, parent.stat("f" + file).sizeBytes()));
    }

    private long stats(Runnable work) {
        return reader.calls(work).getOrDefault("Contents/Stat", 0L);
    }

    @Test
    void attributesAreFetchedAtTheirFirstUse() {
        long during = stats(() -> traverse(directory -> {}));
        long after = stats(() -> IntStream.range(0, DIRECTORIES).forEach(this::assertSizes));

        assertTrue(during < DIRECTORIES, during + " requests");
        assertEquals(DIRECTORIES, during + after);
    }

    @Test
    void aTraversalThatUsesAttributesNeedsNoRequestPerFile() {
        long requests = stats(() -> traverse(this::assertSizes));

        // A prefetch can race with the program's own request.
        assertTrue(requests < 2 * DIRECTORIES, requests + " requests");
    }

    @Test
    void changesAfterTheListingAreVisible() {
        traverse(directory -> {});
        writer.in("d30").unlink("f0");
        writer.in("d30").put("f1", new byte[77]);

        assertEquals(3, reader.in("d30").stat("f2").sizeBytes());
        assertEquals(Map.of("f1", 77L, "f2", 3L), reader.in("d30").list());
    }
}
