package io.dbfs.client.inode;

import io.dbfs.client.coherence.KernelPages;
import io.dbfs.client.contents.BatchCommitter;
import io.dbfs.client.contents.ContentsCache;
import io.dbfs.client.contents.DurableVersions;
import io.dbfs.client.contents.FileReader;
import io.dbfs.client.contents.FileState;
import io.dbfs.client.contents.FileWriter;
import io.dbfs.client.contents.Flusher;
import io.dbfs.client.contents.HomeCluster;
import io.dbfs.client.contents.HomeClusters;
import io.dbfs.client.contents.LockFences;
import io.dbfs.client.contents.ReadAhead;
import io.dbfs.client.contents.ReaderFactory;
import io.dbfs.client.contents.UnseenErrors;
import io.dbfs.client.contents.WriteLimits;
import io.dbfs.client.model.FileExtents;
import io.dbfs.client.model.Identity;
import io.dbfs.common.InodeId;
import io.dbfs.common.TimeSource;
import io.dbfs.common.buffer.BufferPool;
import io.dbfs.common.buffer.HeapBudget;
import io.dbfs.common.takeover.KeptStore;

/** Creates the state, reader and writer of an open file. Thread-safe; sends no request. */
public final class FileFactory {
    private final HomeClusters homes;
    private final ReaderFactory readers;
    private final Flusher flusher;
    private final LockFences fences;
    private final UnseenErrors errors;
    private final HeapBudget budget;
    private final BufferPool pool;
    private final WriteLimits limits;
    private final KernelPages kernelPages;
    private final ContentsCache cache;
    private final TimeSource time;
    private final KeptStore store;
    private final DurableVersions versions = new DurableVersions();

    /**
     * @param budget limits the memory for cached extents
     * @param pool provides the memory for written data that is not stored yet
     * @param cache holds the attributes that are updated together with an open file's state
     * @param store keeps uncommitted writes for the next daemon
     */
    public FileFactory(
            HomeClusters homes,
            ReaderFactory readers,
            Flusher flusher,
            LockFences fences,
            UnseenErrors errors,
            HeapBudget budget,
            BufferPool pool,
            WriteLimits limits,
            KernelPages kernelPages,
            ContentsCache cache,
            TimeSource time,
            KeptStore store) {
        this.homes = homes;
        this.readers = readers;
        this.flusher = flusher;
        this.fences = fences;
        this.errors = errors;
        this.budget = budget;
        this.pool = pool;
        this.limits = limits;
        this.kernelPages = kernelPages;
        this.cache = cache;
        this.time = time;
        this.store = store;
    }

    HomeCluster home(Identity identity) {
        return homes.of(identity.home(), identity.policy());
    }

    /** Creates an open file from its identity alone. */
    public OpenFile file(Identity identity) {
        InodeId inode = identity.inode();
        HomeCluster home = home(identity);
        FileState state = state(inode, home);
        FileReader reader = readers.reader(inode, state, home, home.contents()::extents);
        BatchCommitter committer =
                new BatchCommitter(inode, state, home, versions, fences, cache, budget, limits, time);
        FileWriter writer = new FileWriter(inode, state, home, committer, flusher, pool, limits, time, store);
        return new OpenFile(identity, state, reader, writer);
    }

    /** Creates the read-ahead of one handle. */
    public ReadAhead readAhead(Identity identity) {
        return readers.readAhead(home(identity));
    }

    /** Returns a reader of a file that cannot change, beginning with the extents that opening it has returned. */
    public FileReader reader(Identity identity, FileExtents opened, FileReader.Extents extents) {
        HomeCluster home = home(identity);
        FileState state = state(identity.inode(), home);
        state.opened(opened);
        return readers.reader(identity.inode(), state, home, extents);
    }

    private FileState state(InodeId inode, HomeCluster home) {
        return new FileState(inode, home, errors.of(inode), budget, pool, limits, kernelPages, cache, time, store);
    }
}
