package io.dbfs.raft.rocksdb;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** In a process of its own, because the library is loaded once, by whichever test comes first. */
final class RocksLibraryTest {
    @Test
    void aKilledProcessLeavesNoTemporaryFile(@TempDir Path temporary, @TempDir Path store) throws Exception {
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Djava.io.tmpdir=" + temporary,
                        "-cp",
                        System.getProperty("java.class.path"),
                        RocksLibraryTest.class.getName(),
                        store.toString())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertEquals(0, process.waitFor(), output);
        try (Stream<Path> left = Files.list(temporary)) {
            assertEquals(List.of(), left.toList());
        }
    }

    /** Opens a store, and ends without shutdown hooks. */
    public static void main(String[] arguments) throws IOException {
        RocksKvStore.open(Path.of(arguments[0]), RocksOptions.defaults(), damage -> {})
                .close();
        Runtime.getRuntime().halt(0);
    }
}
