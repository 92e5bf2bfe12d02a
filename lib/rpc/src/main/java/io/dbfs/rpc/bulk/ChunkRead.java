package io.dbfs.rpc.bulk;

import com.google.protobuf.UnsafeByteOperations;
import io.dbfs.common.ChunkId;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.NodeId;
import io.dbfs.common.Refusals;
import io.dbfs.common.log.CurrentOperation;
import io.dbfs.common.security.SignedCapability;
import io.dbfs.proto.ChunkReadHeader;
import io.dbfs.proto.ChunkReadRequest;
import io.dbfs.proto.ChunkRequest;
import io.dbfs.rpc.wire.WireConnection;
import io.dbfs.rpc.wire.WireDeadline;
import io.dbfs.rpc.wire.WireKind;
import io.dbfs.rpc.wire.WirePool;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** One attempt to read a range of a chunk from one node. {@link #cancel} may come from any thread. */
public final class ChunkRead {
    private final WirePool pool;
    private final NodeId node;
    private final String address;
    private final Duration timeout;
    private final @Nullable ShortCircuit shortCircuit;
    private volatile boolean cancelled;
    private volatile WirePool.@Nullable Lent lent;
    /** The node refused the read: its reply is complete, and the connection can be reused. */
    private boolean refused;

    private boolean fromShards;

    /**
     * Creates an attempt without starting it.
     *
     * @param address host:port of the node's API
     * @param timeout for the whole read
     */
    public ChunkRead(WirePool pool, NodeId node, String address, Duration timeout) {
        this(pool, node, address, timeout, null);
    }

    /** Creates an attempt that reads a local node's files directly if possible. */
    public ChunkRead(
            WirePool pool, NodeId node, String address, Duration timeout, @Nullable ShortCircuit shortCircuit) {
        this.shortCircuit = shortCircuit;
        this.pool = pool;
        this.node = node;
        this.address = address;
        this.timeout = timeout;
    }

    /**
     * Fills {@code target} with the chunk's bytes from {@code offset} on, verified. Blocks. After a failure the
     * target's content is undefined.
     *
     * @throws FsException ENOENT if the node does not have the chunk, EIO if the data is damaged, ETIMEDOUT, ECANCELED, and
     *     ENOTCONN for any other transport error
     */
    public void read(ChunkId chunk, int offset, ByteBuffer target) {
        read(chunk, SignedCapability.NONE, offset, target);
    }

    /** As {@link #read(ChunkId, int, ByteBuffer)}, for a caller that is limited to an export; EACCES without a valid capability. */
    public void read(ChunkId chunk, SignedCapability capability, int offset, ByteBuffer target) {
        if (shortCircuit != null && shortCircuit.read(node, address, chunk, offset, target)) {
            return;
        }
        WirePool.Lent connection;
        try {
            connection = pool.lend(address, WireKind.CHUNKS);
        } catch (IOException e) {
            throw ChunkFailures.of(node, e);
        }
        lent = connection;
        WireDeadline deadline = connection.connection().within(timeout);
        try (deadline) {
            if (cancelled) {
                throw new EOFException("cancelled");
            }
            receiveAll(connection.connection(), chunk, capability, offset, target);
            lent = null;
        } catch (IOException e) {
            connection.discard();
            throw failure(e, deadline);
        } catch (FsException e) {
            lent = null;
            if (refused) {
                pool.giveBack(connection);
            } else {
                connection.discard();
            }
            throw e;
        }
        pool.giveBack(connection);
    }

    private FsException failure(IOException failure, WireDeadline deadline) {
        if (cancelled) {
            return new FsException(Errno.ECANCELED, "node " + node + ": read cancelled");
        }
        return ChunkFailures.of(node, deadline.hasPassed() ? deadline.exception() : failure);
    }

    private void receiveAll(
            WireConnection connection, ChunkId chunk, SignedCapability capability, int offset, ByteBuffer target)
            throws IOException {
        boolean socketWanted =
                shortCircuit != null && connection.isWithinHost() && shortCircuit.isSocketWanted(address);
        connection.send(ChunkRequest.newBuilder()
                .setRead(ChunkReadRequest.newBuilder()
                        .setOperation(CurrentOperation.id())
                        .setChunkId(chunk.value())
                        .setNodeId(node.value())
                        .setOffset(offset)
                        .setLength(target.remaining())
                        .setDescriptorSocketWanted(socketWanted)
                        .setCapability(UnsafeByteOperations.unsafeWrap(capability.encoded())))
                .build()
                .toByteArray());
        int at = offset;
        while (target.hasRemaining()) {
            byte[] bytes = connection.receive();
            if (bytes == null) {
                throw new EOFException("closed the connection");
            }
            ChunkReadHeader header = ChunkReadHeader.parseFrom(bytes);
            at += receive(connection, header, at, target);
            fromShards = header.getFromShards();
            if (shortCircuit != null && header.hasDescriptorSocket()) {
                shortCircuit.learned(address, header.getDescriptorSocket());
            }
        }
    }

    private int receive(WireConnection connection, ChunkReadHeader header, int at, ByteBuffer target)
            throws IOException {
        refused = Refusals.refused(header.getRefusal());
        Refusals.check(header.getRefusal());
        int count = connection.payloadBytes();
        if (header.getOffset() != at || count == 0 || count > target.remaining()) {
            throw new FsException(
                    Errno.EIO,
                    "node " + node + " sent " + count + " bytes at " + header.getOffset() + " (expected: at " + at
                            + ", at most " + target.remaining() + ")");
        }
        ByteBuffer bytes = target.slice(target.position(), count);
        connection.receivePayload(bytes);
        verify(header, at, bytes.flip());
        target.position(target.position() + count);
        return count;
    }

    private void verify(ChunkReadHeader header, int at, ByteBuffer bytes) {
        int[] checksums = BlockChecksums.ofPieces(at, bytes);
        if (header.getCrc32CCount() != checksums.length) {
            throw new FsException(Errno.EIO, "node " + node + " sent " + header.getCrc32CCount() + " checksums");
        }
        for (int i = 0; i < checksums.length; i++) {
            if (header.getCrc32C(i) != checksums[i]) {
                throw new FsException(Errno.EIO, "node " + node + " sent data with a checksum mismatch, after " + at);
            }
        }
    }

    /** Cancels the read: {@link #read} fails soon. */
    public void cancel() {
        cancelled = true;
        WirePool.Lent current = lent;
        if (current != null) {
            current.discard();
        }
    }

    /** Returns whether the node has answered a completed read from shards instead of a replica. */
    public boolean wasFromShards() {
        return fromShards;
    }
}
