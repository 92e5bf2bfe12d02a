package io.dbfs.raft.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.dbfs.common.security.RecoveryKey;
import io.dbfs.common.security.SecretBox;
import io.dbfs.proto.BackupHeader;
import io.dbfs.proto.StateRecord;
import io.dbfs.proto.StateRecords;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class EncryptedBackupTest {
    private static final String GROUP = "supernode";
    private static final int MAGIC_BYTES = 8;

    private final RecoveryKey recovery = RecoveryKey.create();
    private final BackupKey key = BackupKey.of(recovery);

    @TempDir
    Path directory;

    private Path file;

    @BeforeEach
    void write() throws IOException {
        BackupHeader.Builder header =
                BackupHeader.newBuilder().setTimeNanos(7).setGroup(GROUP).addGroups(GROUP);
        header.getEncryptionBuilder()
                .setRecoveryKey(recovery.publicKey())
                .setSealedKey(RecoveryKey.seal(
                        recovery.publicKey(), SecretBox.random(SecretBox.KEY_BYTES), BackupKey.PURPOSE));
        try (BackupWriter writer = BackupWriter.create(directory, header.build(), key)) {
            for (String name : List.of("first name", "other name")) {
                writer.add(StateRecords.newBuilder()
                        .addRecords(StateRecord.newBuilder().setKey(ByteString.copyFromUtf8(name)))
                        .build());
            }
            writer.finish();
        }
        file = BackupReader.file(directory, GROUP);
    }

    private List<String> read(BackupKey with) throws IOException {
        List<String> names = new ArrayList<>();
        try (BackupReader reader = BackupReader.open(directory, GROUP, with, bytes -> {})) {
            reader.forEach((name, value) -> names.add(new String(name, StandardCharsets.UTF_8)));
        }
        return names;
    }

    private List<byte[]> frames() throws IOException {
        ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(file)).position(MAGIC_BYTES);
        List<byte[]> frames = new ArrayList<>();
        while (bytes.hasRemaining()) {
            byte[] frame = new byte[bytes.getInt()];
            bytes.position(bytes.position() + Integer.BYTES).get(frame);
            frames.add(frame);
        }
        return frames;
    }

    /** Writes frames with correct checksums, as a forger would. */
    private void forge(List<byte[]> frames) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(4096).put(Files.readAllBytes(file), 0, MAGIC_BYTES);
        for (byte[] frame : frames) {
            CRC32C checksum = new CRC32C();
            checksum.update(frame);
            bytes.putInt(frame.length).putInt((int) checksum.getValue()).put(frame);
        }
        Files.write(file, Arrays.copyOf(bytes.array(), bytes.position()));
    }

    @Test
    void onlyTheRecoveryKeyReadsIt() throws IOException {
        assertEquals(List.of("first name", "other name"), read(key));
        assertFalse(Files.readString(file, StandardCharsets.ISO_8859_1).contains("name"));
        assertEquals(7, BackupReader.header(directory, GROUP).getTimeNanos());
        assertTrue(assertThrows(IOException.class, () -> read(BackupKey.NONE))
                .toString()
                .contains("--recovery-key-file"));
        assertTrue(assertThrows(IOException.class, () -> read(BackupKey.of(RecoveryKey.create())))
                .toString()
                .contains("but the given key is"));
    }

    @Test
    void framesCannotBeDroppedOrReordered() throws IOException {
        List<byte[]> frames = frames();
        for (List<Integer> order : List.of(
                List.of(0, 2, 1, 3), List.of(0, 1, 2), List.of(0, 1, 3), List.of(0, 1, 1, 3), List.of(0, 1, 2, 3, 3))) {
            forge(order.stream().map(frames::get).toList());
            assertThrows(IOException.class, () -> read(key), order.toString());
        }
        forge(frames);
        assertEquals(2, read(key).size());
    }

    @Test
    void noFrameCanBeAltered() throws IOException {
        List<byte[]> frames = frames();
        for (byte[] frame : frames) {
            frame[4] ^= 1;
            forge(frames);
            assertThrows(IOException.class, () -> read(key));
            frame[4] ^= 1;
        }
    }

    @Test
    void anUnencryptedFileCannotTakeItsPlace() throws IOException {
        Files.delete(file);
        try (BackupWriter writer = BackupWriter.create(
                directory, BackupHeader.newBuilder().setGroup(GROUP).build())) {
            writer.finish();
        }
        assertTrue(assertThrows(IOException.class, () -> read(key)).toString().contains("not encrypted"));
    }
}
