package io.dbfs.cluster.leader;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.dbfs.cluster.contents.state.ContentsView;
import io.dbfs.cluster.member.ContentsGroup;
import io.dbfs.machine.NotLeaderException;
import io.dbfs.proto.ClusterDuty;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;

/**
 * Holds back the acknowledgement of changes until the mirror has copied them, while the cluster's duty says so. Thread-safe; no method
 * blocks.
 */
final class CopiedChanges {
    private static final long LATE_NANOS = Duration.ofSeconds(5).toNanos();
    private static final long UNKNOWN = -1;

    private final ContentsGroup group;
    private final LongSupplier nanoClock;

    /** Waiting replies by the log index that the mirror has to reach. */
    @GuardedBy("this")
    private final TreeMap<Long, Waiting> waiting = new TreeMap<>();

    /** All changes up to this log index are copied. */
    @GuardedBy("this")
    private long copiedTo = UNKNOWN;

    private record Waiting(CompletableFuture<Void> copied, long sinceNanos) {}

    CopiedChanges(ContentsGroup group, LongSupplier nanoClock) {
        this.group = group;
        this.nanoClock = nanoClock;
    }

    /** Completes when every change that was committed before this call is copied, or need not be. */
    CompletableFuture<Void> await() {
        if (!isAwaited()) {
            return CompletableFuture.completedFuture(null);
        }
        long known = copiedTo();
        if (known == UNKNOWN) {
            return reach(0).thenCompose(confirmed -> await());
        }
        return reach(group.readNow((ContentsView view) -> view.lastChange(known)));
    }

    boolean isAwaited() {
        ClusterDuty duty = group.serving().duty();
        return duty.getServes() && duty.getAwaitsCopies();
    }

    private synchronized long copiedTo() {
        return copiedTo;
    }

    private synchronized CompletableFuture<Void> reach(long index) {
        return index <= copiedTo
                ? CompletableFuture.completedFuture(null)
                : waiting.computeIfAbsent(
                                index, ignored -> new Waiting(new CompletableFuture<>(), nanoClock.getAsLong()))
                        .copied();
    }

    /** The mirror has copied all changes up to this log index. */
    void copied(long index) {
        List<Waiting> reached;
        synchronized (this) {
            copiedTo = Math.max(copiedTo, index);
            reached = new ArrayList<>(waiting.headMap(copiedTo, true).values());
            waiting.headMap(copiedTo, true).clear();
        }
        reached.forEach(reply -> reply.copied().complete(null));
    }

    /** Whether a reply has waited for so long that it should be given without a copy. */
    synchronized boolean areLate() {
        long now = nanoClock.getAsLong();
        return waiting.values().stream().anyMatch(reply -> now - reply.sinceNanos() >= LATE_NANOS);
    }

    /**
     * Forgets the copy position after a change of duty or leadership, and releases replies that no longer need a copy.
     */
    void reset() {
        ClusterDuty duty = group.serving().duty();
        boolean serves = duty.getEpoch() == 0 || duty.getServes();
        List<Waiting> ended;
        synchronized (this) {
            copiedTo = UNKNOWN;
            ended = group.leads() && serves && duty.getAwaitsCopies() ? List.of() : takeAll();
        }
        boolean acknowledges = group.leads() && serves;
        for (Waiting reply : ended) {
            if (acknowledges) {
                reply.copied().complete(null);
            } else {
                // The client retries at the next leader, which has the outcome, or at the other cluster, which may lack
                // the change.
                reply.copied().completeExceptionally(new NotLeaderException(""));
            }
        }
    }

    @GuardedBy("this")
    private List<Waiting> takeAll() {
        List<Waiting> all = new ArrayList<>(waiting.values());
        waiting.clear();
        return all;
    }
}
