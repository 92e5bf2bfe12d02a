package io.dbfs.cluster.chunk;

import io.dbfs.cluster.chunk.store.ChunkRange;
import io.dbfs.cluster.chunk.store.ChunkStore;
import io.dbfs.common.ChunkId;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.Refusals;
import io.dbfs.common.buffer.BufferPool;
import io.dbfs.proto.ChunkReadHeader;
import io.dbfs.proto.ChunkReadRequest;
import io.dbfs.proto.DescriptorSocket;
import io.dbfs.rpc.bulk.BlockChecksums;
import io.dbfs.rpc.wire.WireConnection;
import io.dbfs.rpc.wire.WireDeadline;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves one read, frame by frame, as fast as the client receives. Runs on the connection's thread. */
final class ChunkSender {
    private static final Logger LOG = LoggerFactory.getLogger(ChunkSender.class);

    private final ChunkStore store;
    private final BufferPool buffers;
    private final ChunkServiceOptions options;
    private final WireConnection client;
    private final DescriptorSharing sharing;
    private final LongAdder sentBytes;
    /** To be sent with the next frame. */
    private Optional<DescriptorSocket> socket = Optional.empty();

    /** @param sentBytes counts what is sent */
    ChunkSender(
            ChunkStore store,
            BufferPool buffers,
            ChunkServiceOptions options,
            WireConnection client,
            DescriptorSharing sharing,
            LongAdder sentBytes) {
        this.store = store;
        this.buffers = buffers;
        this.options = options;
        this.client = client;
        this.sharing = sharing;
        this.sentBytes = sentBytes;
    }

    /**
     * Sends the requested range; on a failure, a refusal in place of the rest.
     *
     * @return false if the chunk may be encoded and has no replica here, in which case nothing was sent
     * @throws IOException if the client disconnects or stalls
     */
    boolean send(ChunkReadRequest request, boolean mayBeEncoded) throws IOException {
        int at = request.getOffset();
        ChunkId id = new ChunkId(request.getChunkId());
        try {
            requireValid(id, request);
            if (request.getDescriptorSocketWanted()
                    && client.isWithinHost()
                    && store.file(id).isPresent()) {
                socket = sharing.socket();
            }
            int end = request.getOffset() + request.getLength();
            while (at < end) {
                // Later frames start on a block boundary, so that no block is read twice.
                int room = options.readFrameBytes() - at % BlockChecksums.BLOCK_BYTES;
                int count = Math.min(room, end - at);
                sendPiece(id, at, count);
                sentBytes.add(count);
                at += count;
            }
        } catch (FsException e) {
            if (mayBeEncoded && e.errno() == Errno.ENOENT && at == request.getOffset()) {
                return false;
            }
            if (e.errno() == Errno.EIO) {
                LOG.warn("read of chunk {}: {}", id, e.getMessage());
            }
            refuse(client, e);
        }
        return true;
    }

    /** As {@link #send}, for an encoded chunk. It does not use the store. */
    void sendFromShards(ChunkReadRequest request, ShardedChunks sharded) throws IOException {
        ByteBuffer buffer = buffers.takeBeyondLimit(options.readFrameBytes());
        try {
            int end = request.getOffset() + request.getLength();
            for (int at = request.getOffset(); at < end; at += options.readFrameBytes()) {
                ByteBuffer frame = buffer.slice(0, Math.min(options.readFrameBytes(), end - at));
                sharded.read(new ChunkId(request.getChunkId()), at, frame);
                sentBytes.add(frame.remaining());
                WireDeadline deadline = client.within(options.stallTimeout());
                try (deadline) {
                    client.send(
                            header(at, BlockChecksums.ofPieces(at, frame))
                                    .setFromShards(true)
                                    .build()
                                    .toByteArray(),
                            frame);
                }
            }
        } catch (FsException e) {
            refuse(client, e);
        } finally {
            buffers.release(buffer);
        }
    }

    static void refuse(WireConnection client, FsException failure) throws IOException {
        client.send(ChunkReadHeader.newBuilder()
                .setRefusal(Refusals.of(failure))
                .build()
                .toByteArray());
    }

    private static void requireValid(ChunkId id, ChunkReadRequest request) {

        long end = Integer.toUnsignedLong(request.getOffset()) + Integer.toUnsignedLong(request.getLength());
        if (end > ChunkStore.MAX_CHUNK_BYTES) {
            throw new FsException(Errno.EINVAL, "read of chunk " + id + " to " + end);
        }
    }

    private void sendPiece(ChunkId id, int offset, int count) throws IOException {
        // Only unencrypted bytes can go from the file to the socket without a copy.
        Optional<ChunkRange> range = client.isEncrypted() ? Optional.empty() : store.range(id, offset, count);
        if (range.isEmpty()) {
            copyPiece(id, offset, count);
            return;
        }
        ChunkRange bytes = range.get();
        WireDeadline deadline = client.within(options.stallTimeout());
        try (bytes;
                deadline) {
            client.send(header(offset, bytes.checksums()).build().toByteArray(), bytes);
        }
    }

    private ChunkReadHeader.Builder header(int offset, int[] checksums) {
        ChunkReadHeader.Builder header = ChunkReadHeader.newBuilder().setOffset(offset);
        for (int checksum : checksums) {
            header.addCrc32C(checksum);
        }
        socket.ifPresent(header::setDescriptorSocket);
        socket = Optional.empty();
        return header;
    }

    private void copyPiece(ChunkId id, int offset, int count) throws IOException {
        ByteBuffer buffer = buffers.takeBeyondLimit(options.readFrameBytes());
        try {
            int[] checksums = store.readWithChecksums(id, offset, buffer.limit(count));
            if (buffer.hasRemaining()) {
                throw new FsException(
                        Errno.EINVAL, "read of chunk " + id + " to " + (offset + count) + ", beyond its end");
            }
            WireDeadline deadline = client.within(options.stallTimeout());
            try (deadline) {
                client.send(header(offset, checksums).build().toByteArray(), buffer.flip());
            }
        } finally {
            buffers.release(buffer);
        }
    }
}
