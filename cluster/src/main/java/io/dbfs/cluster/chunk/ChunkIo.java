package io.dbfs.cluster.chunk;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.dbfs.common.ChunkId;
import io.dbfs.common.FsException;
import io.dbfs.common.NodeId;
import io.dbfs.common.Refusals;
import io.dbfs.proto.ChunkInfo;
import io.dbfs.proto.ChunkWriteBegin;
import io.dbfs.proto.ChunkWriteReply;
import io.dbfs.proto.NodeAddress;
import io.dbfs.proto.Placement;
import io.dbfs.rpc.bulk.BlockChecksums;
import io.dbfs.rpc.bulk.ChunkRead;
import io.dbfs.rpc.bulk.ChunkWrite;
import io.dbfs.rpc.wire.WirePool;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.function.IntConsumer;

/** Reads and writes chunks of a cluster, for compaction and mirrors. Blocks for a bounded time. Thread-safe. */
public final class ChunkIo implements ReplicaIo {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private final WirePool pool;
    private final IntConsumer charge;
    private final Duration readTimeout;

    /** {@code charge}: is given the length of each chunk that is written; does not block. */
    public ChunkIo(WirePool pool, IntConsumer charge) {
        this(pool, charge, TIMEOUT);
    }

    /** The same with another timeout for each read from a replica. */
    public ChunkIo(WirePool pool, IntConsumer charge, Duration readTimeout) {
        this.readTimeout = readTimeout;
        this.pool = pool;
        this.charge = charge;
    }

    /**
     * Writes a chunk durably along its chain and returns it as stored.
     *
     * @throws FsException if the chain failed
     */
    @Override
    public ChunkInfo write(Placement placement, byte[] bytes) {
        charge.accept(bytes.length);
        NodeAddress first = placement.getChain(0);
        ChunkWriteBegin begin = ChunkWriteBegin.newBuilder()
                .setChunkId(placement.getChunkId())
                .setNodeId(first.getNodeId())
                .setMaxLength(bytes.length)
                .addAllChain(placement.getChainList().subList(1, placement.getChainCount()))
                .build();
        ChunkWriteReply stored;
        int checksum;
        try (ChunkWrite write = ChunkWrite.begin(pool, first.getAddress(), begin, TIMEOUT)) {
            for (int offset = 0; offset < bytes.length; offset += ChunkWrite.FRAME_BYTES_MAX) {
                int count = Math.min(ChunkWrite.FRAME_BYTES_MAX, bytes.length - offset);
                ByteBuffer part = ByteBuffer.wrap(bytes, offset, count).slice();
                if (!write.send(part, BlockChecksums.of(part))) {
                    break;
                }
            }
            write.seal(bytes.length, /* sync= */ true);
            stored = write.awaitReply();
            checksum = write.checksum();
        }
        Refusals.check(stored.getRefusal());
        return ChunkInfo.newBuilder()
                .setId(placement.getChunkId())
                .setLength(bytes.length)
                .setChecksum(checksum)
                .addAllReplicas(stored.getStoredOnList())
                .build();
    }

    @Override
    public ByteString read(ChunkId chunk, int offset, int length, NodeAddress node) {
        ByteBuffer bytes = ByteBuffer.allocate(length);
        new ChunkRead(pool, new NodeId(node.getNodeId()), node.getAddress(), readTimeout).read(chunk, offset, bytes);
        return UnsafeByteOperations.unsafeWrap(bytes.flip());
    }
}
