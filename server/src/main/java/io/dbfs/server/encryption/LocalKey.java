package io.dbfs.server.encryption;

import com.google.protobuf.ByteString;
import io.dbfs.common.DataDirectoryException;
import io.dbfs.common.DurableFiles;
import io.dbfs.common.SharedDirectory;
import io.dbfs.common.security.SecretBox;
import io.dbfs.common.security.Sha256;
import io.dbfs.host.UnitUser;
import io.dbfs.proto.DirectoryKeys;
import io.dbfs.proto.RecoveryWrapping;
import io.dbfs.proto.ReportDirectoryReply;
import io.dbfs.proto.ReportDirectoryRequest;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The wrapping key of a supernode process, from a file or from the output of a command. Each line is a key, and the first is the current
 * one. A rotation adds a line, wraps the directory's key again, and then removes the old line.
 *
 * @param source the path of the file, or the command
 */
public record LocalKey(Kind kind, String source) implements KeyCustody {
    private static final int KEY_CHARACTERS_MIN = 32;
    private static final int TEXT_BYTES_MAX = 4096;
    private static final Duration COMMAND_TIMEOUT = Duration.ofMinutes(1);

    /** Only a managed file is ever replaced. */
    public enum Kind {
        MANAGED_FILE,
        FILE,
        COMMAND
    }

    @Override
    public List<byte[]> ensureKeys() throws IOException {
        if (kind != Kind.COMMAND && Files.notExists(Path.of(source))) {
            Path directory = Path.of(source).resolveSibling(".").normalize();
            if (kind == Kind.FILE) {
                SharedDirectory.create(directory);
            } else {
                DurableFiles.createDirectories(directory);
            }
            write(List.of(newLine()));
        }
        return keys();
    }

    @Override
    public List<byte[]> keys() throws IOException {
        for (Path file : files()) {
            // The key must be durable before it wraps anything, also if another process wrote it.
            if (Files.isRegularFile(file) && Files.isWritable(file)) {
                DurableFiles.syncWithAncestors(file);
            }
        }
        return lines().stream().map(LocalKey::key).toList();
    }

    private static String newLine() {
        return HexFormat.of().formatHex(SecretBox.random(SecretBox.KEY_BYTES));
    }

    private static byte[] key(String line) {
        return Sha256.of(line.getBytes(StandardCharsets.ISO_8859_1));
    }

    private void write(List<String> lines) throws IOException {
        DurableFiles.replaceForOwner(Path.of(source), String.join("\n", lines) + "\n", "rw-------");
    }

    private List<String> lines() throws IOException {
        List<String> lines = new String(kind == Kind.COMMAND ? runCommand() : readFile(), StandardCharsets.ISO_8859_1)
                .lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty())
                .toList();
        if (lines.isEmpty()
                || !lines.stream().allMatch(line -> line.length() >= KEY_CHARACTERS_MIN && line.matches("[ -~]+"))) {
            throw new DataDirectoryException(
                    name() + " is not a key (expected: a line of at least " + KEY_CHARACTERS_MIN
                            + " ASCII characters, such as the output of: openssl rand -hex 32); move a damaged file away before you recover");
        }
        return lines;
    }

    private byte[] readFile() throws IOException {
        try (InputStream in = Files.newInputStream(Path.of(source))) {
            return in.readNBytes(TEXT_BYTES_MAX);
        } catch (NoSuchFileException e) {
            throw new DataDirectoryException(name() + " is missing; put it back, or run: dbfs encryption recover");
        } catch (AccessDeniedException e) {
            throw new DataDirectoryException(SharedDirectory.describeClosedParent(Path.of(source))
                    .map(cause -> name() + " cannot be read: " + cause)
                    .orElse(name() + " cannot be read by the user " + System.getProperty("user.name")
                            + "; make that user its owner"));
        }
    }

    private byte[] runCommand() throws IOException {
        Process command = new ProcessBuilder("sh", "-c", source)
                .redirectInput(ProcessBuilder.Redirect.from(new File("/dev/null")))
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try (InputStream output = command.getInputStream()) {
            if (!command.waitFor(COMMAND_TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
                throw new DataDirectoryException(
                        "key_command did not finish within a minute; run it by hand to see what it waits for");
            }
            if (command.exitValue() != 0) {
                throw new DataDirectoryException("key_command failed with exit status " + command.exitValue()
                        + "; correct it, or run: dbfs encryption recover");
            }
            return output.readNBytes(TEXT_BYTES_MAX);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("key_command was interrupted");
        } finally {
            command.destroyForcibly();
        }
    }

    private String name() {
        return kind == Kind.COMMAND ? "the output of key_command" : "the key file " + source;
    }

    @Override
    public String describeWrongKey() {
        return name() + "; put the right key back, or run: dbfs encryption recover";
    }

    @Override
    public void adopt(Vault vault, byte[] wrappingKey, ByteString recoveryKey) throws IOException {
        RecoveryWrapping stored = vault.keys().getRecovery();
        ByteString wanted = stored.getRecoveryKey().isEmpty() ? recoveryKey : stored.getRecoveryKey();
        if (stored.getSealedKey().isEmpty() && !wanted.isEmpty()) {
            vault.store(vault.keys().toBuilder().setRecovery(vault.wrapFor(wanted)));
        }
    }

    /** Returns whether this key is available and opens an encrypted directory. */
    public boolean unlocks(Path data) throws IOException {
        DirectoryKeys stored = Vault.keysOf(data);
        return (kind == Kind.COMMAND || Files.exists(Path.of(source)))
                && Vault.unwrap(stored, keys()).isPresent();
    }

    /** Returns the key file, if there is one. */
    public List<Path> files() {
        return kind == Kind.COMMAND ? List.of() : List.of(Path.of(source));
    }

    /** Lets the systemd units read a key file that root may have created. */
    public void giveToUnit() throws IOException {
        if (kind != Kind.COMMAND) {
            UnitUser.give(Path.of(source));
        }
    }

    /** Returns the key file if it is on a disk of this data directory. */
    public Optional<Path> exposedFile(Path data) throws IOException {
        return kind != Kind.COMMAND && Disks.OF_HOST.exposes(Path.of(source), data)
                ? Optional.of(Path.of(source))
                : Optional.empty();
    }

    @Override
    public void describe(Vault vault, ReportDirectoryRequest.Builder report) throws IOException {
        report.setRecovery(vault.keys().getRecovery());
        report.getDirectoryBuilder()
                .setExternalKey(kind != Kind.MANAGED_FILE)
                .setExposedKeyFile(
                        exposedFile(vault.contents()).map(Path::toString).orElse(""));
    }

    @Override
    public void follow(Vault vault, ReportDirectoryReply reply) throws IOException {
        if (!vault.keys().getRecovery().getRecoveryKey().equals(reply.getRecoveryKey())) {
            vault.store(vault.keys().toBuilder().setRecovery(vault.wrapFor(reply.getRecoveryKey())));
        }
        if (vault.keys().getGeneration() != reply.getGeneration()) {
            // A new directory already has a new key.
            if (vault.keys().getGeneration() != 0) {
                rotate(vault);
            }
            vault.store(vault.keys().toBuilder().setGeneration(reply.getGeneration()));
        }
    }

    private void rotate(Vault vault) throws IOException {
        if (kind != Kind.MANAGED_FILE) {
            vault.wrap(keys().get(0));
            return;
        }
        String next = newLine();
        write(Stream.concat(
                        Stream.of(next),
                        lines().stream()
                                .filter(line -> Vault.unwrap(vault.keys(), List.of(key(line)))
                                        .isPresent()))
                .toList());
        vault.wrap(key(next));
        write(List.of(next));
    }
}
