package io.dbfs.client.contents;

import io.dbfs.client.inflight.ThreadOperation;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** Waits for a read into a buffer. */
final class Fetch {
    private Fetch() {}

    /**
     * Returns when the data has arrived. There is no timeout here, because the transport may write to the buffer until the future
     * completes. It guarantees to complete it in bounded time.
     */
    static void await(CompletableFuture<Void> fetch) {
        await(fetch, fetch);
    }

    /** Waits for all reads to finish, even if some fail. */
    static void awaitAll(List<CompletableFuture<Void>> fetches) {
        await(CompletableFuture.allOf(fetches.toArray(CompletableFuture[]::new)), new Unfinished(fetches));
    }

    /** Describes the first read that is still in progress. */
    private record Unfinished(List<CompletableFuture<Void>> fetches) {
        @Override
        public String toString() {
            return fetches.stream()
                    .filter(fetch -> !fetch.isDone())
                    .findFirst()
                    .map(CompletableFuture::toString)
                    .orElse("");
        }
    }

    private static void await(CompletableFuture<Void> fetch, Object nodes) {
        ThreadOperation operation = ThreadOperation.current();
        operation.waitFor(nodes, null);
        try {
            fetch.join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof FsException failure) {
                throw failure;
            }
            throw new FsException(Errno.EIO, "read of a chunk failed: " + e.getCause(), e);
        } finally {
            operation.proceed();
        }
    }
}
