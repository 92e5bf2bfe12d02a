package io.dbfs.rpc.bulk;

import io.dbfs.common.FsException;
import io.dbfs.common.NodeId;
import io.dbfs.proto.ChunkRequest;
import io.dbfs.proto.ChunkWriteBegin;
import io.dbfs.proto.ChunkWriteData;
import io.dbfs.proto.ChunkWriteHeader;
import io.dbfs.proto.ChunkWriteReply;
import io.dbfs.proto.ChunkWriteSeal;
import io.dbfs.rpc.wire.WireConnection;
import io.dbfs.rpc.wire.WireDeadline;
import io.dbfs.rpc.wire.WireKind;
import io.dbfs.rpc.wire.WirePool;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;

/**
 * Writes a chunk to a node, which forwards it along the replication chain. Blocks for a bounded time while the node does not keep
 * up. Used by one thread at a time; {@link #close} may be called from any. Every failure is an {@link FsException} of {@link
 * ChunkFailures}, after which the write can only be closed; a node that refuses the chunk says why in its reply.
 */
public final class ChunkWrite implements AutoCloseable {
    /** The longest payload of a frame. */
    public static final int FRAME_BYTES_MAX = 256 << 10;

    /** Timeout for a reply that has already arrived. */
    private static final Duration RECEIVE_TIME = Duration.ofMillis(100);

    private final WirePool pool;
    private final NodeId node;
    private final WirePool.Lent lent;
    private final Duration stallTimeout;
    private int sentChecksum;
    private boolean sealed;
    private long sealedNanos;
    private volatile boolean over;

    private ChunkWrite(WirePool pool, NodeId node, WirePool.Lent lent, Duration stallTimeout) {
        this.pool = pool;
        this.node = node;
        this.lent = lent;
        this.stallTimeout = stallTimeout;
    }

    /**
     * Starts writing a chunk.
     *
     * @param address host:port of the API of the first node in {@code begin}
     * @param stallTimeout how long the node may take no data, or take to reply
     */
    public static ChunkWrite begin(WirePool pool, String address, ChunkWriteBegin begin, Duration stallTimeout) {
        NodeId node = new NodeId(begin.getNodeId());
        WirePool.Lent lent;
        try {
            lent = pool.lend(address, WireKind.CHUNKS);
        } catch (IOException e) {
            throw ChunkFailures.of(node, e);
        }
        ChunkWrite write = new ChunkWrite(pool, node, lent, stallTimeout);
        write.bounded(connection -> connection.send(
                ChunkRequest.newBuilder().setWrite(begin).build().toByteArray()));
        return write;
    }

    /**
     * Sends the next bytes; false if the node has already replied, which means that it refuses the chunk: see {@link
     * #awaitReply}.
     *
     * @param payload at most {@link #FRAME_BYTES_MAX}; a multiple of 64 KiB except for the last one. May be reused afterwards
     * @param checksums CRC32C of each 64 KiB of the payload
     */
    public boolean send(ByteBuffer payload, int[] checksums) {
        ChunkWriteData.Builder data = ChunkWriteData.newBuilder();
        for (int checksum : checksums) {
            data.addCrc32C(checksum);
        }
        byte[] header = ChunkWriteHeader.newBuilder().setData(data).build().toByteArray();
        sentChecksum = BlockChecksums.extend(sentChecksum, checksums, payload.remaining());
        boolean[] answered = new boolean[1];
        bounded(connection -> {
            answered[0] = connection.hasInput();
            if (!answered[0]) {
                connection.send(header, payload);
            }
        });
        return !answered[0];
    }

    /**
     * Completes the chunk.
     *
     * @param length of the whole chunk
     * @param sync whether every node must make it durable before it replies
     */
    public void seal(int length, boolean sync) {
        ChunkWriteSeal seal =
                ChunkWriteSeal.newBuilder().setLength(length).setSync(sync).build();
        byte[] header = ChunkWriteHeader.newBuilder().setSeal(seal).build().toByteArray();
        bounded(connection -> connection.send(header));
        sealed = true;
        sealedNanos = pool.nanoTime();
    }

    /** Waits for the reply, which may be a refusal, at most for the stall timeout after {@link #seal}. */
    public ChunkWriteReply awaitReply() {
        ChunkWriteReply[] reply = new ChunkWriteReply[1];
        Duration left = sealed ? stallTimeout.minusNanos(pool.nanoTime() - sealedNanos) : stallTimeout;
        bounded(left.compareTo(RECEIVE_TIME) < 0 ? RECEIVE_TIME : left, connection -> {
            byte[] header = connection.receive();
            if (header == null) {
                throw new EOFException("closed the connection");
            }
            reply[0] = ChunkWriteReply.parseFrom(header);
        });
        if (sealed) {
            over = true;
            pool.giveBack(lent);
        }
        return reply[0];
    }

    /** Returns the CRC32C of all bytes that were sent. */
    public int checksum() {
        return sentChecksum;
    }

    /** The first node of the chain. */
    public NodeId node() {
        return node;
    }

    private interface Step {
        void on(WireConnection connection) throws IOException;
    }

    private void bounded(Step step) {
        bounded(stallTimeout, step);
    }

    private void bounded(Duration timeout, Step step) {
        WireDeadline deadline = lent.connection().within(timeout);
        try (deadline) {
            step.on(lent.connection());
        } catch (IOException e) {
            lent.discard();
            throw ChunkFailures.of(node, deadline.hasPassed() ? deadline.exception() : e);
        }
    }

    /** Aborts the write unless the reply has been received: the nodes then discard the partial chunk. */
    @Override
    public void close() {
        if (!over) {
            lent.discard();
        }
    }
}
