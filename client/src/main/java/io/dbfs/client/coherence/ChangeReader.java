package io.dbfs.client.coherence;

import io.dbfs.client.model.EntryName;
import io.dbfs.client.model.Invalidations;
import io.dbfs.common.InodeId;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Applies the invalidations of one stream, from its start to its end. Each stream needs a new reader. Replies come from one
 * thread at a time; pings may be sent from another.
 */
public final class ChangeReader {
    /** Limit of pings without a reply; the oldest are dropped, since a late reply to them would not extend the lease. */
    private static final int PINGS_MAX = 16;

    private final long session;
    private final InvalidationTable table;
    private final ChangeListener listener;
    private final LongSupplier nanoTime;
    private final Map<Long, Long> sentNanos = new LinkedHashMap<>();
    private long lastPing;
    /** Numbers of replies that the kernel has not applied yet. */
    private final NavigableSet<Long> pending = new TreeSet<>();

    private long lastReceived;
    private boolean opened;
    private boolean ended;

    public ChangeReader(long session, InvalidationTable table, ChangeListener listener, LongSupplier nanoTime) {
        this.session = session;
        this.table = table;
        this.listener = listener;
        this.nanoTime = nanoTime;
    }

    /** Returns the number for the next ping, which must be sent now. */
    public synchronized long ping() {
        lastPing++;
        if (sentNanos.size() == PINGS_MAX) {
            sentNanos.remove(sentNanos.keySet().iterator().next());
        }
        sentNanos.put(lastPing, nanoTime.getAsLong());
        return lastPing;
    }

    /** The number up to which all replies are applied. */
    public synchronized long acknowledged() {
        return pending.isEmpty() ? lastReceived : pending.first() - 1;
    }

    /**
     * Applies a reply.
     *
     * @param acknowledge runs when the reply can be acknowledged, perhaps on another thread
     */
    public void apply(Invalidations reply, Runnable acknowledge) {
        CompletableFuture<Void> applied = apply(reply);
        if (applied != null) {
            CompletableFuture<Void> _ = applied.whenComplete((done, failure) -> {
                applied(reply.number());
                acknowledge.run();
            });
        }
    }

    private synchronized void applied(long number) {
        pending.remove(number);
    }

    private synchronized @Nullable CompletableFuture<Void> apply(Invalidations reply) {
        if (ended) {
            return null;
        }
        if (!opened) {
            opened = true;
            table.opened(session);
        }
        CompletableFuture<Void> applied = null;
        if (reply.number() != 0) {
            mark(reply);
            lastReceived = reply.number();
            pending.add(lastReceived);
            applied = listener.changed(reply);
        }
        // The lease is extended after the invalidations are applied, because the reply to a ping confirms all earlier
        // ones.
        Long sent = sentNanos.get(reply.ping());
        if (sent != null) {
            sentNanos.keySet().removeIf(ping -> ping <= reply.ping());
            table.confirmed(sent);
        }
        return applied;
    }

    private void mark(Invalidations reply) {
        if (reply.everything()) {
            table.everythingChanged();
        }
        for (InodeId inode : reply.inodes()) {
            table.changed(InvalidationTable.inodeKey(inode));
            table.changed(InvalidationTable.listingKey(inode));
            table.changed(InvalidationTable.namesKey(inode));
        }
        for (EntryName entry : reply.entries()) {
            table.changed(InvalidationTable.entryKey(entry.parent(), entry.name()));
        }
        for (InodeId directory : reply.directories()) {
            table.namesChanged(directory);
            table.changed(InvalidationTable.listingKey(directory));
        }
    }

    /** Ends the stream; later replies are ignored. Returns false when it had ended before. */
    public synchronized boolean end() {
        boolean first = !ended;
        ended = true;
        if (first) {
            table.broken();
        }
        return first;
    }
}
