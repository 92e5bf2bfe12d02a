package io.dbfs.cluster.leader;

import com.google.protobuf.ByteString;
import io.dbfs.common.StorageClasses;
import io.dbfs.proto.ChunkInfo;
import io.dbfs.proto.ChunkSlice;
import io.dbfs.proto.Extent;
import io.dbfs.proto.RewriteExtents;
import io.dbfs.proto.StorageClass;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** The files of the next pack, in inode order, which is roughly the order in which directories list them. Not thread-safe. */
final class PackBatch {
    /** Bounds the time for which one command occupies the state machine. */
    private static final int EXTENTS_MAX = 512;

    private final int bytesMax;
    private final Map<Long, Pieces> files = new TreeMap<>(Long::compareUnsigned);
    private final Map<Long, ChunkInfo> sources = new HashMap<>();
    private long bytes;
    private int extents;

    /**
     * The extents of one file that move.
     *
     * @param version of the file when they were read
     * @param replicas the number that the file needs
     * @param sources the packs that some of them are in now
     */
    record Pieces(
            long inode,
            long version,
            int replicas,
            StorageClass policies,
            List<Extent> extents,
            Collection<ChunkInfo> sources) {
        long bytes() {
            return extents.stream().mapToLong(Extent::getLength).sum();
        }
    }

    /** A pack's bytes, and the extents that will refer to them. */
    record Layout(ByteString bytes, List<RewriteExtents> files) {}

    PackBatch(int bytesMax) {
        this.bytesMax = bytesMax;
    }

    boolean isEmpty() {
        return files.isEmpty();
    }

    boolean contains(long inode) {
        return files.containsKey(inode);
    }

    long bytes() {
        return bytes;
    }

    /** Returns the class of the file that needs the most replicas. */
    StorageClass storageClass() {
        return files.values().stream()
                .max(Comparator.comparingInt(Pieces::replicas))
                .map(file -> StorageClasses.of(file.replicas(), file.policies().getDisks()))
                .orElseThrow();
    }

    /** The first file always fits. */
    boolean fits(Pieces file) {
        return isEmpty()
                || (bytes + file.bytes() <= bytesMax && extents + file.extents().size() <= EXTENTS_MAX);
    }

    void add(Pieces file) {
        files.put(file.inode(), file);
        file.sources().forEach(pack -> sources.put(pack.getId(), pack));
        bytes += file.bytes();
        extents += file.extents().size();
    }

    /** Reads the bytes that are in other packs, and arranges everything that could be read for the chunk with this id. */
    Layout layOut(long chunk, PackReader packs) {
        UnaryOperator<Extent> inline = packs.read(
                files.values().stream().flatMap(file -> file.extents().stream()).toList(),
                sources.values(),
                Integer.MAX_VALUE);
        ByteString contents = ByteString.EMPTY;
        List<RewriteExtents> rewrites = new ArrayList<>();
        for (Pieces file : files.values()) {
            RewriteExtents.Builder rewrite =
                    RewriteExtents.newBuilder().setInode(file.inode()).setVersion(file.version());
            for (Extent extent : file.extents().stream()
                    .map(inline)
                    .filter(Extent::hasInline)
                    .toList()) {
                rewrite.addExtents(extent.toBuilder()
                        .setChunk(ChunkSlice.newBuilder().setChunkId(chunk).setChunkOffset(contents.size())));
                contents = contents.concat(extent.getInline());
            }
            if (rewrite.getExtentsCount() > 0) {
                rewrites.add(rewrite.build());
            }
        }
        return new Layout(contents, rewrites);
    }
}
