package io.dbfs.cluster.chunk.store;

import io.dbfs.common.ChunkId;
import io.dbfs.common.metrics.Metrics;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.IntConsumer;

/**
 * The chunks of one storage node. A chunk is written once, sealed, and then immutable; readers see it only after it is sealed.
 * Thread-safe.
 *
 * <p>Failures are {@link io.dbfs.common.FsException}s: ENOENT for a chunk that is not stored here, EIO for a damaged chunk or a
 * failing disk, ENOSPC when the disk is full up to its reserve. NOTE: minimal API surface; the store knows nothing of files.
 */
public interface ChunkStore extends AutoCloseable {
    /** Largest chunk, in bytes. */
    int MAX_CHUNK_BYTES = 64 * 1024 * 1024;

    /** Sets the format of the files of new chunks; the newest one at first. Stores without files ignore it. */
    default void writeAs(ChunkFormat format) {}

    /**
     * Starts writing a chunk. Fails with EEXIST if a chunk of that id is sealed or being written, and with ENOSPC if it does not
     * fit beside the chunks being written.
     *
     * @param bytesMax upper bound of its length; 0: unknown, the usual size is assumed
     */
    WritableChunk create(ChunkId id, int bytesMax);

    /** Starts writing a chunk of unknown length. */
    default WritableChunk create(ChunkId id) {
        return create(id, 0);
    }

    /**
     * As {@link #create}, for a chunk that replaces a damaged one of the same id. Sealing makes it durable, reads it back and
     * verifies it before the damaged one is deleted, and fails with EIO if it is not intact; the damaged one is then kept.
     * Without a sealed chunk of that id this is the same as {@link #create}.
     */
    WritableChunk replace(ChunkId id, int bytesMax);

    /** As {@link #replace(ChunkId, int)}, for a chunk of unknown length. */
    default WritableChunk replace(ChunkId id) {
        return replace(id, 0);
    }

    /**
     * Reads from {@code offset} until {@code target} is full or the chunk ends, and advances the target's position. Verifies the
     * checksum of every block it touches. Blocks on the disk.
     *
     * @return number of bytes read; 0 at or beyond the chunk's end
     */
    int read(ChunkId id, int offset, ByteBuffer target);

    /**
     * As {@link #read}, but does not verify whole blocks; that is up to the caller or the receiver of the bytes.
     *
     * @return CRC32C of each piece read, split at block boundaries; for whole blocks the stored value
     */
    int[] readWithChecksums(ChunkId id, int offset, ByteBuffer target);

    /** The same range for a zero-copy transfer; empty if it is too short, not block-aligned, or not stored in a file. */
    default Optional<ChunkRange> range(ChunkId id, int offset, int bytes) {
        return Optional.empty();
    }

    /** The chunk's file, for local processes that read it directly; empty if it is not stored in a file. */
    default Optional<ChunkFile> file(ChunkId id) {
        return Optional.empty();
    }

    /** Length of a sealed chunk in bytes. */
    int length(ChunkId id);

    /**
     * Makes sealed chunks durable. Completes when all are, or exceptionally with an FsException if one is not stored here or its
     * sync failed.
     */
    default CompletableFuture<Void> sync(Collection<ChunkId> ids) {
        return sync(ids, torn -> {});
    }

    /** As {@link #sync(Collection)}, and reports the chunks that a power loss has torn. */
    CompletableFuture<Void> sync(Collection<ChunkId> ids, Consumer<ChunkId> torn);

    /** Deletes a sealed chunk; false if there is none. Reads in progress may still succeed. */
    boolean delete(ChunkId id);

    /** Visits every chunk that is sealed during the whole scan, in no particular order. */
    void scan(Consumer<ChunkEntry> visitor);

    /**
     * The sealed chunks that follow this id, ascending as unsigned numbers: not all of them, but at least one; none if there is
     * none.
     */
    List<ChunkEntry> following(ChunkId after);

    /**
     * Reads a whole sealed chunk again, from the disk if possible, and verifies every stored byte. Fails with EIO if it
     * is damaged.
     *
     * @param pace called with the length of each piece before it is read; may block, or abort the verification with an
     *     exception
     * @return the chunk's length in bytes
     */
    int verify(ChunkId id, IntConsumer pace);

    /** Stored and free bytes. Cheap. */
    ChunkUsage usage();

    /**
     * Identifies the filesystem that the free bytes belong to, see {@link io.dbfs.support.host.FilesystemId}; empty: not shared.
     */
    default String filesystem() {
        return "";
    }

    /** Registers the store's metrics. */
    default void describe(Metrics metrics) {
        metrics.gauge("dbfs_chunks", "Chunks on this node.", () -> usage().chunks());
        metrics.gauge("dbfs_chunk_bytes", "Total size of the chunks on this node.", () -> usage().bytes());
        metrics.gauge("dbfs_chunk_free_bytes", "Free space for chunks on this node.", () -> usage().usableFreeBytes());
    }

    /** Average time that the disk took for a sync during the last minute; zero if there was none. */
    Duration syncTime();

    /** Completes pending syncs and closes all files. Unsealed chunks are lost. */
    @Override
    void close();
}
