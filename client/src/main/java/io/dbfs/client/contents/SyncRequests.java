package io.dbfs.client.contents;

import io.dbfs.client.chunk.ChunkTransport;
import io.dbfs.client.inflight.ThreadOperation;
import io.dbfs.client.model.ChunkPlacement;
import io.dbfs.client.model.ChunkReplica;
import io.dbfs.common.ChunkId;
import io.dbfs.common.FsException;
import io.dbfs.common.NodeId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks nodes to make chunks durable, and counts their confirmations. Requests are split into small groups, so that a slow node
 * can be distinguished from one that does not reply. Late confirmations count as well. Thread-safe.
 */
final class SyncRequests {
    private static final Logger LOG = LoggerFactory.getLogger(SyncRequests.class);
    /** Chunks per request: about what a slow disk writes within a second. */
    private static final int GROUP_MAX = 16;

    private final ChunkTransport transport;
    private final LongSupplier nanoTime;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition progress = lock.newCondition();
    private final SyncedCopies copies = new SyncedCopies();
    private final Map<NodeId, NodeQueue> queues = new HashMap<>();
    private long replies;
    private long confirmations;

    /** Requests to one node, sent group by group. */
    private static final class NodeQueue {
        private final ChunkReplica replica;
        private final Deque<List<ChunkPlacement>> groups = new ArrayDeque<>();
        private final Set<ChunkId> asked = new HashSet<>();
        private final Set<ChunkId> refused = new HashSet<>();
        private boolean busy;
        private boolean unreachable;
        private long sinceNanos;

        NodeQueue(ChunkReplica replica) {
            this.replica = replica;
        }
    }

    SyncRequests(ChunkTransport transport, LongSupplier nanoTime) {
        this.transport = transport;
        this.nanoTime = nanoTime;
    }

    /** Sets the number of replicas that make a chunk durable. */
    void require(int required) {
        lock.lock();
        try {
            copies.require(required);
        } finally {
            lock.unlock();
        }
    }

    /** Sends requests to the replicas of these chunks, except those that have confirmed or were asked already. */
    void ask(Collection<ChunkPlacement> chunks) {
        List<NodeQueue> idle = new ArrayList<>();
        lock.lock();
        try {
            Map<ChunkReplica, List<ChunkPlacement>> wanted = new LinkedHashMap<>();
            for (ChunkPlacement chunk : chunks) {
                copies.expect(chunk.chunk());
                Set<NodeId> confirmed = copies.nodesOf(chunk.chunk());
                for (ChunkReplica replica : chunk.replicas()) {
                    NodeQueue queue = queues.get(replica.node());
                    boolean asked = queue != null && queue.asked.contains(chunk.chunk());
                    if (!asked && !confirmed.contains(replica.node())) {
                        wanted.computeIfAbsent(replica, key -> new ArrayList<>())
                                .add(chunk);
                    }
                }
            }
            wanted.forEach((replica, missing) -> {
                NodeQueue queue = queues.computeIfAbsent(replica.node(), node -> new NodeQueue(replica));
                missing.forEach(chunk -> queue.asked.add(chunk.chunk()));
                for (int from = 0; from < missing.size(); from += GROUP_MAX) {
                    queue.groups.addLast(
                            List.copyOf(missing.subList(from, Math.min(missing.size(), from + GROUP_MAX))));
                }
                if (!queue.busy) {
                    queue.busy = true;
                    queue.sinceNanos = nanoTime.getAsLong();
                    idle.add(queue);
                }
            });
        } finally {
            lock.unlock();
        }
        idle.forEach(this::next);
    }

    private void next(NodeQueue queue) {
        List<ChunkPlacement> group;
        lock.lock();
        try {
            group = queue.groups.pollFirst();
            queue.busy = group != null;
            queue.sinceNanos = nanoTime.getAsLong();
            replies++;
            progress.signalAll();
        } finally {
            lock.unlock();
        }
        if (group != null) {
            CompletableFuture<Void> _ = transport.sync(queue.replica, group).whenComplete((done, failure) -> {
                replied(queue, group, failure);
                next(queue);
            });
        }
    }

    private void replied(NodeQueue queue, List<ChunkPlacement> group, @Nullable Throwable failure) {
        lock.lock();
        try {
            queue.unreachable = failure != null && !affectsOneChunk(failure);
            if (failure == null) {
                confirmations++;
                group.forEach(chunk -> copies.confirmed(chunk.chunk(), queue.replica.node()));
                return;
            }
            LOG.info("sync of {} chunks on {}: {}", group.size(), queue.replica.node(), failure.getMessage());
            if (queue.unreachable) {
                queue.groups.addFirst(group);
                queue.groups.forEach(waiting -> waiting.forEach(chunk -> queue.asked.remove(chunk.chunk())));
                queue.groups.clear();
            } else if (group.size() > 1) {
                int half = group.size() / 2;
                queue.groups.addFirst(group.subList(half, group.size()));
                queue.groups.addFirst(group.subList(0, half));
            } else {
                queue.refused.add(group.get(0).chunk());
            }
        } finally {
            lock.unlock();
        }
    }

    /** Whether the error concerns a single chunk, so that the node may confirm the others. */
    private static boolean affectsOneChunk(Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        return cause instanceof FsException refusal && !ChunkTransport.isUnreachable(refusal);
    }

    /** Waits until all nodes have replied, or the others made no progress for this long. */
    void await(long stallNanos) throws InterruptedException {
        ThreadOperation operation = ThreadOperation.current();
        operation.waitFor(this, null);
        lock.lockInterruptibly();
        try {
            while (true) {
                long now = nanoTime.getAsLong();
                long left = 0;
                for (NodeQueue queue : queues.values()) {
                    if (queue.busy) {
                        left = Math.max(left, stallNanos - (now - queue.sinceNanos));
                    }
                }
                if (left <= 0) {
                    return;
                }
                var _ = progress.awaitNanos(left);
            }
        } finally {
            lock.unlock();
            operation.proceed();
        }
    }

    /** The nodes that have not replied. */
    @Override
    public String toString() {
        lock.lock();
        try {
            return queues.values().stream()
                    .filter(queue -> queue.busy)
                    .map(queue -> "node " + queue.replica.address())
                    .collect(Collectors.joining(", "));
        } finally {
            lock.unlock();
        }
    }

    /** Waits for any reply, for this long at most. */
    void awaitReply(long nanos) throws InterruptedException {
        lock.lockInterruptibly();
        try {
            long seen = replies;
            long left = nanos;
            while (left > 0 && seen == replies) {
                left = progress.awaitNanos(left);
            }
        } finally {
            lock.unlock();
        }
    }

    /** Stops tracking a chunk that was deleted or made durable otherwise. */
    void remove(ChunkId chunk) {
        lock.lock();
        try {
            copies.remove(chunk);
        } finally {
            lock.unlock();
        }
    }

    /** Returns the number of requests that have succeeded. */
    long confirmations() {
        lock.lock();
        try {
            return confirmations;
        } finally {
            lock.unlock();
        }
    }

    /** Whether any node has confirmed the chunk. */
    boolean isOnADisk(ChunkId chunk) {
        return !confirmedBy(chunk).isEmpty();
    }

    /** Returns the nodes that have confirmed the chunk. */
    Set<NodeId> confirmedBy(ChunkId chunk) {
        lock.lock();
        try {
            return copies.nodesOf(chunk);
        } finally {
            lock.unlock();
        }
    }

    /** Returns the chunk's nodes that have not refused to sync it. */
    List<ChunkReplica> possibleHolders(ChunkPlacement chunk) {
        lock.lock();
        try {
            return chunk.replicas().stream()
                    .filter(replica -> {
                        NodeQueue queue = queues.get(replica.node());
                        return queue == null || !queue.refused.contains(chunk.chunk());
                    })
                    .toList();
        } finally {
            lock.unlock();
        }
    }

    /** Chunks with too few confirmations. */
    Set<ChunkId> lacking() {
        lock.lock();
        try {
            return copies.lacking();
        } finally {
            lock.unlock();
        }
    }

    /** Nodes that did not reply for this long, or are unreachable. */
    Set<NodeId> unresponsiveFor(long nanos) {
        lock.lock();
        try {
            long now = nanoTime.getAsLong();
            Set<NodeId> unresponsive = new HashSet<>();
            queues.forEach((node, queue) -> {
                if (queue.unreachable || (queue.busy && now - queue.sinceNanos >= nanos)) {
                    unresponsive.add(node);
                }
            });
            return unresponsive;
        } finally {
            lock.unlock();
        }
    }

    /** Whether a confirmation is still pending from a node that is not in {@code stopped}. */
    boolean isAwaited(ChunkPlacement chunk, Set<NodeId> stopped) {
        lock.lock();
        try {
            return chunk.replicas().stream().map(ChunkReplica::node).anyMatch(node -> {
                NodeQueue queue = queues.get(node);
                return queue != null
                        && queue.busy
                        && queue.asked.contains(chunk.chunk())
                        && !copies.nodesOf(chunk.chunk()).contains(node)
                        && !stopped.contains(node);
            });
        } finally {
            lock.unlock();
        }
    }
}
