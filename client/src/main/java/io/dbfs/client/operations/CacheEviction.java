package io.dbfs.client.operations;

import io.dbfs.client.attributes.AttributeService;
import io.dbfs.client.coherence.Span;
import io.dbfs.client.connection.NamesClient;
import io.dbfs.client.connection.Watches;
import io.dbfs.client.handle.KernelView;
import io.dbfs.client.read.BlockCache;
import io.dbfs.common.InodeId;

/** Empties a mount's caches, so that the next operations ask the servers. Unwritten data is not affected. Thread-safe; blocks. */
public record CacheEviction(
        NamesClient names, Watches watches, AttributeService stats, BlockCache blocks, KernelView kernel) {
    /** The kernel's names and attributes are not dropped, because they expire within seconds. */
    public void run() {
        names.returnLeases();
        watches.invalidateAll();
        stats.forgetMaps();
        blocks.clear();
        for (InodeId file : kernel.pages().forgetAll()) {
            // One at a time, because the queue of notices is bounded.
            kernel.notices().drop(file, Span.ALL).join();
        }
    }
}
