package io.dbfs.raft.backup;

import com.google.protobuf.InvalidProtocolBufferException;
import io.dbfs.proto.BackupFrame;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * The format of a backup's files: eight bytes that name it and its version, then frames. A frame is its length and CRC-32C, four bytes
 * each, and a {@link BackupFrame}. In version 2, all frames after the header are encrypted ({@link BackupCipher}).
 */
final class BackupFile {
    static final String SUFFIX = ".backup";

    private static final byte VERSION = 1;
    private static final byte ENCRYPTED_VERSION = 2;
    private static final byte[] MAGIC = "DBFSBAK".getBytes(StandardCharsets.US_ASCII);
    /** A frame of records exceeds 1 MiB by less than one record, which has to fit into a message. */
    private static final int FRAME_BYTES_MAX = 16 << 20;

    private static final int PREFIX_BYTES = 2 * Integer.BYTES;

    private BackupFile() {}

    static void writeBeginning(FileChannel out, boolean encrypted) throws IOException {
        write(
                out,
                ByteBuffer.allocate(MAGIC.length + 1)
                        .put(MAGIC)
                        .put(encrypted ? ENCRYPTED_VERSION : VERSION)
                        .flip());
    }

    static void write(FileChannel out, BackupFrame frame, Optional<BackupCipher> cipher) throws IOException {
        byte[] bytes = cipher.isPresent() ? cipher.get().encryptNext(frame.toByteArray()) : frame.toByteArray();
        write(
                out,
                ByteBuffer.allocate(PREFIX_BYTES)
                        .putInt(bytes.length)
                        .putInt(checksum(bytes))
                        .flip());
        write(out, ByteBuffer.wrap(bytes));
    }

    /**
     * Returns whether the file is encrypted.
     *
     * @throws IOException if this is no backup, or one of a newer version
     */
    static boolean readBeginning(FileChannel in, Path path) throws IOException {
        ByteBuffer beginning = read(in, MAGIC.length + 1, path);
        if (!beginning.slice(0, MAGIC.length).equals(ByteBuffer.wrap(MAGIC))) {
            throw new IOException(path + ": not a backup file");
        }
        byte version = beginning.get(MAGIC.length);
        if (version != VERSION && version != ENCRYPTED_VERSION) {
            throw new IOException(path + ": format " + version + " (expected: at most " + ENCRYPTED_VERSION
                    + "; a newer release of dbfs wrote it)");
        }
        return version == ENCRYPTED_VERSION;
    }

    /** @throws IOException if the next frame is damaged or missing */
    static BackupFrame read(FileChannel in, Path path, Optional<BackupCipher> cipher) throws IOException {
        long position = in.position();
        ByteBuffer prefix = read(in, PREFIX_BYTES, path);
        int length = prefix.getInt();
        if (length < 0 || length > FRAME_BYTES_MAX) {
            throw damaged(path, position);
        }
        byte[] bytes = read(in, length, path).array();
        if (checksum(bytes) != prefix.getInt()) {
            throw damaged(path, position);
        }
        try {
            return BackupFrame.parseFrom(
                    cipher.isPresent()
                            ? cipher.get().decryptNext(bytes).orElseThrow(() -> damaged(path, position))
                            : bytes);
        } catch (InvalidProtocolBufferException e) {
            throw damaged(path, position);
        }
    }

    static IOException damaged(Path path, long position) {
        return new IOException(path + ": damaged at byte " + position + "; use another backup");
    }

    private static int checksum(byte[] bytes) {
        CRC32C checksum = new CRC32C();
        checksum.update(bytes);
        return (int) checksum.getValue();
    }

    private static void write(FileChannel out, ByteBuffer bytes) throws IOException {
        while (bytes.hasRemaining()) {
            out.write(bytes);
        }
    }

    private static ByteBuffer read(FileChannel in, int length, Path path) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(length);
        while (bytes.hasRemaining()) {
            if (in.read(bytes) < 0) {
                throw new EOFException(path + ": truncated at byte " + in.position() + "; use another backup");
            }
        }
        return bytes.flip();
    }
}
