package io.dbfs.cluster.erasure;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.buffer.BufferPool;
import io.dbfs.natives.GaloisMatrix;
import io.dbfs.rpc.bulk.ChunkWrite;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** The buffers of one step of coding. Shards are processed in pieces, so the memory does not depend on the chunk size. Not thread-safe. */
final class Pieces implements AutoCloseable {
    static final int BYTES = ChunkWrite.FRAME_BYTES_MAX;

    private static final BufferPool POOL = BufferPool.of(32L << 20);
    private static final LoadingCache<Mapping, GaloisMatrix> MATRICES = Caffeine.newBuilder()
            .maximumSize(256)
            .executor(Runnable::run)
            .build(mapping -> GaloisMatrix.between(mapping.sources(), mapping.targets()));

    private final List<ByteBuffer> taken = new ArrayList<>();
    private final int length;

    private record Mapping(List<Integer> sources, List<Integer> targets) {}

    Pieces(int length) {
        this.length = length;
    }

    ByteBuffer take() {
        ByteBuffer buffer = POOL.takeBeyondLimit(BYTES);
        taken.add(buffer);
        return buffer.slice(0, length);
    }

    Map<Integer, ByteBuffer> take(IntStream indexes) {
        Map<Integer, ByteBuffer> pieces = new TreeMap<>();
        indexes.forEach(index -> pieces.put(index, take()));
        return pieces;
    }

    /** Computes the pieces of some indexes from those of as many others as the stripe has data shards. */
    static void compute(Map<Integer, ByteBuffer> sources, Map<Integer, ByteBuffer> targets) {
        if (!GaloisMatrix.isAvailable()) {
            throw new FsException(
                    Errno.EOPNOTSUPP,
                    "erasure coding needs ISA-L on all storage hosts; install the package libisal2 or isa-l");
        }
        MATRICES.get(new Mapping(List.copyOf(sources.keySet()), List.copyOf(targets.keySet())))
                .multiply(List.copyOf(sources.values()), List.copyOf(targets.values()));
    }

    @Override
    public void close() {
        taken.forEach(POOL::release);
    }
}
