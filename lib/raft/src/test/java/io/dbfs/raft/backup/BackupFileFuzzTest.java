package io.dbfs.raft.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.testing.FuzzInputs;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.atomic.AtomicLong;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;

/** The input is a list of frames, each after its length in one byte. They get valid checksums, which a fuzzer could not guess. After a
 * length of 255, the rest is appended as it is. The file is read completely, or rejected with a one-line message. */
public final class BackupFileFuzzTest {
    private static final int RAW = 255;

    @Test
    void storedInputsPass() throws IOException {
        FuzzInputs.replay(getClass(), BackupFileFuzzTest::fuzzerTestOneInput);
    }

    public static void fuzzerTestOneInput(byte[] input) throws IOException {
        Path directory = Files.createTempDirectory("backup-fuzz");
        Path file = BackupReader.file(directory, "g");
        try {
            write(file, ByteBuffer.wrap(input));
            read(directory, Files.size(file));
        } finally {
            Files.deleteIfExists(file);
            Files.delete(directory);
        }
    }

    private static void write(Path file, ByteBuffer input) throws IOException {
        try (FileChannel out = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            BackupFile.writeBeginning(out, false);
            while (input.hasRemaining()) {
                int length = Byte.toUnsignedInt(input.get());
                byte[] frame = new byte[length == RAW ? input.remaining() : Math.min(length, input.remaining())];
                input.get(frame);
                if (length != RAW) {
                    CRC32C checksum = new CRC32C();
                    checksum.update(frame);
                    out.write(ByteBuffer.allocate(2 * Integer.BYTES)
                            .putInt(frame.length)
                            .putInt((int) checksum.getValue())
                            .flip());
                }
                out.write(ByteBuffer.wrap(frame));
            }
        }
    }

    private static void read(Path directory, long size) {
        AtomicLong progress = new AtomicLong();
        try (BackupReader reader = BackupReader.open(directory, "g", progress::addAndGet)) {
            reader.forEach((key, value) -> assertTrue(key.length + value.length < size));
            assertEquals(size, progress.get());
        } catch (IOException e) {
            assertTrue(String.valueOf(e.getMessage()).startsWith(directory.toString()), e::toString);
            assertEquals(1, String.valueOf(e.getMessage()).lines().count(), e::toString);
        }
    }
}
