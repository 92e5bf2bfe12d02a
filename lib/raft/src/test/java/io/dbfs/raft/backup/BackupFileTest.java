package io.dbfs.raft.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.dbfs.proto.BackupHeader;
import io.dbfs.proto.StateRecord;
import io.dbfs.proto.StateRecords;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class BackupFileTest {
    private static final String GROUP = "cluster-first";
    private static final BackupHeader HEADER =
            BackupHeader.newBuilder().setTimeNanos(7).setGroup(GROUP).build();

    @TempDir
    Path directory;

    private Path file;

    @BeforeEach
    void write() throws IOException {
        try (BackupWriter writer = BackupWriter.create(directory, HEADER)) {
            writer.add(records("a", "b"));
            writer.add(records("c"));
            writer.finish();
        }
        file = BackupReader.file(directory, GROUP);
    }

    private static StateRecords records(String... keys) {
        StateRecords.Builder records = StateRecords.newBuilder();
        for (String key : keys) {
            records.addRecords(StateRecord.newBuilder()
                    .setKey(ByteString.copyFromUtf8(key))
                    .setValue(ByteString.copyFromUtf8("value of " + key)));
        }
        return records.build();
    }

    private List<String> read() throws IOException {
        List<String> all = new ArrayList<>();
        long[] bytes = new long[1];
        try (BackupReader reader = BackupReader.open(directory, GROUP, count -> bytes[0] += count)) {
            assertEquals(HEADER, reader.header());
            reader.forEach((key, value) -> all.add(new String(key, UTF_8) + "=" + new String(value, UTF_8)));
        }
        assertEquals(Files.size(file), bytes[0], "the progress ends with the file");
        return all;
    }

    @Test
    void recordsComeBackInOrder() throws IOException {
        assertEquals(List.of("a=value of a", "b=value of b", "c=value of c"), read());
    }

    @Test
    void onlyItsOwnerReadsIt() throws IOException {
        assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
    }

    @Test
    void everyChangedByteIsFound() throws IOException {
        byte[] whole = Files.readAllBytes(file);
        for (int i = 0; i < whole.length; i++) {
            byte[] damaged = whole.clone();
            damaged[i] ^= 1;
            Files.write(file, damaged);
            assertThrows(IOException.class, this::read, "byte " + i);
        }
    }

    @Test
    void everyMissingEndIsFound() throws IOException {
        byte[] whole = Files.readAllBytes(file);
        for (int length = 0; length < whole.length; length++) {
            Files.write(file, Arrays.copyOf(whole, length));
            assertThrows(IOException.class, this::read, "length " + length);
        }
        Files.write(file, Arrays.copyOf(whole, whole.length + 1));
        assertThrows(IOException.class, this::read, "one byte too many");
    }

    @Test
    void theFileOfAnotherGroupIsRefused() throws IOException {
        Files.move(file, BackupReader.file(directory, "supernode"));
        IOException refusal =
                assertThrows(IOException.class, () -> BackupReader.open(directory, "supernode", bytes -> {}));
        assertTrue(
                String.valueOf(refusal.getMessage()).endsWith("has the state of cluster-first (expected: supernode)"),
                refusal::getMessage);
    }
}
