package io.dbfs.client.contents;

import io.dbfs.client.model.ChunkPlacement;
import io.dbfs.client.model.ChunkReplica;
import io.dbfs.client.model.ContentsAttributes;
import io.dbfs.client.model.ContentsCommand;
import io.dbfs.client.model.ContentsCommand.Durability;
import io.dbfs.client.model.ContentsOutcome;
import io.dbfs.client.model.Extent;
import io.dbfs.client.model.ExtentSource;
import io.dbfs.client.model.StoredChunk;
import io.dbfs.common.ChunkId;
import io.dbfs.common.InodeId;
import io.dbfs.common.NodeId;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.UnaryOperator;

/** The content of one commit, made from a write batch. Immutable. */
final class BatchCommit {
    private final ContentsAttributes before;
    private final WriteBatch.Kind kind;
    private final long start;
    private final long minSize;
    private final Times times;
    private final List<Extent> pieces = new ArrayList<>();
    private final List<StoredChunk> newChunks = new ArrayList<>();
    private final Set<ChunkBuffer> stored = new HashSet<>();

    /** Time of the last write, and times that programs have set explicitly since. */
    private record Times(long writtenNanos, OptionalLong setAtimeNanos, OptionalLong setMtimeNanos) {}

    private BatchCommit(WriteBatch batch, ContentsAttributes before) {
        this.before = before;
        this.kind = batch.kind();
        this.start = batch.start();
        this.minSize = batch.minSize();
        this.times = new Times(batch.timeNanos(), batch.setAtimeNanos(), batch.setMtimeNanos());
    }

    /**
     * Creates the commit of {@code batch}. For positioned writes it has what the batch did not overwrite; for appended ones,
     * all data. The caller holds the file's lock.
     *
     * @param before the committed attributes
     * @param inline whether to include the bytes themselves; otherwise every buffer must be stored
     */
    static BatchCommit of(WriteBatch batch, ContentsAttributes before, RangeMap overlay, boolean inline) {
        BatchCommit commit = new BatchCommit(batch, before);
        List<Extent> logged = batch.kind() == WriteBatch.Kind.APPENDED ? appended(batch) : batch.extents(overlay);
        for (Extent piece : logged) {
            Buffered source = (Buffered) piece.source();
            if (inline) {
                commit.pieces.add(new Extent(
                        piece.offset(),
                        piece.length(),
                        new ExtentSource.Inline(bytes(source, (int) piece.length()), 0)));
            } else {
                commit.addStored(piece, source);
            }
        }
        return commit;
    }

    private void addStored(Extent piece, Buffered source) {
        ChunkPlacement chunk = Objects.requireNonNull(source.buffer().delivery.stored());
        int length = source.buffer().length();
        pieces.add(new Extent(piece.offset(), piece.length(), new ExtentSource.Stored(chunk, length, source.from())));
        if (stored.add(source.buffer())) {
            List<NodeId> replicas =
                    chunk.replicas().stream().map(ChunkReplica::node).toList();
            newChunks.add(new StoredChunk(
                    chunk.chunk(),
                    length,
                    replicas,
                    chunk.capability(),
                    source.buffer().delivery.checksum()));
        }
    }

    private static List<Extent> appended(WriteBatch batch) {
        List<Extent> pieces = new ArrayList<>();
        long offset = batch.start();
        for (ChunkBuffer log : batch.logs()) {
            pieces.add(new Extent(offset, log.length(), new Buffered(log, 0)));
            offset += log.length();
        }
        return pieces;
    }

    private static ByteBuffer bytes(Buffered source, int length) {
        ByteBuffer copy = ByteBuffer.allocate(length);
        source.buffer().copyOut(source.from(), copy);
        return copy.flip();
    }

    /** Whether there is nothing to commit. */
    boolean isEmpty() {
        return pieces.isEmpty() && times.setAtimeNanos.isEmpty() && times.setMtimeNanos.isEmpty();
    }

    /** Whether this commit is known to have created the version in its outcome. */
    boolean createdVersion(ContentsOutcome outcome) {
        return !pieces.isEmpty() && !outcome.appliedEarlier();
    }

    /** The committed attributes at the time this was created. */
    ContentsAttributes before() {
        return before;
    }

    /** The buffers whose chunks are committed. The others were overwritten completely, or are inline. */
    Set<ChunkBuffer> stored() {
        return Collections.unmodifiableSet(stored);
    }

    /** The chunks of those buffers. */
    List<ChunkId> newChunks() {
        return newChunks.stream().map(StoredChunk::chunk).toList();
    }

    /** The extents after the commit. */
    List<Extent> pieces() {
        return pieces;
    }

    /**
     * The command for the file's cluster.
     *
     * @param durability covers this batch's chunks and earlier ones
     * @param ordering sorts the replicas of a new chunk
     */
    ContentsCommand toCommand(InodeId inode, Durability durability, UnaryOperator<StoredChunk> ordering) {
        ContentsCommand.NewData data = new ContentsCommand.NewData(
                newChunks.stream().map(ordering).toList(),
                kind == WriteBatch.Kind.APPENDED ? relative() : pieces,
                times.writtenNanos,
                durability);
        return switch (kind) {
            case POSITIONED ->
                new ContentsCommand.Commit(inode, data, minSize, times.setAtimeNanos, times.setMtimeNanos);
            case APPENDED -> new ContentsCommand.Append(inode, data);
        };
    }

    private List<Extent> relative() {
        return pieces.stream()
                .map(piece -> new Extent(piece.offset() - start, piece.length(), piece.source()))
                .toList();
    }
}
