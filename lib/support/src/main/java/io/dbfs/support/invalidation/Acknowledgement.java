package io.dbfs.support.invalidation;

import io.dbfs.rpc.request.RequestWait;
import io.dbfs.rpc.request.ServedRequest;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * The answer of a mount that may have something in its cache that has changed.
 *
 * @param session {@link #OF_ANY}: the leases of all mounts that an earlier leader knew
 */
record Acknowledgement(long session, CompletableFuture<Void> done) {
    static final long OF_ANY = 0;

    /** Completes with the last one. The current request waits for them. */
    static CompletableFuture<Void> all(List<Acknowledgement> awaited) {
        if (awaited.isEmpty()) {
            return CompletableFuture.completedFuture(null);
        }
        ServedRequest.waitFor(new Answers(awaited));
        return CompletableFuture.allOf(
                awaited.stream().map(Acknowledgement::done).toArray(CompletableFuture[]::new));
    }

    private record Answers(List<Acknowledgement> awaited) implements RequestWait {
        @Override
        public String describe() {
            return awaited.stream().allMatch(one -> one.done().isDone())
                    ? ""
                    : "mounts that may have it in their caches";
        }

        @Override
        public Collection<Long> sessions() {
            return awaited.stream()
                    .filter(one -> !one.done().isDone() && one.session() != OF_ANY)
                    .map(Acknowledgement::session)
                    .toList();
        }
    }
}
