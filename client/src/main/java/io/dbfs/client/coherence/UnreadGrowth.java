package io.dbfs.client.coherence;

import io.dbfs.common.InodeId;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * The files for which a larger size was reported to the kernel, and which it has not read up to that size yet. Such a read is the
 * only evidence that the kernel has accepted the size. Thread-safe.
 */
final class UnreadGrowth {
    /** Why the wait for a read has ended. */
    enum End {
        READ,
        EXPIRED
    }

    private record Growth(long id, long size, CompletableFuture<End> end, AtomicBoolean hasNotice) {}

    private final ConcurrentMap<InodeId, Growth> files = new ConcurrentHashMap<>();
    private final AtomicLong ids = new AtomicLong();
    private final Executor expiry;

    /** @param expiry runs a task after the longest time to wait for a read */
    UnreadGrowth(Executor expiry) {
        this.expiry = expiry;
    }

    /** Records a larger size. Further growth does not extend the wait, because a program may never read the file. */
    void reported(InodeId inode, long size) {
        long id = ids.incrementAndGet();
        CompletableFuture<End> end = new CompletableFuture<>();
        Growth growth = files.merge(
                inode,
                new Growth(id, size, end, new AtomicBoolean()),
                (earlier, added) ->
                        new Growth(earlier.id(), Math.max(size, earlier.size()), earlier.end(), earlier.hasNotice()));
        if (growth.id() == id) {
            expiry.execute(() -> {
                files.computeIfPresent(inode, (key, current) -> current.id() == id ? null : current);
                end.complete(End.EXPIRED);
            });
        }
    }

    /** Records that the kernel has requested data up to {@code wanted}. */
    void requested(InodeId inode, long wanted) {
        Growth growth = files.get(inode);
        if (growth != null && wanted >= growth.size() && files.remove(inode, growth)) {
            growth.end().complete(End.READ);
        }
    }

    /** Defers a notice if the file has unread growth, and returns whether it did. The first notice stands for all later ones. */
    boolean defer(InodeId inode, Consumer<End> notice) {
        Growth growth = files.get(inode);
        if (growth != null && !growth.hasNotice().getAndSet(true)) {
            CompletableFuture<Void> unused = growth.end().thenAccept(notice);
        }
        return growth != null;
    }
}
