package io.dbfs.client.operations;

import io.dbfs.client.coherence.KernelNotices;
import io.dbfs.client.coherence.KernelPages;
import io.dbfs.client.coherence.Span;
import io.dbfs.client.connection.InvalidationSubscriptions;
import io.dbfs.client.connection.NamesClient;
import io.dbfs.client.contents.BlockCache;
import io.dbfs.client.inode.AttributeService;
import io.dbfs.common.InodeId;
import io.dbfs.common.concurrent.CallDeadline;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Empties a mount's caches, so that the next operations ask the servers. Unwritten data is not affected. Thread-safe; blocks. */
public record CacheEviction(
        NamesClient names,
        InvalidationSubscriptions subscriptions,
        AttributeService stats,
        BlockCache blocks,
        KernelPages kernelPages,
        KernelNotices notices,
        Supplier<CallDeadline> deadlines) {
    /** The kernel's names and attributes are not dropped, because they expire within seconds. */
    public void run() {
        names.returnLeases();
        subscriptions.invalidateAll();
        stats.forgetMaps();
        blocks.clear();
        for (InodeId file : kernelPages.forgetAll()) {
            // One at a time, because the queue of notices is bounded.
            CompletableFuture<Void> dropped = notices.drop(file, Span.ALL);
            // A read that waits for an unreachable node keeps its pages locked.
            deadlines.get().awaitDone("the kernel to drop the pages of " + file, dropped);
            dropped.join();
        }
    }
}
