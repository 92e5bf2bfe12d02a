package io.dbfs.raft.jraft;

import io.dbfs.machine.Mutation;
import io.dbfs.machine.StateView;
import io.dbfs.machine.VersionExpiredException;
import io.dbfs.raft.DurableKvStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A store that collects commits in memory and writes them as one, in which a record that they all change appears once. Readers see
 * the pending commits without writing them.
 *
 * <p>Durability is not affected. The underlying store keeps its latest writes in memory too, and the Raft log replays both after a
 * crash.
 */
final class WriteBehindKvStore extends ForwardingKvStore {
    private static final Logger LOG = LoggerFactory.getLogger(WriteBehindKvStore.class);

    /** The usual time between writes. A commit after a pause is written at once, which detects a failed disk. */
    static final long GATHER_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** Bounds the memory, and the time for which a write delays the next commit. */
    static final long PENDING_BYTES_MAX = 256 << 10;

    /** A larger commit gains nothing from being collected. */
    static final int MUTATIONS_MAX = 256;

    private final LongSupplier nanoTime;
    private final StateView live;
    private final RecentValues recent = new RecentValues();

    /** Replaced, not emptied, when it is written: open views still read it. Both fields change under the lock. */
    private volatile PendingCommits pending = new PendingCommits();

    private volatile long pendingIndex;
    private long writtenNanos;
    private volatile boolean closed;

    /** Takes ownership of a store. */
    WriteBehindKvStore(DurableKvStore store, LongSupplier nanoTime) {
        super(store);
        this.nanoTime = nanoTime;
        this.live = new LiveView(store.live());
        this.writtenNanos = nanoTime.getAsLong() - GATHER_NANOS;
    }

    @Override
    public long appliedIndex() {
        // In this order, because a write raises the store's index before it resets the other one.
        long last = pendingIndex;
        return Math.max(last, store.appliedIndex());
    }

    @Override
    public synchronized void commit(long index, List<Mutation> mutations) {
        long applied = appliedIndex();
        if (index <= applied) {
            throw new IllegalArgumentException("index: " + index + " (expected: > " + applied + ")");
        }
        boolean collects = mutations.size() <= MUTATIONS_MAX && !deletesPrefix(mutations);
        if (!collects) {
            write();
            store.commit(index, mutations);
        }
        for (Mutation mutation : mutations) {
            if (mutation instanceof Mutation.Put put) {
                change(index, put.key(), Optional.of(put.value()), collects);
            } else if (mutation instanceof Mutation.Delete delete) {
                change(index, delete.key(), Optional.empty(), collects);
            } else {
                recent.clear();
            }
        }
        if (collects) {
            pendingIndex = index;
        }
    }

    private static boolean deletesPrefix(List<Mutation> mutations) {
        for (Mutation mutation : mutations) {
            if (mutation instanceof Mutation.DeletePrefix) {
                return true;
            }
        }
        return false;
    }

    private void change(long index, byte[] key, Optional<byte[]> value, boolean collects) {
        recent.changed(key, value);
        if (collects) {
            pending.add(index, key, value);
        }
    }

    /** Writes the pending commits if they are old or large enough. Thread-safe. */
    synchronized void writeIfDue() {
        long now = nanoTime.getAsLong();
        if (now - writtenNanos >= GATHER_NANOS || pending.bytes() >= PENDING_BYTES_MAX) {
            write();
            writtenNanos = now;
        }
    }

    private synchronized void write() {
        if (pendingIndex != 0) {
            store.commit(pendingIndex, pending.mutations());
            pending = new PendingCommits();
            pendingIndex = 0;
        }
    }

    @Override
    public synchronized StateView view(long index) {
        return pendingIndex == 0
                ? store.view(index)
                : VersionExpiredException.require(new PendingView(store.view(NEWEST), pending, pendingIndex), index);
    }

    @Override
    public StateView live() {
        requireOpen();
        return live;
    }

    @Override
    public void checkpoint(Path directory) throws IOException {
        write();
        store.checkpoint(directory);
    }

    @Override
    public void restore(Path checkpoint) throws IOException {
        write();
        store.restore(checkpoint);
        recent.clear();
    }

    @Override
    public void close() {
        try {
            write();
        } catch (IllegalStateException e) {
            LOG.info("the last commits were not stored, and will be replayed from the Raft log: {}", e.getMessage());
        } finally {
            closed = true;
            store.close();
        }
    }

    private void requireOpen() {
        if (closed) {
            throw new IllegalStateException("the store is closed");
        }
    }

    /** The newest state, for the committing thread. */
    private final class LiveView implements StateView {
        private final StateView base;

        LiveView(StateView base) {
            this.base = base;
        }

        @Override
        public long index() {
            return appliedIndex();
        }

        @Override
        public Optional<byte[]> get(byte[] key) {
            requireOpen();
            return recent.get(key, missing -> pending.get(base, NEWEST, missing));
        }

        @Override
        public void scan(byte[] prefix, byte[] from, Visitor visitor) {
            pending.scan(base, NEWEST, prefix, from, visitor);
        }

        @Override
        public void close() {
            // No resources to release.
        }
    }

    /** The state as of a pending commit. */
    private final class PendingView implements StateView {
        private final StateView base;
        private final PendingCommits commits;
        private final long index;
        private boolean released;

        PendingView(StateView base, PendingCommits commits, long index) {
            this.base = base;
            this.commits = commits;
            this.index = index;
        }

        @Override
        public long index() {
            requireUsable();
            return index;
        }

        @Override
        public Optional<byte[]> get(byte[] key) {
            requireUsable();
            return commits.get(base, index, key);
        }

        @Override
        public void scan(byte[] prefix, byte[] from, Visitor visitor) {
            requireUsable();
            commits.scan(base, index, prefix, from, visitor);
        }

        @Override
        public void close() {
            released = true;
            base.close();
        }

        private void requireUsable() {
            requireOpen();
            if (released) {
                throw new IllegalStateException("the view is closed");
            }
        }
    }
}
