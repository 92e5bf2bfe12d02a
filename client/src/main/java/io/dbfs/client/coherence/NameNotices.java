package io.dbfs.client.coherence;

import io.dbfs.client.model.EntryName;
import io.dbfs.common.InodeId;
import io.dbfs.common.Name;
import io.dbfs.common.fs.KernelCache;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Invalidates names in the kernel's cache, and limits how long the kernel may cache them.
 *
 * <p>The kernel invalidates a name under its directory's lock. A local operation that changes names there holds that lock, and
 * may itself wait for another mount that waits for this invalidation. To avoid this deadlock, the change then waits until
 * the kernel's names of the directory have expired, and names of shared directories are not cached at all. Invalidating all names
 * at once (FUSE_NOTIFY_INC_EPOCH) would need no lock, but detaches the mounts on directories that have not changed. Thread-safe;
 * never blocks.
 */
public final class NameNotices {

    private static final CompletableFuture<Void> DONE = CompletableFuture.completedFuture(null);

    /** Invalidating a name takes microseconds unless its directory is locked. */
    private static final Duration BLOCKED_AFTER = Duration.ofMillis(5);

    /** Number of running local operations that change names, per directory. */
    private final ConcurrentMap<InodeId, Integer> changing = new ConcurrentHashMap<>();

    /** See {@link #unusedDirectories}. */
    private final Set<InodeId> unused = ConcurrentHashMap.newKeySet();

    private final KernelNames kernelNames;
    private final Executor thread;
    private final Executor urgent;
    private volatile @Nullable KernelCache kernel;

    /**
     * {@code thread} runs one notice at a time, in order. {@code urgent} runs several at once. Both may reject tasks when
     * overloaded.
     */
    public NameNotices(Executor thread, Executor urgent, LongSupplier nanoTime) {
        this.thread = thread;
        this.urgent = urgent;
        this.kernelNames = new KernelNames(nanoTime);
    }

    /** Starts sending notices to this kernel. */
    public void attach(KernelCache cache) {
        kernel = cache;
    }

    /**
     * How long the kernel may cache a name that is about to be returned to it, in nanoseconds.
     *
     * @param validNanos how long the name is valid. Evaluated again after the time was recorded, because a mount that changed the
     *     name before that did not wait for it
     */
    public long cacheableNanos(InodeId parent, LongSupplier validNanos) {
        kernelNames.used(parent);
        if (mayNotCache(parent)) {
            return 0;
        }
        long nanos = validNanos.getAsLong();
        if (nanos == 0 || !kernelNames.extend(parent, nanos)) {
            return forKernel(nanos);
        }
        return mayNotCache(parent) ? 0 : forKernel(Math.min(nanos, validNanos.getAsLong()));
    }

    /**
     * The kernel's timeout starts when the calling program is scheduled again, which on a busy host is long after the
     * reply. Half of the time is reserved for that delay, because some names expire instead of being invalidated.
     */
    private long forKernel(long nanos) {
        return kernel == null ? nanos : nanos / 2;
    }

    private boolean mayNotCache(InodeId directory) {
        return kernel != null && (kernelNames.isShared(directory) || changing.containsKey(directory));
    }

    /** Expires a name whose inode has changed, for kernels that would otherwise use old attributes. */
    public void expire(InodeId parent, Name name) {
        CompletableFuture<Void> _ = send(thread, cache -> cache.expireEntry(parent, name));
    }

    /** As {@link #expire}. Completes when the kernel has done so, or has no names of the directory left from before. */
    public CompletableFuture<Void> expired(InodeId parent, Name name) {
        CompletableFuture<Void> expired = new CompletableFuture<>();
        CompletableFuture<Void> _ =
                send(thread, cache -> cache.expireEntry(parent, name)).thenRun(() -> expired.complete(null));
        if (hasExpired(parent)) {
            return DONE;
        }
        return expired.completeOnTimeout(null, kernelNames.leftNanos(parent), TimeUnit.NANOSECONDS);
    }

    /** Invalidates a changed name. Completes when the kernel does not use it any more. */
    public CompletableFuture<Void> entry(InodeId parent, Name name) {
        if (kernelNames.changedElsewhere(parent)) {
            unused.add(parent);
        }
        if (kernel == null) {
            return DONE;
        }
        boolean locked = changing.containsKey(parent);
        CompletableFuture<Void> dropped = new CompletableFuture<>();
        drop(thread, parent, name, dropped);
        if (locked && kernelNames.leftNanos(parent) == 0) {
            return DONE;
        }
        CompletableFuture<Void> _ = after(BLOCKED_AFTER.toNanos()).thenRun(() -> {
            if (!dropped.isDone()) {
                escalate(parent, name, dropped);
            }
        });
        return dropped;
    }

    /** Directories whose names other mounts keep changing, and no program here uses; each is returned once. */
    public List<InodeId> unusedDirectories() {
        if (unused.isEmpty()) {
            return List.of();
        }
        List<InodeId> directories = unused.stream().filter(this::hasExpired).toList();
        directories.forEach(unused::remove);
        return directories;
    }

    /** Whether {@link #directory} completes at once. */
    private boolean hasExpired(InodeId directory) {
        return kernel == null || kernelNames.leftNanos(directory) == 0;
    }

    /** Completes when the kernel does not use the names of a directory that it has cached so far. */
    public CompletableFuture<Void> directory(InodeId directory) {
        return hasExpired(directory) ? DONE : after(kernelNames.leftNanos(directory));
    }

    private void escalate(InodeId parent, Name name, CompletableFuture<Void> dropped) {
        // The ordered thread may be blocked by another directory's lock.
        drop(urgent, parent, name, dropped);
        completeWhenExpired(parent, dropped);
    }

    private void drop(Executor executor, InodeId parent, Name name, CompletableFuture<Void> dropped) {
        CompletableFuture<Void> _ = send(executor, cache -> cache.invalidateEntry(parent, name))
                .whenComplete((done, failure) -> {
                    if (failure == null) {
                        dropped(parent, name, dropped);
                    }
                });
    }

    /** A recent rename by this mount may have moved the stale cache entry to another name, which must expire as well. */
    private void dropped(InodeId parent, Name name, CompletableFuture<Void> dropped) {
        if (dropped.isDone() || !kernelNames.hasMoved(parent, name)) {
            dropped.complete(null);
        } else {
            completeWhenExpired(parent, dropped);
        }
    }

    /** Completes when all names of the directory that the kernel has cached are expired. */
    private void completeWhenExpired(InodeId directory, CompletableFuture<Void> dropped) {
        CompletableFuture<Void> _ = after(kernelNames.leftNanos(directory)).thenRun(() -> dropped.complete(null));
    }

    private static CompletableFuture<Void> after(long nanos) {
        return new CompletableFuture<Void>().completeOnTimeout(null, nanos, TimeUnit.NANOSECONDS);
    }

    private CompletableFuture<Void> send(Executor executor, Consumer<KernelCache> notice) {
        KernelCache cache = kernel;
        return cache == null
                ? DONE
                : KernelNotices.send(executor, () -> {
                    notice.accept(cache);
                    return DONE;
                });
    }

    /** A local operation starts to change names of the directory: the kernel holds its lock until {@link #changed}. */
    public void changing(InodeId directory) {
        changing.merge(directory, 1, Integer::sum);
    }

    /** Ends {@link #changing}. */
    public void changed(InodeId directory) {
        changing.computeIfPresent(directory, (any, count) -> count == 1 ? null : count - 1);
    }

    /** Records a local rename to another directory, or within the same one. Call before and after it. */
    public void moves(EntryName from, InodeId to) {
        kernelNames.moves(from.parent(), from.name(), to);
    }
}
