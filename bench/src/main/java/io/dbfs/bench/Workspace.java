package io.dbfs.bench;

import io.dbfs.common.FileTrees;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayDeque;
import java.util.Deque;

/** Owns the directories and systems of a run, and removes them in reverse order. */
final class Workspace implements Closeable {
    private final Path data;
    private final Deque<Closeable> owned = new ArrayDeque<>();
    private boolean frozen;
    private boolean cleanupFailed;

    Workspace(Path data) {
        this.data = data;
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

    synchronized <T extends Closeable> T own(T resource) throws IOException {
        if (frozen) {
            resource.close();
            throw new IOException("the run has stopped");
        }
        owned.push(resource);
        return resource;
    }

    /** Refuses new resources and leaves all further cleanup to {@link #close}, so that no interrupt can abort it. */
    synchronized void freeze() {
        frozen = true;
    }

    synchronized void clear() {
        if (!frozen) {
            removeAll();
        }
    }

    private void removeAll() {
        while (!owned.isEmpty()) {
            try {
                owned.pop().close();
            } catch (IOException | RuntimeException | AssertionError e) {
                System.err.println("bench: cleanup failed: " + e + "; remove " + data + "/dbfs-bench-* manually");
                cleanupFailed = true;
            }
        }
    }

    @Override
    public synchronized void close() throws IOException {
        removeAll();
        if (cleanupFailed) {
            throw new IOException("the cleanup is incomplete; see the errors above");
        }
    }
}
