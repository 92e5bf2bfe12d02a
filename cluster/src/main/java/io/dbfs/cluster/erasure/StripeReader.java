package io.dbfs.cluster.erasure;

import io.dbfs.common.ChunkId;
import io.dbfs.common.ErasureShape;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.proto.ChunkInfo;
import io.dbfs.proto.NodeAddress;
import io.dbfs.proto.Shard;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Reads a chunk or its shards, and rebuilds the parts that cannot be read directly. A read fails with EAGAIN if unreachable nodes may
 * still have enough shards, and otherwise with EIO. Buffers must be direct, and their positions do not change. Blocks; not thread-safe.
 */
public final class StripeReader {
    private final ShardIo io;
    private final ChunkInfo chunk;
    private final ErasureShape shape;
    private final Map<Integer, NodeAddress> nodes = new HashMap<>();
    private boolean isDamageFound;

    public StripeReader(ShardIo io, ChunkInfo chunk, List<NodeAddress> addresses) {
        this.io = io;
        this.chunk = chunk;
        shape = ErasureShape.of(chunk.getStripe());
        addresses.forEach(node -> nodes.put(node.getNodeId(), node));
    }

    static boolean isPermanent(FsException failure) {
        return failure.errno() == Errno.EIO || failure.errno() == Errno.ENOENT;
    }

    /** Reads a range of the chunk. */
    public void read(int offset, ByteBuffer target) {
        if (offset < 0 || target.remaining() > chunk.getLength() - offset) {
            throw new FsException(Errno.EINVAL, "read of chunk " + new ChunkId(chunk.getId()) + " beyond its end");
        }
        int shardBytes = shape.shardBytes(chunk.getLength());
        for (int done = 0; done < target.remaining(); ) {
            int inShard = (offset + done) % shardBytes;
            int count = Math.min(Math.min(Pieces.BYTES, shardBytes - inShard), target.remaining() - done);
            readShards(inShard, Map.of((offset + done) / shardBytes, target.slice(target.position() + done, count)));
            done += count;
        }
    }

    /** Reads the same range, of at most one piece, of several shards. */
    void readShards(int offset, Map<Integer, ByteBuffer> targets) {
        int length = targets.values().iterator().next().remaining();
        int first = ErasureShape.BLOCK_BYTES - offset % ErasureShape.BLOCK_BYTES;
        try {
            readAtOnce(offset, length, targets);
        } catch (FsException failure) {
            if (!isDamageFound || length <= first) {
                throw failure;
            }
            // The shards may be damaged in different blocks.
            readShards(offset, slices(targets, 0, first));
            readShards(offset + first, slices(targets, first, length - first));
        }
    }

    private static Map<Integer, ByteBuffer> slices(Map<Integer, ByteBuffer> buffers, int from, int length) {
        Map<Integer, ByteBuffer> slices = new TreeMap<>(buffers);
        slices.replaceAll((index, buffer) -> buffer.slice(buffer.position() + from, length));
        return slices;
    }

    private void readAtOnce(int offset, int length, Map<Integer, ByteBuffer> targets) {
        Map<Integer, ByteBuffer> known = new TreeMap<>();
        Map<Integer, ByteBuffer> lacking = new TreeMap<>(targets);
        Set<Integer> existing = new HashSet<>();
        String cause = "the others are missing";
        try (Pieces pieces = new Pieces(length)) {
            for (Shard shard : order(targets.keySet())) {
                int index = shard.getIndex();
                if (known.containsKey(index)) {
                    continue;
                }
                ByteBuffer buffer = Objects.requireNonNullElseGet(targets.get(index), pieces::take);
                try {
                    io.read(address(shard), new ChunkId(shard.getId()), offset, buffer.duplicate());
                } catch (FsException failure) {
                    cause = String.valueOf(failure.getMessage());
                    isDamageFound |= failure.errno() == Errno.EIO;
                    if (!isPermanent(failure)) {
                        existing.add(index);
                    }
                    continue;
                }
                existing.add(index);
                known.put(index, buffer);
                lacking.remove(index);
                if (lacking.isEmpty()) {
                    return;
                }
                if (known.size() == shape.data()) {
                    Pieces.compute(known, lacking);
                    return;
                }
            }
        }
        throw new FsException(
                existing.size() >= shape.data() || existing.containsAll(targets.keySet()) ? Errno.EAGAIN : Errno.EIO,
                "chunk " + new ChunkId(chunk.getId()) + ": " + known.size() + " shards are readable (expected: "
                        + shape.data() + "); " + cause);
    }

    private NodeAddress address(Shard shard) {
        NodeAddress node = nodes.get(shard.getNodeId());
        if (node == null) {
            throw new FsException(Errno.ENOTCONN, "node n" + shard.getNodeId() + " is dead");
        }
        return node;
    }

    /** Prefers reachable nodes, then intact shards, then those that need no decoding, and then local ones. */
    private List<Shard> order(Set<Integer> wanted) {
        Set<Integer> suspects = select(io::isSuspect);
        Set<Integer> local = select(io::isLocal);
        return chunk.getStripe().getShardsList().stream()
                .sorted(Comparator.<Shard, Boolean>comparing(
                                shard -> shard.getUnreachable() || suspects.contains(shard.getNodeId()))
                        .thenComparing(Shard::getDamaged)
                        .thenComparing(shard -> !wanted.contains(shard.getIndex()))
                        .thenComparing(shard -> !local.contains(shard.getNodeId())))
                .toList();
    }

    private Set<Integer> select(Predicate<NodeAddress> filter) {
        return nodes.values().stream()
                .filter(filter)
                .map(NodeAddress::getNodeId)
                .collect(Collectors.toSet());
    }
}
