package io.dbfs.server.encryption;

import com.google.protobuf.ByteString;
import io.dbfs.common.DataDirectoryException;
import io.dbfs.common.DurableFiles;
import io.dbfs.common.SharedDirectory;
import io.dbfs.common.security.RecoveryKey;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HexFormat;

/**
 * The file beside a server's certificate that says that its system is encrypted, so that a new data directory never receives plaintext.
 * It contains the public half of the recovery key.
 *
 * @param directory that of the certificate
 */
public record EncryptionMark(Path directory) {
    private Path file() {
        return directory.resolve("recovery.pub");
    }

    /** Returns the public key, or no bytes if the system is not known to be encrypted. */
    public ByteString read() throws IOException {
        try {
            ByteString key = ByteString.copyFrom(
                    HexFormat.of().parseHex(Files.readString(file()).strip()));
            if (RecoveryKey.isPublicKey(key)) {
                return key;
            }
        } catch (NoSuchFileException plain) {
            return ByteString.EMPTY;
        } catch (AccessDeniedException e) {
            String cause = SharedDirectory.describeClosedParent(directory).orElseThrow(() -> e);
            throw new DataDirectoryException(file() + " cannot be read: " + cause);
        } catch (IllegalArgumentException e) {
            throw damaged();
        }
        throw damaged();
    }

    private IOException damaged() {
        return new DataDirectoryException(file() + " is damaged; copy it from another server of the system");
    }

    /** Stores a public key. It does nothing without one, so the mark is never removed. */
    public void write(ByteString recoveryKey) throws IOException {
        if (!recoveryKey.isEmpty() && !recoveryKey.equals(read())) {
            DurableFiles.replaceForOwner(
                    file(), HexFormat.of().formatHex(recoveryKey.toByteArray()) + "\n", "rw-r--r--");
        }
    }

    /** Refuses a new data directory that cannot be encrypted, if the system is encrypted. */
    public void requireSuitable(Path data) throws IOException {
        if (!read().isEmpty()) {
            ServerStorage.requireSuitable(data);
        }
    }
}
