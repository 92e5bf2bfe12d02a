package io.dbfs.client.contents;

import io.dbfs.client.connection.ContentsClient;
import io.dbfs.client.inflight.ThreadOperation;
import io.dbfs.client.model.ChunkPlacement;
import io.dbfs.client.model.ChunkReplica;
import io.dbfs.client.model.PlacementOffer;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.NodeId;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A pool of chunk placements in one cluster, fetched in batches so that writes rarely wait for them. Thread-safe. An empty pool
 * is refilled by the caller's thread, which waits for a bounded time while space is being reclaimed.
 */
public final class PlacementPool {
    private static final int BATCH = 16;
    /** Chunk size while the cluster is full and has not sent one: small enough for any cluster that is nearly full. */
    private static final int CHUNK_BYTES_WHEN_FULL = 256 << 10;
    /** How long this mount avoids a node that failed; the cluster has noticed by then. */
    private static final long AVOIDED_NANOS = TimeUnit.SECONDS.toNanos(5);
    /** How long this mount avoids a node that stalled. Longer, because the cluster may not notice a hung disk. */
    private static final long STALLED_NANOS = TimeUnit.SECONDS.toNanos(30);
    /** Delay after a node refused a chunk for lack of space, so that the cluster learns its free space. */
    private static final Duration RETRY_AFTER_REFUSAL = Duration.ofMillis(300);
    /** Delay between requests while deleted files are being released. */
    private static final Duration RETRY_WHILE_RELEASING = Duration.ofMillis(300);
    /** Limit for waiting until space is reclaimed. */
    static final Duration RECLAIM_TIMEOUT = Duration.ofSeconds(10);

    private final ContentsClient cluster;
    private final ReclaimableSpace reclaimable;
    private final Duration timeout;
    private final LongSupplier nanoTime;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition passed = lock.newCondition();
    private final Deque<Offer> offers = new ArrayDeque<>();
    private final Map<NodeId, Long> avoidedUntil = new HashMap<>();
    /** Addresses of nodes seen in placements. */
    private final Map<NodeId, String> addresses = new HashMap<>();

    private boolean refused;
    private boolean allocating;
    private volatile int chunkSizeBytes;
    private volatile int minReplicas;

    /** A placement, the maximum length of its chunk, and its expiry. */
    private record Offer(ChunkPlacement placement, int bytesMax, long validUntilNanos) {}

    PlacementPool(ContentsClient cluster, ReclaimableSpace reclaimable, Duration timeout, LongSupplier nanoTime) {
        this.timeout = timeout;
        this.cluster = cluster;
        this.reclaimable = reclaimable;
        this.nanoTime = nanoTime;
    }

    /** The chunk size that the cluster asks for now, in bytes. The first call sends a request. */
    int chunkSizeBytes() {
        int size = chunkSizeBytes;
        return size > 0 ? size : fetchChunkSize();
    }

    private int fetchChunkSize() {
        lock.lock();
        try {
            awaitAllocation();
            if (chunkSizeBytes == 0) {
                refill(0, Set.of());
            }
            return chunkSizeBytes;
        } catch (FsException e) {
            if (e.errno() != Errno.ENOSPC) {
                throw e;
            }
            // Small writes are sent inline, and there may still be space for them.
            return CHUNK_BYTES_WHEN_FULL;
        } finally {
            lock.unlock();
        }
    }

    /** Takes a placement for a chunk of up to {@code bytes} without the nodes in {@code avoid}; ENOSPC if there is none. */
    public ChunkPlacement take(int bytes, Set<NodeId> avoid) {
        lock.lock();
        try {
            if (refused) {
                refused = false;
                pause(RETRY_AFTER_REFUSAL.toNanos());
            }
            awaitAllocation();
            OptionalLong fullSince = OptionalLong.empty();
            ChunkPlacement found = poll(bytes, avoid);
            while (found == null) {
                long retryNanos = refill(bytes, avoid);
                found = poll(bytes, Set.of());
                if (found == null) {
                    // The time before the first reply may have been an outage.
                    long now = nanoTime.getAsLong();
                    fullSince = OptionalLong.of(fullSince.orElse(now));
                    if (retryNanos == 0 || now - fullSince.getAsLong() >= RECLAIM_TIMEOUT.toNanos()) {
                        throw new FsException(
                                Errno.ENOSPC, "the cluster has no space for a chunk of " + bytes + " bytes");
                    }
                    pause(retryNanos);
                    awaitAllocation();
                }
            }
            return found;
        } finally {
            lock.unlock();
        }
    }

    /**
     * Requests a placement for a pack, which may belong on other disks than the pooled ones. Does not wait for space or for other
     * threads, and fails like a request, or with ENOSPC.
     */
    ChunkPlacement takeWithin(int bytes, Duration limit) {
        Set<NodeId> avoided;
        lock.lock();
        try {

            long now = nanoTime.getAsLong();
            avoidedUntil.values().removeIf(until -> until - now <= 0);
            avoided = Set.copyOf(avoidedUntil.keySet());
        } finally {
            lock.unlock();
        }
        return cluster.allocateOne(bytes, avoided, limit).places().stream()
                .filter(place -> place.bytesMax() >= bytes)
                .findFirst()
                .orElseThrow(() -> new FsException(Errno.ENOSPC, "the cluster has no space for " + bytes + " bytes"))
                .placement();
    }

    /** Releases the lock while waiting. */
    private void pause(long nanos) {
        ThreadOperation operation = ThreadOperation.current();
        operation.waitFor("free space on the nodes", null);
        try {
            long left = nanos;
            while (left > 0) {
                left = passed.awaitNanos(left);
            }
            // The wait for space has its own limit, and ends with ENOSPC.
            operation.progressed();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new FsException(Errno.EINTR, "interrupted while waiting for space");
        } finally {
            operation.proceed();
        }
    }

    /** Minimum number of replicas per chunk, from the cluster's last reply; 0 before the first one. */
    int minReplicas() {
        return minReplicas;
    }

    /** Drops placements on a node that failed or stalled. */
    void discard(NodeId node, boolean stalled) {
        lock.lock();
        try {
            long until = nanoTime.getAsLong() + (stalled ? STALLED_NANOS : AVOIDED_NANOS);
            avoidedUntil.merge(node, until, (previous, added) -> previous - added < 0 ? added : previous);
            offers.removeIf(offer -> holds(offer.placement(), Set.of(node)));
            String address = addresses.get(node);
            if (stalled && address != null) {
                cluster.suspect(address);
            }
        } finally {
            lock.unlock();
        }
    }

    /** Drops all placements after a node refused a chunk for lack of space. */
    void discardAll() {
        lock.lock();
        try {
            offers.clear();
            refused = true;
        } finally {
            lock.unlock();
        }
    }

    /** Drops all placements, because the cluster no longer accepts chunks that are written to them. */
    public void expire() {
        lock.lock();
        try {
            offers.clear();
        } finally {
            lock.unlock();
        }
    }

    private @Nullable ChunkPlacement poll(int bytes, Set<NodeId> avoid) {
        long now = nanoTime.getAsLong();
        offers.removeIf(offer -> offer.validUntilNanos() - now <= 0);
        for (Iterator<Offer> iterator = offers.iterator(); iterator.hasNext(); ) {
            Offer offer = iterator.next();
            if (bytes <= offer.bytesMax() && !holds(offer.placement(), avoid)) {
                iterator.remove();
                return offer.placement();
            }
        }
        return null;
    }

    /** Fetches placements. Returns the delay before another attempt if these do not suffice; 0 if it would not help. */
    private long refill(int bytes, Set<NodeId> avoid) {
        long now = nanoTime.getAsLong();
        avoidedUntil.values().removeIf(until -> until - now <= 0);
        Set<NodeId> avoided = new HashSet<>(avoid);
        avoided.addAll(avoidedUntil.keySet());
        PlacementOffer reply;
        try {
            reply = allocate(bytes, avoided);
            // After an outage or a pause, the placements may expire before they can be used.
            if (!reply.places().isEmpty()
                    && nanoTime.getAsLong() - now > reply.validFor().toNanos() / 2) {
                return refill(bytes, avoid);
            }
        } catch (FsException full) {
            if (full.errno() == Errno.ENOSPC && reclaimable.release()) {
                return RETRY_WHILE_RELEASING.toNanos();
            }
            throw full;
        }
        long validUntil = now + reply.validFor().toNanos();
        List<Offer> given = reply.places().stream()
                .map(place -> new Offer(place.placement(), place.bytesMax(), validUntil))
                .toList();
        given.forEach(offer ->
                offer.placement().replicas().forEach(replica -> addresses.put(replica.node(), replica.address())));
        // A small cluster may have to use avoided nodes. Prefer those that failed longest ago, because they may work
        // again.
        long least = given.stream()
                .mapToLong(offer -> riskNanos(offer, avoid, now))
                .min()
                .orElse(0);
        given.stream().filter(offer -> riskNanos(offer, avoid, now) == least).forEach(offers::addLast);
        chunkSizeBytes = reply.chunkSizeBytes();
        minReplicas = reply.minReplicas();
        if (reply.places().isEmpty()) {
            reclaimable.release();
        }
        return reply.retryAfter().toNanos();
    }

    /** Releases the lock during the request, so that other threads wait no longer than their own deadlines allow. */
    private PlacementOffer allocate(int bytes, Set<NodeId> avoided) {
        allocating = true;
        lock.unlock();
        try {
            return cluster.allocate(BATCH, bytes, avoided);
        } finally {
            lock.lock();
            allocating = false;
            passed.signalAll();
        }
    }

    private void awaitAllocation() {
        ThreadOperation.current().deadline(timeout, nanoTime).await("the placement of a chunk", (time, unit) -> {
            long left = unit.toNanos(time);
            while (allocating && left > 0) {
                left = passed.awaitNanos(left);
            }
            return !allocating;
        });
    }

    /** How much longer the worst node of the placement should be avoided, in nanoseconds. */
    private long riskNanos(Offer offer, Set<NodeId> avoid, long now) {
        return offer.placement().replicas().stream()
                .map(ChunkReplica::node)
                .mapToLong(node -> avoid.contains(node) ? Long.MAX_VALUE : avoidedUntil.getOrDefault(node, now) - now)
                .max()
                .orElse(0);
    }

    private static boolean holds(ChunkPlacement placement, Set<NodeId> nodes) {
        return placement.replicas().stream().map(ChunkReplica::node).anyMatch(nodes::contains);
    }

    /** Space that can be reclaimed when a write finds none. */
    interface ReclaimableSpace {
        /** Releases what this mount holds. Returns whether space may become free soon. */
        boolean release();
    }
}
