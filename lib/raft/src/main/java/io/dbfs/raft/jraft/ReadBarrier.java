package io.dbfs.raft.jraft;

import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.closure.ReadIndexClosure;
import com.alipay.sofa.jraft.option.ReadOnlyOption;
import io.dbfs.common.SuspendDetector;
import io.dbfs.common.TimeSource;
import io.dbfs.machine.ReplicatedGroup.Leadership;
import io.dbfs.rpc.request.ServedRequest;
import io.dbfs.rpc.request.ServedRequest.RequestWait;
import java.time.InstantSource;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Confirms that this replica is still the leader before it reads its own state.
 *
 * <p>With leases, JRaft's answer is cached briefly, which saves a switch to its thread. JRaft's lease expires 10 % of
 * the election timeout before another replica can be elected, and the cache uses 20 % of this margin. This also holds
 * for the early election of a leadership transfer, because JRaft steps down before it requests one.
 *
 * <p>The lease is measured with the monotonic clock. After the host was suspended, a quorum is asked until the lease
 * has expired.
 */
final class ReadBarrier {
    private static final int PROOF_LIFETIME_DIVISOR = 50;
    private static final byte[] NO_CONTEXT = {};
    /** JRaft's timer for this, once used, wakes a thread every millisecond until the process ends. */
    private static final long NO_TIMEOUT = -1;

    private static final long ANSWER_TIMEOUT_MILLIS = 2000;

    private final Node node;
    private final LeadershipPublisher leadership;
    private final RequestWait quorum;
    private final LongSupplier nanoTime;
    private final long proofLifetimeNanos;
    private final long leaseNanos;
    private final SuspendDetector suspends;

    /** When, by {@link #nanoTime}, leadership was last confirmed, and its term. */
    private volatile Proof proof = new Proof(0, -1);

    ReadBarrier(
            Node node,
            GroupConfig config,
            LeadershipPublisher leadership,
            RequestWait quorum,
            LongSupplier nanoTime,
            InstantSource clock) {
        this.suspends = new SuspendDetector(nanoTime, () -> TimeSource.epochNanos(clock));
        this.leaseNanos = config.electionTimeout().toNanos();
        this.node = node;
        this.leadership = leadership;
        this.quorum = quorum;
        this.nanoTime = nanoTime;
        this.proofLifetimeNanos =
                config.reads() == ReadMode.LEASE ? config.electionTimeout().toNanos() / PROOF_LIFETIME_DIVISOR : 0;
    }

    CompletableFuture<Void> await() {
        Leadership current = leadership.now();
        if (!current.leads()) {
            return CompletableFuture.failedFuture(leadership.refusal());
        }
        long term = current.term();
        long now = nanoTime.getAsLong();
        if (suspends.wasSuspendedSince(now - leaseNanos)) {
            return prove(now, term, ReadOnlyOption.ReadOnlySafe);
        }
        Proof last = proof;
        if (last.term == term && now - last.timeNanos < proofLifetimeNanos && node.isLeader(false)) {
            return CompletableFuture.completedFuture(null);
        }
        return prove(now, term, node.getRaftOptions().getReadOnlyOptions());
    }

    private CompletableFuture<Void> prove(long now, long term, ReadOnlyOption method) {
        CompletableFuture<Boolean> proven = new CompletableFuture<>();
        ReadIndexClosure answer = new ReadIndexClosure(NO_TIMEOUT) {
            @Override
            public void run(Status status, long index, byte[] context) {
                if (status.isOk()) {
                    proof = new Proof(now, term);
                }
                proven.complete(status.isOk());
            }
        };
        ServedRequest.waitFor(RequestWait.until(proven, quorum));
        try {
            node.readIndex(method, NO_CONTEXT, answer);
        } catch (IllegalStateException e) {
            // The node is shutting down.
            proven.complete(false);
        }
        return proven.completeOnTimeout(false, ANSWER_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
                .thenCompose(leads -> leads
                        ? CompletableFuture.completedFuture(null)
                        : CompletableFuture.failedFuture(leadership.refusal()));
    }

    private record Proof(long timeNanos, long term) {}
}
