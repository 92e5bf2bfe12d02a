package io.dbfs.setup.diagnostics;

import io.dbfs.common.CommandFailure;
import io.dbfs.common.FileTrees;
import io.dbfs.daemon.process.Programs;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/** Text files without secrets, in a directory that only this user can read, to be packed into one archive. Not thread-safe. */
public final class Bundle implements AutoCloseable {
    /** Only this many bytes from the end of each file are included. */
    private static final int TAIL_BYTES = 2 << 20;

    private final Path parent;
    private final Path top;

    /** @param name of the only directory in the archive */
    public Bundle(String name) throws IOException {
        parent = Files.createTempDirectory("dbfs-support");
        top = Files.createDirectory(parent.resolve(name));
    }

    /** Adds a file with this text. */
    public void add(String name, String text) throws IOException {
        Path file = top.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, SecretFilter.filter(text));
    }

    /** Adds the end of a text file. An unreadable file is replaced by a note. */
    void addFile(String name, Path source) throws IOException {
        String text;
        try (RandomAccessFile file = new RandomAccessFile(source.toFile(), "r")) {
            long skipped = Math.max(0, file.length() - TAIL_BYTES);
            byte[] bytes = new byte[(int) (file.length() - skipped)];
            file.seek(skipped);
            file.readFully(bytes);
            text = new String(bytes, StandardCharsets.UTF_8);
            if (skipped > 0) {
                // A part of a line could be a part of a secret.
                text = text.substring(text.indexOf('\n') + 1);
            }
        } catch (IOException e) {
            text = "cannot be read: " + e.getMessage() + "\n";
        }
        add(name, text);
    }

    /** Writes the archive, readable by this user alone. */
    public void pack(Path archive) throws IOException {
        Files.createFile(archive, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        Programs.Result result = Programs.run(
                "tar",
                "-czf",
                archive.toString(),
                "-C",
                parent.toString(),
                top.getFileName().toString());
        if (result.exitCode() != 0) {
            Files.delete(archive);
            throw CommandFailure.failed("tar: " + result.firstLine());
        }
    }

    @Override
    public void close() throws IOException {
        FileTrees.delete(parent);
    }
}
