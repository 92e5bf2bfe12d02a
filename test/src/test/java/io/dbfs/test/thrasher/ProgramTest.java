package io.dbfs.test.thrasher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The thrasher's calls work on a local filesystem, so that a finding is not caused by the calls themselves. */
final class ProgramTest {
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 4 << 20, (8 << 20) + 1})
    void readingADescriptorReturnsTheWholeFile(int size, @TempDir Path directory) throws IOException {
        byte[] contents = new byte[size];
        new Random(size).nextBytes(contents);
        Path path = Files.write(directory.resolve("file"), contents);

        try (Journal journal = new Journal(directory);
                Program program = new Program(journal);
                Program.Descriptor file = program.open(path.toString(), "RDONLY")) {
            ByteString read = program.read("pread", file.number());

            assertEquals(size, read.size());
            assertTrue(read.equals(ByteString.copyFrom(contents)), "the contents differ");
        }
    }
}
