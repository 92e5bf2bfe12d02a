package io.dbfs.server.encryption;

import com.google.protobuf.ByteString;
import com.google.protobuf.TextFormat;
import io.dbfs.common.DataDirectory;
import io.dbfs.common.DataDirectoryException;
import io.dbfs.common.DurableFiles;
import io.dbfs.common.Errno;
import io.dbfs.common.PrivateDirectory;
import io.dbfs.common.security.RecoveryKey;
import io.dbfs.common.security.SecretBox;
import io.dbfs.host.FileUsers;
import io.dbfs.natives.Fscrypt;
import io.dbfs.natives.NativeException;
import io.dbfs.proto.DirectoryKeys;
import io.dbfs.proto.RecoveryWrapping;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An unlocked data directory. The server's files are in the subdirectory {@code encrypted}, whose random key is stored only wrapped, in
 * {@code KEYS}. That file is replaced atomically, so that a crash leaves either the old or the new wrapping. Not thread-safe.
 */
public final class Vault implements Closeable {
    static final String KEYS = "KEYS";
    static final String CONTENTS = "encrypted";

    private static final Logger LOG = LoggerFactory.getLogger(Vault.class);
    private static final String PURPOSE = "directory key";

    private final Path data;
    private final FileChannel lock;
    private final byte[] key;
    private DirectoryKeys keys;

    Vault(Path data, FileChannel lock, byte[] key, DirectoryKeys keys) {
        this.data = data;
        this.lock = lock;
        this.key = key;
        this.keys = keys;
    }

    /** Returns whether a data directory is encrypted, or its conversion has begun. */
    public static boolean isAt(Path data) {
        return Files.exists(data.resolve(KEYS)) || Files.exists(data.resolve(CONTENTS));
    }

    /** Reads the keys of a directory, which are not secret. */
    static DirectoryKeys keysOf(Path data) throws IOException {
        Path file = data.resolve(KEYS);
        try {
            return TextFormat.parse(Files.readString(file, StandardCharsets.ISO_8859_1), DirectoryKeys.class);
        } catch (NoSuchFileException | TextFormat.ParseException e) {
            throw new DataDirectoryException(
                    file + " is " + (e instanceof NoSuchFileException ? "missing" : "damaged")
                            + ", so the data cannot be unlocked; for a node, run dbfs encryption recover, and otherwise move the directory away and replace or restore the server");
        }
    }

    /** Decrypts the key of a directory with any of these wrapping keys. */
    static Optional<byte[]> unwrap(DirectoryKeys keys, List<byte[]> wrappingKeys) {
        return wrappingKeys.stream()
                .flatMap(wrapping -> keys.getWrappingsList().stream()
                        .flatMap(wrapped ->
                                new SecretBox(wrapping).open(wrapped, ByteString.copyFromUtf8(PURPOSE)).stream()))
                .findFirst();
    }

    /** Decrypts the key of a directory with the recovery key. */
    static Optional<byte[]> unwrap(RecoveryWrapping wrapping, RecoveryKey recovery) {
        return recovery.open(wrapping.getSealedKey(), PURPOSE);
    }

    /**
     * Begins to encrypt a directory, which {@link #convert} completes.
     *
     * @param settings further contents of {@code KEYS}
     */
    static Vault create(Path data, byte[] wrappingKey, DirectoryKeys settings) throws IOException {
        Conversion.requirePossible(data);
        PrivateDirectory.prepare(data);
        Vault vault = open(
                data,
                SecretBox.random(Fscrypt.KEY_BYTES),
                settings.toBuilder().setConverting(true).build());
        return vault.orClose(() -> {
            if (isAt(data)) {
                throw new DataDirectoryException("data directory " + data + " was encrypted by another process");
            }
            vault.wrap(wrappingKey);
        });
    }

    /** Unlocks a directory with its key. Empty: the key is that of another directory. */
    static Optional<Vault> unlock(Path data, byte[] key, DirectoryKeys keys) throws IOException {
        Path contents = data.resolve(CONTENTS);
        if (!keys.getConverting() && !Files.isDirectory(contents)) {
            throw new DataDirectoryException(
                    contents + " is missing; put it back, or move " + data + " away to start with an empty directory");
        }
        Vault vault = open(data, key, keys);
        try {
            if (!keys.getConverting()) {
                Fscrypt.setPolicy(contents, vault.keys.getDirectoryId().toByteArray());
            }
            return Optional.of(vault);
        } catch (NativeException e) {
            vault.close();
            if (e.errno() == Errno.EEXIST.code()) {
                return Optional.empty();
            }
            throw e.errno() == Errno.ENOTEMPTY.code()
                    ? new DataDirectoryException(
                            contents
                                    + " is not encrypted; it was probably copied while it was unlocked, so use the original disk")
                    : e;
        }
    }

    private static Vault open(Path data, byte[] key, DirectoryKeys keys) throws IOException {
        FileChannel lock = DataDirectory.lock(data);
        try {
            if (!Fscrypt.isSupported(data)) {
                throw new DataDirectoryException(Conversion.unsupported(data));
            }
            // A killed process may have replaced KEYS without syncing the directory.
            DurableFiles.sync(data);
            return new Vault(
                    data,
                    lock,
                    key,
                    keys.toBuilder()
                            .setDirectoryId(ByteString.copyFrom(Fscrypt.addKey(data, key)))
                            .build());
        } catch (IOException | RuntimeException e) {
            lock.close();
            throw e;
        }
    }

    /** A step that may fail. */
    interface Step {
        void run() throws IOException;
    }

    /** Runs a step, and locks the directory again if it fails. */
    Vault orClose(Step step) throws IOException {
        try {
            step.run();
            return this;
        } catch (IOException | RuntimeException e) {
            close();
            throw e;
        }
    }

    /** Moves all files into the encrypted subdirectory, unless that is complete. An interrupted conversion continues where it was. */
    void convert(BooleanSupplier cancelled) throws IOException {
        if (keys.getConverting()) {
            PrivateDirectory.prepareChild(contents());
            Fscrypt.setPolicy(contents(), keys.getDirectoryId().toByteArray());
            DurableFiles.sync(contents());
            new Conversion(data, cancelled).run();
            store(keys.toBuilder().setConverting(false));
        }
    }

    /** Returns the directory that the server uses. */
    public Path contents() {
        return data.resolve(CONTENTS);
    }

    DirectoryKeys keys() {
        return keys;
    }

    /** Makes this the only key that unlocks the directory. */
    void wrap(byte[] wrappingKey) throws IOException {
        if (keys.getWrappingsCount() != 1 || unwrap(keys, List.of(wrappingKey)).isEmpty()) {
            store(keys.toBuilder().clearWrappings().addWrappings(wrapped(wrappingKey)));
        }
    }

    /** Lets a further key unlock the directory. */
    void addWrapping(byte[] wrappingKey) throws IOException {
        if (unwrap(keys, List.of(wrappingKey)).isEmpty()) {
            store(keys.toBuilder().addWrappings(wrapped(wrappingKey)));
        }
    }

    private ByteString wrapped(byte[] wrappingKey) {
        return new SecretBox(wrappingKey).seal(key, ByteString.copyFromUtf8(PURPOSE));
    }

    /** Returns the directory's key, encrypted for the recovery key. */
    RecoveryWrapping wrapFor(ByteString recoveryKey) {
        return RecoveryWrapping.newBuilder()
                .setDirectoryId(keys.getDirectoryId())
                .setRecoveryKey(recoveryKey)
                .setSealedKey(RecoveryKey.seal(recoveryKey, key, PURPOSE))
                .build();
    }

    /** Replaces {@code KEYS} durably if that changes it. */
    void store(DirectoryKeys.Builder changed) throws IOException {
        DirectoryKeys next = changed.build();
        if (!next.equals(keys)) {
            DataDirectory.requireMounted(data);
            DurableFiles.replaceForOwner(
                    data.resolve(KEYS), TextFormat.printer().printToString(next), "rw-------");
            keys = next;
        }
    }

    /** Removes the key from the kernel, and logs a warning if files remain readable. */
    @Override
    public void close() throws IOException {
        try (lock) {
            Fscrypt.Removal removal =
                    Fscrypt.removeKey(data, keys.getDirectoryId().toByteArray());
            if (removal == Fscrypt.Removal.OTHER_USERS) {
                LOG.warn(
                        "{} remains unlocked, because another user has also added its key to the kernel; to lock it, unmount the disk or reboot",
                        contents());
            } else if (removal == Fscrypt.Removal.FILES_BUSY) {
                String users = FileUsers.describe(Disks.resolved(contents()));
                LOG.warn(
                        "some files in {} remain readable, because they are still open{}; to lock them, close them, then start and stop the server or unmount the disk",
                        contents(),
                        users.isEmpty() ? "" : " in " + users);
            }
        }
    }
}
