package io.dbfs.cluster.mirror;

import com.google.protobuf.ByteString;
import io.dbfs.cluster.task.ParallelParts;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.proto.AllocateReply;
import io.dbfs.proto.ChunkInfo;
import io.dbfs.proto.ChunkSlice;
import io.dbfs.proto.DiskPolicy;
import io.dbfs.proto.Extent;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** Packs data of one file into new chunks, which several threads store. Blocks; not thread-safe. */
final class ChunkPacker implements AutoCloseable {
    private static final int CHUNK_BYTES_MAX = 8 << 20;

    private final MirrorStore store;
    private final ParallelParts<ChunkInfo> storing;
    private final List<ChunkInfo> chunks = new ArrayList<>();
    private @Nullable AllocateReply allocated;
    private ByteString pending = ByteString.EMPTY;
    private DiskPolicy disks = DiskPolicy.getDefaultInstance();

    ChunkPacker(MirrorStore store, Executor threads) {
        this.store = store;
        this.storing = new ParallelParts<>(threads);
    }

    /** Sets the policy by which further chunks are placed. */
    void placeBy(DiskPolicy policy) {
        disks = policy;
    }

    /** Adds data; returns where it is, with offsets that count from the beginning of {@code bytes}. */
    List<Extent> add(ByteString bytes) {
        List<Extent> parts = new ArrayList<>();
        int done = 0;
        while (done < bytes.size()) {
            AllocateReply place = allocated;
            if (place == null) {
                place = store.allocate(Math.min(CHUNK_BYTES_MAX, bytes.size() - done), disks);
                allocated = place;
            }
            int length = Math.min(bytes.size() - done, limit(place) - pending.size());
            parts.add(Extent.newBuilder()
                    .setOffset(done)
                    .setLength(length)
                    .setChunk(ChunkSlice.newBuilder()
                            .setChunkId(place.getPlacements(0).getChunkId())
                            .setChunkOffset(pending.size()))
                    .build());
            pending = pending.concat(bytes.substring(done, done + length));
            done += length;
            if (pending.size() == limit(place)) {
                flush();
            }
        }
        return parts;
    }

    private static int limit(AllocateReply place) {
        int most = place.getPlacements(0).getMaxBytes();
        return most == 0 ? place.getChunkSizeBytes() : Math.min(most, place.getChunkSizeBytes());
    }

    /** Begins to store what is pending. */
    void flush() {
        AllocateReply place = allocated;
        if (place != null) {
            if (storing.isFull()) {
                chunks.add(stored());
            }
            byte[] bytes = pending.toByteArray();
            storing.begin(() -> store.write(place.getPlacements(0), bytes));
            allocated = null;
            pending = ByteString.EMPTY;
        }
    }

    /** The oldest chunk that is being stored. After a failure, which is always EIO, places returned by {@link #add} are void. */
    private ChunkInfo stored() {
        try {
            return storing.next();
        } catch (FsException failure) {
            throw new FsException(Errno.EIO, "a copied chunk was not stored: " + failure.getMessage(), failure);
        }
    }

    /** The chunks since the last call, all of them stored. */
    List<ChunkInfo> takeChunks() {
        while (!storing.isEmpty()) {
            chunks.add(stored());
        }
        List<ChunkInfo> stored = List.copyOf(chunks);
        chunks.clear();
        return stored;
    }

    @Override
    public void close() {
        storing.close();
    }
}
