package io.dbfs.cluster.contents.state;

import com.google.protobuf.ByteString;
import io.dbfs.cluster.contents.state.ContentsTables.ExtentKey;
import io.dbfs.common.ChunkId;
import io.dbfs.common.InodeId;
import io.dbfs.common.StorageClasses;
import io.dbfs.machine.StateReader;
import io.dbfs.proto.ChunkSlice;
import io.dbfs.proto.Extent;
import io.dbfs.proto.ExtentRecord;
import io.dbfs.proto.FileRecord;
import io.dbfs.proto.StorageClass;
import java.util.ArrayList;
import java.util.List;

/**
 * One file's sorted, non-overlapping extents. A change touches only the changed range and its neighbours, and updates the file's
 * totals and the chunks' live bytes.
 */
public final class ExtentMap {
    /** The bytes [from, to) of a file. */
    public record Range(long from, long to) {}

    private final ContentsState state;
    private final InodeId inode;
    private final FileRecord.Builder file;

    /** The map of a file; its totals are updated in {@code file}. */
    public ExtentMap(ContentsState state, FileRecord.Builder file) {
        this.state = state;
        this.file = file;
        inode = new InodeId(file.getAttributes().getInode());
    }

    /** Writes an extent over whatever is in its range; a hole only deletes. */
    public void write(Extent extent, long version) {
        long from = extent.getOffset();
        long to = end(extent);
        boolean joins = mayJoin(extent);
        List<ExtentRecord> near = reaching(from, to, joins);
        cut(near, from, to);
        if (extent.getSourceCase() == Extent.SourceCase.HOLE) {
            return;
        }
        ExtentRecord piece =
                ExtentRecord.newBuilder().setExtent(extent).setVersion(version).build();
        store(joins ? joinBefore(joinAfter(piece, near)) : piece);
    }

    /** Deletes the data in [from, to). */
    public void cut(long from, long to) {
        cut(reaching(from, to, /* andNext= */ false), from, to);
    }

    /** Deletes up to {@code limit} extents from the start; true if none is left. */
    public boolean release(int limit) {
        List<ExtentRecord> first = new ArrayList<>();
        ContentsTables.EXTENTS.scan(state.changes(), ExtentKey.first(inode), 1, (key, piece) -> {
            first.add(piece);
            return first.size() < limit;
        });
        first.forEach(this::remove);
        return file.getExtents() == 0;
    }

    /** Applies the file's class to at most {@code limit} extents beyond a position, and returns them. Totals do not change. */
    List<ExtentRecord> reclassify(long from, int limit) {
        List<ExtentRecord> visited = new ArrayList<>();
        ContentsTables.EXTENTS.scan(
                state.changes(),
                ExtentKey.beyond(inode, from),
                1,
                (key, piece) -> visited.add(piece) && visited.size() < limit);
        for (ExtentRecord piece : visited) {
            if (piece.getExtent().hasChunk() && !classified(piece).equals(piece)) {
                remove(piece);
                store(piece);
            }
        }
        return visited;
    }

    /** The parts of [from, to) that hold data written at or before a version. */
    public List<Range> writtenBy(long version, long from, long to) {
        return reaching(from, to, /* andNext= */ false).stream()
                .filter(piece -> Long.compareUnsigned(piece.getVersion(), version) <= 0)
                .map(ExtentRecord::getExtent)
                .map(extent -> new Range(Math.max(from, extent.getOffset()), Math.min(to, end(extent))))
                .toList();
    }

    /**
     * Returns a file's extents in [from, to), clipped, in order: at most {@code limit}, ending with the one that exceeds
     * {@code inlineBytesMax}.
     */
    public static List<ExtentRecord> first(
            StateReader state, InodeId inode, long from, long to, int limit, long inlineBytesMax) {
        List<ExtentRecord> found = new ArrayList<>();
        long[] inlineBytes = new long[1];
        ContentsTables.EXTENTS.scan(state, ExtentKey.beyond(inode, from), 1, (key, piece) -> {
            long start = piece.getExtent().getOffset();
            if (start >= to) {
                return false;
            }
            ExtentRecord part =
                    slice(InlineBytes.with(state, inode, piece), Math.max(from, start), Math.min(to, key.end()));
            found.add(part);
            inlineBytes[0] += part.getExtent().getInline().size();
            return found.size() < limit && inlineBytes[0] <= inlineBytesMax;
        });
        return found;
    }

    public static long end(Extent extent) {
        return extent.getOffset() + Integer.toUnsignedLong(extent.getLength());
    }

    /** The part of an extent between two positions inside it. */
    public static ExtentRecord slice(ExtentRecord piece, long from, long to) {
        Extent whole = piece.getExtent();
        if (from == whole.getOffset() && to == end(whole)) {
            return piece;
        }
        long skip = from - whole.getOffset();
        Extent.Builder part = Extent.newBuilder().setOffset(from).setLength((int) (to - from));
        if (whole.getSourceCase() == Extent.SourceCase.CHUNK) {
            part.setChunk(whole.getChunk().toBuilder()
                    .setChunkOffset((int) (whole.getChunk().getChunkOffset() + skip)));
        } else {
            part.setInline(whole.getInline().substring((int) skip, (int) (skip + to - from)));
        }
        return piece.toBuilder().setExtent(part).build();
    }

    /** The extents that overlap [from, to), in order; with {@code andNext} also the one that starts at {@code to}. */
    private List<ExtentRecord> reaching(long from, long to, boolean andNext) {
        if (file.getExtents() == 0) {
            // A new file has no extents; scanning for them would be most of the cost of its first commit.
            return List.of();
        }
        List<ExtentRecord> found = new ArrayList<>();
        ContentsTables.EXTENTS.scan(state.changes(), ExtentKey.beyond(inode, from), 1, (key, piece) -> {
            long start = piece.getExtent().getOffset();
            if (start < to || (andNext && start == to)) {
                found.add(piece);
            }
            return key.end() < to || (andNext && key.end() == to);
        });
        return List.copyOf(found);
    }

    private void cut(List<ExtentRecord> near, long from, long to) {
        for (ExtentRecord piece : near) {
            long start = piece.getExtent().getOffset();
            long end = end(piece.getExtent());
            if (start >= to) {
                continue;
            }
            // Load the data before it is deleted with the extent.
            ExtentRecord whole = start < from || end > to ? withBytes(piece) : piece;
            remove(piece);
            if (start < from) {
                store(slice(whole, start, from));
            }
            if (end > to) {
                store(slice(whole, to, end));
            }
        }
    }

    private ExtentRecord joinAfter(ExtentRecord piece, List<ExtentRecord> near) {
        if (near.isEmpty()) {
            return piece;
        }
        ExtentRecord next = near.get(near.size() - 1);
        if (next.getExtent().getOffset() != end(piece.getExtent()) || !joins(piece.getExtent(), next.getExtent())) {
            return piece;
        }
        ExtentRecord joined = join(piece, withBytes(next));
        remove(next);
        return joined;
    }

    private ExtentRecord joinBefore(ExtentRecord piece) {
        if (file.getExtents() == 0) {
            return piece;
        }
        return ContentsTables.EXTENTS
                .get(state.changes(), key(piece.getExtent().getOffset()))
                .filter(before -> joins(before.getExtent(), piece.getExtent()))
                .map(before -> {
                    ExtentRecord joined = join(withBytes(before), piece);
                    remove(before);
                    return joined;
                })
                .orElse(piece);
    }

    /** Whether this extent could be merged with a neighbour at all. */
    private static boolean mayJoin(Extent extent) {
        return switch (extent.getSourceCase()) {
            case CHUNK -> true;
            case INLINE -> Integer.toUnsignedLong(extent.getLength()) < ContentsLimits.INLINE_MERGE_BYTES_MAX;
            case HOLE, SOURCE_NOT_SET -> false;
        };
    }

    private static boolean joins(Extent first, Extent second) {
        if (first.getSourceCase() != second.getSourceCase()) {
            return false;
        }
        long length = Integer.toUnsignedLong(first.getLength()) + Integer.toUnsignedLong(second.getLength());
        if (first.getSourceCase() == Extent.SourceCase.INLINE) {
            return length <= ContentsLimits.INLINE_MERGE_BYTES_MAX;
        }
        ChunkSlice left = first.getChunk();
        ChunkSlice right = second.getChunk();
        return length <= ContentsLimits.EXTENT_BYTES_MAX
                && left.getChunkId() == right.getChunkId()
                && left.getChunkOffset() + first.getLength() == right.getChunkOffset();
    }

    private static ExtentRecord join(ExtentRecord first, ExtentRecord second) {
        Extent.Builder whole = first.getExtent().toBuilder()
                .setLength(first.getExtent().getLength() + second.getExtent().getLength());
        if (whole.getSourceCase() == Extent.SourceCase.INLINE) {
            ByteString bytes =
                    first.getExtent().getInline().concat(second.getExtent().getInline());
            whole.setInline(bytes);
        }
        return ExtentRecord.newBuilder()
                .setExtent(whole)
                .setVersion(Math.max(first.getVersion(), second.getVersion()))
                .build();
    }

    private ExtentRecord withBytes(ExtentRecord piece) {
        return InlineBytes.with(state.changes(), inode, piece);
    }

    private ExtentKey key(long end) {
        return new ExtentKey(inode.value(), end);
    }

    /** Returns an extent with the file's present class. */
    private ExtentRecord classified(ExtentRecord piece) {
        StorageClass storage = file.getAttributesOrBuilder().getStorageClass();
        if (storage.equals(piece.getStorageClass())) {
            return piece;
        }
        return StorageClasses.isDefault(storage)
                ? piece.toBuilder().clearStorageClass().build()
                : piece.toBuilder().setStorageClass(storage).build();
    }

    private void store(ExtentRecord piece) {
        Extent extent = piece.getExtent();
        ExtentRecord stored = extent.hasChunk() ? classified(piece) : piece;
        if (InlineBytes.belongApart(extent, file.getExtents())) {
            ContentsTables.INLINE_BYTES.put(state.changes(), key(end(extent)), extent.getInline());
            stored = InlineBytes.without(piece);
        }
        ContentsTables.EXTENTS.put(state.changes(), key(end(extent)), stored);
        account(extent, stored.getStorageClass(), 1);
    }

    private void remove(ExtentRecord piece) {
        Extent extent = piece.getExtent();
        if (InlineBytes.areApart(piece)) {
            ContentsTables.INLINE_BYTES.delete(state.changes(), key(end(extent)));
        }
        ContentsTables.EXTENTS.delete(state.changes(), key(end(extent)));
        account(extent, piece.getStorageClass(), -1);
    }

    private void account(Extent extent, StorageClass storage, int sign) {
        long bytes = sign * Integer.toUnsignedLong(extent.getLength());
        file.setExtents(file.getExtents() + sign);
        file.getAttributesBuilder()
                .setAllocatedBytes(file.getAttributesBuilder().getAllocatedBytes() + bytes);
        if (extent.getSourceCase() == Extent.SourceCase.INLINE) {
            file.setInlineExtents(file.getInlineExtents() + sign).setInlineBytes(file.getInlineBytes() + bytes);
        } else {
            state.chunks().addLive(new ChunkId(extent.getChunk().getChunkId()), inode, storage, bytes);
        }
    }
}
