package io.dbfs.client.lock;

import io.dbfs.common.InodeId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Locks whose owners are gone but which the cluster has not released yet. A request refused because of them is repeated once they
 * are released. Thread-safe.
 */
final class LockEndings {
    private static final Logger LOG = LoggerFactory.getLogger(LockEndings.class);
    private static final int STRIPES = 256;

    private final ConcurrentMap<InodeId, Map<Long, CompletableFuture<Void>>> endings = new ConcurrentHashMap<>();
    private final AtomicLong last = new AtomicLong();
    /** Number of changes per file; several files share a counter. */
    private final AtomicLongArray changes = new AtomicLongArray(STRIPES);

    private static int stripe(InodeId inode) {
        return Math.floorMod(Long.hashCode(inode.value()), STRIPES);
    }

    /** Records that a lock's owner is gone. The caller completes the future when the cluster has released the lock. */
    CompletableFuture<Void> begin(InodeId inode) {
        CompletableFuture<Void> ending = new CompletableFuture<>();
        long number = last.incrementAndGet();
        endings.compute(inode, (key, existing) -> {
            Map<Long, CompletableFuture<Void>> all = existing == null ? new ConcurrentHashMap<>() : existing;
            all.put(number, ending);
            return all;
        });
        changes.incrementAndGet(stripe(inode));
        var _ = ending.whenComplete((gone, failure) -> remove(inode, number));
        return ending;
    }

    private void remove(InodeId inode, long number) {
        // This order ensures that a refused request finds either the entry or the changed counter.
        changes.incrementAndGet(stripe(inode));
        endings.computeIfPresent(inode, (key, existing) -> {
            existing.remove(number);
            return existing.isEmpty() ? null : existing;
        });
    }

    /** A counter that changes when an owner goes and when its lock is released. */
    long changes(InodeId inode) {
        return changes.get(stripe(inode));
    }

    /** Waits until the locks that are being released now are gone. Returns whether there were any. */
    boolean await(InodeId inode, Duration timeout) {
        List<CompletableFuture<Void>> now =
                List.copyOf(endings.getOrDefault(inode, Map.of()).values());
        if (now.isEmpty()) {
            return false;
        }
        try {
            CompletableFuture.allOf(now.toArray(CompletableFuture<?>[]::new))
                    .get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            LOG.warn("closed locks of {} are not released after {}", inode, timeout);
        } catch (ExecutionException e) {
            throw new IllegalStateException("releasing a lock failed", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return true;
    }

    /** Whether no lock is being released. */
    boolean isEmpty() {
        return endings.isEmpty();
    }
}
