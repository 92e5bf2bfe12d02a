package io.dbfs.raft.backup;

import io.dbfs.common.security.RecoveryKey;
import io.dbfs.common.security.SecretBox;
import io.dbfs.proto.BackupEncryption;
import io.dbfs.proto.BackupHeader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** Opens the frames of a backup. */
@FunctionalInterface
public interface BackupKey {
    /** The purpose for which the key of the frames is sealed with the recovery key. */
    String PURPOSE = "backup key";

    /** Reads only backups that are not encrypted. */
    BackupKey NONE = (file, header) -> {
        if (header.hasEncryption()) {
            throw new IOException(file + ": encrypted for the recovery key "
                    + RecoveryKey.fingerprint(header.getEncryption().getRecoveryKey())
                    + "; give that key with --recovery-key-file");
        }
        return Optional.empty();
    };

    /** Returns the key of a file's frames; empty if they are not encrypted. */
    Optional<SecretBox> open(Path file, BackupHeader header) throws IOException;

    /** Reads only backups that are encrypted for this key, so that a file cannot be replaced by an unencrypted one. */
    static BackupKey of(RecoveryKey key) {
        return (file, header) -> {
            if (!header.hasEncryption()) {
                throw new IOException(file
                        + ": not encrypted; if the backup was created without encryption, omit --recovery-key-file");
            }
            BackupEncryption encryption = header.getEncryption();
            if (!encryption.getRecoveryKey().equals(key.publicKey())) {
                throw new IOException(file + ": encrypted for the recovery key "
                        + RecoveryKey.fingerprint(encryption.getRecoveryKey()) + ", but the given key is "
                        + RecoveryKey.fingerprint(key.publicKey()));
            }
            return Optional.of(new SecretBox(
                    key.open(encryption.getSealedKey(), PURPOSE).orElseThrow(() -> BackupFile.damaged(file, 0))));
        };
    }
}
