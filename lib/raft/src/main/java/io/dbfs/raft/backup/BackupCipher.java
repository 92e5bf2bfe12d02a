package io.dbfs.raft.backup;

import com.google.protobuf.ByteString;
import io.dbfs.common.security.SecretBox;
import io.dbfs.proto.BackupHeader;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * Encrypts the frames after the header of one file. The nonce is the position of the file's group in the backup and the number of the
 * frame, and the header is associated data, so frames cannot be altered, reordered or moved to another file. The trailer marks the end.
 */
final class BackupCipher {
    private final SecretBox box;
    private final ByteString header;
    private final int file;
    private long frames;

    BackupCipher(SecretBox box, BackupHeader header) {
        this.box = box;
        this.header = header.toByteString();
        this.file = header.getGroupsList().indexOf(header.getGroup());
    }

    byte[] encryptNext(byte[] frame) {
        return box.encrypt(nextNonce(), frame, header);
    }

    /** Returns the next frame; empty if it is not authentic. */
    Optional<byte[]> decryptNext(byte[] frame) {
        return box.decrypt(nextNonce(), frame, header);
    }

    private byte[] nextNonce() {
        return ByteBuffer.allocate(SecretBox.NONCE_BYTES)
                .putInt(file)
                .putLong(frames++)
                .array();
    }
}
