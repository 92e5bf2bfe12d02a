package io.dbfs.cluster.chunk;

import io.dbfs.cluster.capability.LimitedCaller;
import io.dbfs.cluster.capability.LimitedCaller.Right;
import io.dbfs.cluster.capability.LimitedCallers;
import io.dbfs.cluster.chunk.store.ChunkStore;
import io.dbfs.common.ChunkId;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.NodeId;
import io.dbfs.common.buffer.BufferPool;
import io.dbfs.proto.ChunkWriteBegin;
import io.dbfs.proto.ChunkWriteData;
import io.dbfs.proto.ChunkWriteHeader;
import io.dbfs.proto.ChunkWriteReply;
import io.dbfs.proto.ChunkWriteSeal;
import io.dbfs.rpc.HostPort;
import io.dbfs.rpc.bulk.BlockChecksums;
import io.dbfs.rpc.bulk.ChunkFailures;
import io.dbfs.rpc.bulk.ChunkWrite;
import io.dbfs.rpc.request.ServedRequest;
import io.dbfs.rpc.request.ServedRequest.RequestWait;
import io.dbfs.rpc.wire.WireConnection;
import io.dbfs.rpc.wire.WireDeadline;
import io.dbfs.rpc.wire.WirePool;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Receives one chunk: forwards it to the next node of the chain as it arrives, writes it to the local store, and replies when
 * both are done. Runs on the connection's thread.
 *
 * <p>A failure here or further down the chain is reported at once; data that the client has already sent is received and
 * discarded.
 */
final class ChunkReceiver implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ChunkReceiver.class);

    private final NodeId self;
    private final ChunkStore store;
    private final WirePool pool;
    private final BufferPool pieces;
    private final Executor disk;
    private final Duration stallTimeout;
    private final WireConnection client;
    private final LimitedCallers callers;
    private final Optional<LimitedCaller> limited;
    private final ChunkId id;
    private @Nullable ChunkCollector chunk;
    private @Nullable ChunkWrite next;
    private @Nullable RequestWait rest;
    private @Nullable ChunkWriteReply failure;
    private long receivedBytes;

    /** The resources that all receivers of a node share. */
    record Parts(
            NodeId self,
            ChunkStore store,
            WirePool pool,
            BufferPool pieces,
            Executor disk,
            Duration stallTimeout,
            LimitedCallers callers) {}

    /** @param limited the client, if it is limited to an export */
    ChunkReceiver(Parts parts, WireConnection client, Optional<LimitedCaller> limited, ChunkWriteBegin begin) {
        this.self = parts.self();
        this.store = parts.store();
        this.pool = parts.pool();
        this.pieces = parts.pieces();
        this.disk = parts.disk();
        this.stallTimeout = parts.stallTimeout();
        this.client = client;
        this.callers = parts.callers();
        this.limited = limited;
        this.id = new ChunkId(begin.getChunkId());
    }

    /**
     * Receives the chunk up to its seal, and replies.
     *
     * @throws IOException if the client disconnects or stalls
     */
    void receive(ChunkWriteBegin begin) throws IOException {
        attempt(() -> start(begin));
        sendFailure();
        while (true) {
            ChunkWriteHeader header = nextHeader();
            if (header.hasSeal()) {
                if (failure == null) {
                    client.send(seal(header.getSeal()).toByteArray());
                }
                return;
            }
            if (failure == null && chunk != null) {
                data(chunk, header.getData());
                sendFailure();
            }
        }
    }

    /** Bytes of the chunk that have arrived. */
    long receivedBytes() {
        return receivedBytes;
    }

    private void sendFailure() throws IOException {
        if (failure != null) {
            close();
            client.send(failure.toByteArray());
        }
    }

    private ChunkWriteHeader nextHeader() throws IOException {
        WireDeadline deadline = client.within(stallTimeout);
        try (deadline) {
            byte[] header = client.receive();
            if (header == null) {
                throw new EOFException("chunk " + id + " ended without a seal");
            }
            return ChunkWriteHeader.parseFrom(header);
        }
    }

    private void start(ChunkWriteBegin begin) {

        String cluster = admit(begin);
        if (begin.getChainCount() > 0) {
            var address = begin.getChain(0);
            NodeId following = NodeId.of(address.getNodeId());
            HostPort.require(address.getAddress());
            Duration limit = limitOfNext(begin);
            rest = () -> "node " + following + " at " + address.getAddress();
            ChunkWriteBegin remaining = begin.toBuilder()
                    .setNodeId(address.getNodeId())
                    .removeChain(0)
                    .setStallMillis((int) limit.toMillis())
                    .clearCapability()
                    .setCluster(cluster)
                    .build();
            toNext(following, () -> next = ChunkWrite.begin(pool, address.getAddress(), remaining, limit));
        }
        if (failure == null) {
            chunk = new ChunkCollector(
                    store.create(id, begin.getMaxLength()), pieces, ChunkWrite.FRAME_BYTES_MAX, disk);
        }
    }

    /** Returns the cluster that the rest of the chain must belong to; empty: any. */
    private String admit(ChunkWriteBegin begin) {
        callers.requireCluster(begin.getCluster());
        limited.ifPresent(caller -> {
            caller.awaitKeyOf(begin.getCapability());
            caller.requireChunk(begin.getChunkId(), begin.getCapability(), Right.WRITE);
        });
        return limited.map(LimitedCaller::cluster).orElse(begin.getCluster());
    }

    /** Shorter than the sender's own timeout, so that this node can still report which node failed. */
    private Duration limitOfNext(ChunkWriteBegin begin) {
        if (begin.getStallMillis() == 0) {
            return stallTimeout;
        }
        Duration limit = Duration.ofMillis(Math.max(1, begin.getStallMillis() * 3L / 4));
        return limit.compareTo(stallTimeout) < 0 ? limit : stallTimeout;
    }

    private void data(ChunkCollector target, ChunkWriteData data) throws IOException {
        int count = client.payloadBytes();
        if (count > ChunkWrite.FRAME_BYTES_MAX) {
            throw new IOException(
                    "chunk " + id + ": " + count + " bytes at once (expected: <= " + ChunkWrite.FRAME_BYTES_MAX + ")");
        }
        ByteBuffer[] room = new ByteBuffer[1];
        attempt(() -> room[0] = target.room(count));
        if (failure == null) {
            WireDeadline deadline = client.within(stallTimeout);
            try (deadline) {
                client.receivePayload(room[0]);
            }
            receivedBytes += count;
            attempt(() -> take(target, data, room[0].flip()));
        }
    }

    private void take(ChunkCollector target, ChunkWriteData data, ByteBuffer bytes) {
        int[] checksums = BlockChecksums.of(bytes);
        requireSame(data, checksums);
        if (next != null) {
            ChunkWrite chain = next;
            toNext(chain.node(), () -> {
                if (!chain.send(bytes, checksums)) {
                    failure = chain.awaitReply();
                }
            });
        }
        if (failure == null) {
            target.add(bytes.remaining(), checksums);
        }
    }

    private void requireSame(ChunkWriteData data, int[] checksums) {
        boolean same = data.getCrc32CCount() == checksums.length;
        for (int i = 0; same && i < checksums.length; i++) {
            same = data.getCrc32C(i) == checksums[i];
        }
        if (!same) {
            throw new FsException(Errno.EIO, "chunk " + id + " arrived with a checksum mismatch");
        }
    }

    private ChunkWriteReply seal(ChunkWriteSeal seal) {
        ChunkWrite chain = next;
        if (failure == null && chain != null) {
            toNext(chain.node(), () -> chain.seal(seal.getLength(), seal.getSync()));
        }
        if (failure != null) {
            return failure;
        }
        // The rest of the chain has all data by now: wait for its reply even if sealing fails here.
        attempt(() -> sealHere(seal));
        return answer(chain == null ? ChunkWriteReply.getDefaultInstance() : replyOf(chain));
    }

    private ChunkWriteReply replyOf(ChunkWrite chain) {
        ServedRequest.waitFor(rest);
        try {
            return chain.awaitReply();
        } catch (FsException e) {
            return ChunkFailures.reply(chain.node(), e);
        } finally {
            ServedRequest.waitFor(RequestWait.DISK);
        }
    }

    private void sealHere(ChunkWriteSeal seal) {
        if (chunk == null || !chunk.seal(seal.getLength())) {
            throw new FsException(Errno.EINVAL, "chunk " + id + " sealed at " + seal.getLength() + " bytes");
        }
        if (seal.getSync()) {
            try {
                store.sync(List.of(id)).join();
            } catch (CompletionException e) {
                throw new FsException(Errno.EIO, String.valueOf(e.getCause()), e);
            }
        }
    }

    private ChunkWriteReply answer(ChunkWriteReply downstream) {
        ChunkWriteReply.Builder reply = downstream.toBuilder().clearStoredOn();
        if (failure == null) {
            reply.addStoredOn(self.value());
        } else {
            reply.setRefusal(failure.getRefusal()).setFailedNode(failure.getFailedNode());
        }
        return reply.addAllStoredOn(downstream.getStoredOnList()).build();
    }

    private void attempt(Runnable step) {
        try {
            step.run();
        } catch (FsException e) {
            fail(self, e);
        }
    }

    private void toNext(NodeId node, Runnable step) {
        ServedRequest.waitFor(rest);
        try {
            step.run();
        } catch (FsException e) {
            fail(node, e);
        } finally {
            ServedRequest.waitFor(RequestWait.DISK);
        }
    }

    private void fail(NodeId node, FsException reason) {
        LOG.info("chunk {}: {}", id, reason.getMessage());
        failure = ChunkFailures.reply(node, reason);
    }

    /** Deletes the chunk unless it was sealed. */
    @Override
    public void close() {
        if (next != null) {
            next.close();
        }
        if (chunk != null) {
            chunk.close();
        }
    }
}
