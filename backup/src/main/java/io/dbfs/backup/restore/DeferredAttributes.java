package io.dbfs.backup.restore;

import io.dbfs.common.AttributeChange;
import io.dbfs.common.AttributeChange.TimeChange;
import io.dbfs.common.Attributes;
import io.dbfs.common.InodeId;
import io.dbfs.common.concurrent.DaemonThreads;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Sets owners, modes and times in the background. restic sets them with three calls for one file after another, and each call would wait
 * for a commit. Consecutive changes of an inode are merged, and those of different inodes share commits. Bounded; thread-safe.
 */
final class DeferredAttributes implements AutoCloseable {
    static final int IN_FLIGHT_MAX = 32;

    private record Unsent(Attributes stored, AttributeChange change) {}

    private final Function<InodeId, Attributes> reader;
    private final BiConsumer<InodeId, AttributeChange> writer;
    private final ExecutorService threads =
            Executors.newFixedThreadPool(IN_FLIGHT_MAX, DaemonThreads.factory("restore-attributes"));

    /** The oldest change comes first. A failed one stays, so that {@link #awaitAll} reports it. */
    private final Map<InodeId, CompletableFuture<Void>> inFlight = new LinkedHashMap<>();

    private @Nullable Unsent unsent;

    DeferredAttributes(Function<InodeId, Attributes> reader, BiConsumer<InodeId, AttributeChange> writer) {
        this.reader = reader;
        this.writer = writer;
    }

    /** Queues a change that does not set the size. Returns the attributes without it, because restic does not read them back. */
    synchronized Attributes add(InodeId inode, AttributeChange change) {
        Unsent earlier = unsent;
        if (earlier == null || !earlier.stored().inode().equals(inode)) {
            await(inode);
            earlier = new Unsent(reader.apply(inode), AttributeChange.NONE);
        }
        unsent = new Unsent(earlier.stored(), merge(earlier.change(), change));
        return earlier.stored();
    }

    private static AttributeChange merge(AttributeChange first, AttributeChange second) {
        return new AttributeChange(
                second.mode().isPresent() ? second.mode() : first.mode(),
                second.uid().isPresent() ? second.uid() : first.uid(),
                second.gid().isPresent() ? second.gid() : first.gid(),
                OptionalLong.empty(),
                second.atime().equals(TimeChange.KEEP) ? first.atime() : second.atime(),
                second.mtime().equals(TimeChange.KEEP) ? first.mtime() : second.mtime());
    }

    /** Waits until the changes of an inode are stored. This must precede any other change of its attributes. */
    synchronized void await(InodeId inode) {
        send();
        join(inode);
    }

    /** Waits until all changes are stored, and fails if any of them has failed. */
    synchronized void awaitAll() {
        send();
        List.copyOf(inFlight.keySet()).forEach(this::join);
    }

    private void send() {
        Unsent next = unsent;
        if (next == null) {
            return;
        }
        if (inFlight.size() == IN_FLIGHT_MAX) {
            join(inFlight.keySet().iterator().next());
        }
        InodeId inode = next.stored().inode();
        inFlight.put(inode, CompletableFuture.runAsync(() -> writer.accept(inode, next.change()), threads));
        unsent = null;
    }

    private void join(InodeId inode) {
        CompletableFuture<Void> change = inFlight.get(inode);
        if (change == null) {
            return;
        }
        try {
            change.join();
        } catch (CompletionException failure) {
            throw failure.getCause() instanceof RuntimeException cause ? cause : failure;
        }
        inFlight.keySet().remove(inode);
    }

    /** Abandons the changes that are not stored yet. */
    @Override
    public void close() {
        threads.shutdownNow();
    }
}
