package io.dbfs.cluster.leader;

import io.dbfs.cluster.contents.state.ContentsView;
import io.dbfs.common.ChunkId;
import io.dbfs.proto.ChunkInfo;
import io.dbfs.proto.ReadFileReply;
import io.dbfs.proto.ReadFileRequest;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The version of a file that the mirror is copying. Its extents are read from one view, and its chunks stay on the nodes, so a copy
 * finishes however fast the file changes. A new leader has no hold, and the mirror then tries again. Thread-safe.
 */
final class HeldVersion {
    /** A mirror that has failed delays deletions for at most this long. */
    private static final long HOLD_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final Supplier<ContentsView> views;
    private final LongSupplier nanoClock;
    private final Set<Long> chunks = new HashSet<>();
    private final Map<Long, ChunkInfo> encoded = new HashMap<>();
    /** Open until the last page has been read. */
    private @Nullable ContentsView view;

    private long inode;
    private long renewedNanos;

    HeldVersion(Supplier<ContentsView> views, LongSupplier nanoClock) {
        this.views = views;
        this.nanoClock = nanoClock;
    }

    /** Reads a page of the held version. The first page of a file replaces the hold. */
    synchronized ReadFileReply read(ReadFileRequest request, Function<ContentsView, ReadFileReply> reader) {
        ContentsView open = view;
        if (open == null || request.getOffset() == 0 || request.getInode() != inode) {
            release();
            open = views.get();
            view = open;
            inode = request.getInode();
        }
        renew();
        ReadFileReply page = reader.apply(open);
        for (ChunkInfo chunk : page.getChunksList()) {
            chunks.add(chunk.getId());
            if (chunk.hasStripe()) {
                encoded.put(chunk.getId(), chunk);
                chunk.getStripe().getShardsList().forEach(shard -> chunks.add(shard.getId()));
            }
        }
        if (page.getEnd()) {
            closeView();
        }
        return page;
    }

    /** Whether a chunk must stay. Until the last page has been read, any chunk of the view may belong to the file. */
    synchronized boolean holds(ChunkId chunk) {
        return chunks.contains(chunk.value())
                || (view != null && view.chunk(view.owner(chunk)).isPresent());
    }

    /** Returns the shards of a held chunk, whose record may be gone. */
    synchronized Optional<ChunkInfo> encoded(ChunkId chunk) {
        return Optional.ofNullable(encoded.get(chunk.value()));
    }

    synchronized void renew() {
        renewedNanos = nanoClock.getAsLong();
    }

    /** Ends a hold that has not been renewed. */
    synchronized void expire() {
        if (nanoClock.getAsLong() - renewedNanos >= HOLD_NANOS) {
            release();
        }
    }

    synchronized void release() {
        closeView();
        chunks.clear();
        encoded.clear();
    }

    private void closeView() {
        if (view != null) {
            view.close();
            view = null;
        }
    }
}
