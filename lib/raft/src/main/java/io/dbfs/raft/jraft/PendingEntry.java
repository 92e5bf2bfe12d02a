package io.dbfs.raft.jraft;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.error.RaftError;
import io.dbfs.machine.UnknownOutcomeException;
import io.dbfs.machine.runtime.Applier;
import io.dbfs.machine.runtime.LogEntry;
import io.dbfs.rpc.request.ServedRequest;
import io.dbfs.rpc.request.ServedRequest.RequestWait;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A log entry that the leader is replicating. The leader applies this object, so that it parses neither the command nor the
 * outcome.
 */
final class PendingEntry<R> implements Closure, RequestWait {
    private final CompletableFuture<R> future = new CompletableFuture<>();
    private final LogEntry<R> entry;
    private final LeadershipPublisher leadership;
    private final RequestWait quorum;
    private final Runnable ended;
    private final @Nullable ServedRequest request = ServedRequest.current();

    /** @param ended called once, before the future completes */
    PendingEntry(LogEntry<R> entry, LeadershipPublisher leadership, RequestWait quorum, Runnable ended) {
        this.entry = entry;
        this.leadership = leadership;
        this.quorum = quorum;
        this.ended = ended;
    }

    CompletableFuture<R> future() {
        return future;
    }

    /** Applies the entry, which is in the log of a majority at this index, and completes the future. */
    void apply(Applier applier, long index) {
        R result = applier.apply(index, entry);
        ended.run();
        // The rest of the request's work, which may wait for something else.
        ServedRequest.run(request, () -> future.complete(result));
    }

    @Override
    public String describe() {
        return future.isDone() ? "" : quorum.describe();
    }

    /** Called by JRaft if the entry will not be applied. */
    @Override
    public void run(Status status) {
        if (future.isDone()) {
            // Already completed; the replica halts because of a later entry.
            return;
        }
        ended.run();
        // EBUSY means that the entry was not logged; after any other failure it may have been.
        if (status.getRaftError() == RaftError.EBUSY) {
            future.completeExceptionally(leadership.refusal());
        } else {
            future.completeExceptionally(new UnknownOutcomeException(status.getErrorMsg()));
        }
    }
}
