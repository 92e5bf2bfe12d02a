package io.dbfs.bench;

import io.dbfs.common.FileTrees;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayDeque;
import java.util.Deque;

/** Owns the directories and systems of a run, and removes them in reverse order, even if the run is interrupted. */
final class Workspace implements Closeable {
    private final Path data;
    private final Deque<Closeable> owned = new ArrayDeque<>();

    Workspace(Path data) {
        this.data = data;
        Runtime.getRuntime().addShutdownHook(new Thread(this::clear, "bench-cleanup"));
    }

    Path newDirectory() throws IOException {
        return newDirectoryIn(data);
    }

    Path newDirectoryIn(Path parent) throws IOException {
        Path directory = Files.createTempDirectory(parent.toRealPath(), "dbfs-bench-");
        Closeable removal = () -> FileTrees.delete(directory);
        own(removal);
        // PostgreSQL runs as another user.
        return Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx--x--x"));
    }

    synchronized <T extends Closeable> T own(T resource) {
        owned.push(resource);
        return resource;
    }

    synchronized void clear() {
        while (!owned.isEmpty()) {
            try {
                owned.pop().close();
            } catch (IOException | RuntimeException | AssertionError e) {
                System.err.println("bench: cleanup failed: " + e + "; remove " + data + "/dbfs-bench-* manually");
            }
        }
    }

    @Override
    public void close() {
        clear();
    }
}
