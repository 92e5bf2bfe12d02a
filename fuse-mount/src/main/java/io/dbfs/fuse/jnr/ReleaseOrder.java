package io.dbfs.fuse.jnr;

import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import jnr.ffi.Pointer;

/**
 * Keeps the removal of a name from overtaking the release of a file. The kernel does not wait for a release in
 * {@code close}, and libfuse renames a file that it believes to be open instead of removing it. Thread-safe.
 */
final class ReleaseOrder {
    /** The offset of {@code fuse_in_header.opcode}, and some of its values. */
    private static final int OPCODE_OFFSET = 4;

    private static final int FUSE_UNLINK = 10;
    private static final int FUSE_RMDIR = 11;
    private static final int FUSE_RENAME = 12;
    private static final int FUSE_RELEASE = 18;

    /** A release can wait for an unavailable cluster, which must not block the names of other files for long. */
    private static final long WAIT_SECONDS_MAX = 2;

    private final Queue<CompletableFuture<Boolean>> releases = new ConcurrentLinkedQueue<>();

    /** Returns the task that processes a request. Must be called in the order in which the requests were received. */
    Runnable admit(Pointer request, Runnable process) {
        return switch (request.getInt(OPCODE_OFFSET)) {
            case FUSE_RELEASE -> release(process);
            case FUSE_UNLINK, FUSE_RMDIR, FUSE_RENAME -> afterReleases(process);
            default -> process;
        };
    }

    private Runnable release(Runnable process) {
        CompletableFuture<Boolean> done = new CompletableFuture<>();
        releases.add(done);
        return () -> {
            try {
                process.run();
            } finally {
                done.complete(true);
                releases.removeIf(CompletableFuture::isDone);
            }
        };
    }

    private Runnable afterReleases(Runnable process) {
        List<CompletableFuture<Boolean>> earlier = releases.stream()
                .map(release -> release.completeOnTimeout(false, WAIT_SECONDS_MAX, TimeUnit.SECONDS))
                .toList();
        return () -> {
            earlier.forEach(CompletableFuture::join);
            process.run();
        };
    }
}
