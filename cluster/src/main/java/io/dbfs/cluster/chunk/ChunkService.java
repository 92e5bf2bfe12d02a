package io.dbfs.cluster.chunk;

import io.dbfs.cluster.capability.LimitedCaller;
import io.dbfs.cluster.capability.LimitedCaller.Right;
import io.dbfs.cluster.capability.LimitedCallers;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.NodeId;
import io.dbfs.common.Refusals;
import io.dbfs.common.ShardIds;
import io.dbfs.common.buffer.BufferPool;
import io.dbfs.common.concurrent.DaemonThreads;
import io.dbfs.common.log.CurrentOperation;
import io.dbfs.common.security.CallerAttributes;
import io.dbfs.proto.ChunkReadRequest;
import io.dbfs.proto.ChunkRequest;
import io.dbfs.proto.ChunkWriteBegin;
import io.dbfs.proto.ChunkWriteHeader;
import io.dbfs.proto.ChunkWriteReply;
import io.dbfs.rpc.request.RequestsInFlight;
import io.dbfs.rpc.request.ServedRequest;
import io.dbfs.rpc.request.ServedRequest.RequestWait;
import io.dbfs.rpc.wire.WireConnection;
import io.dbfs.rpc.wire.WireDeadline;
import io.dbfs.rpc.wire.WireKind;
import io.dbfs.rpc.wire.WirePool;
import io.dbfs.rpc.wire.WireService;
import io.grpc.Attributes;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Serves reads and writes of the chunks on all disks of a process over the wire protocol. Each exchange runs on its connection's thread and blocks for
 * disk and network; the number of concurrent exchanges is bounded. Thread-safe.
 */
public final class ChunkService implements WireService, AutoCloseable {
    private static final int IDLE_BUFFERS_MAX = 16;
    private static final int DISK_THREAD_IDLE_SECONDS = 10;

    private final ServedDisks disks;
    private final WirePool pool;
    private final ChunkServiceOptions options;
    private final LimitedCallers limitedCallers;
    private final RequestsInFlight requests;
    private final BufferPool pieces = poolOf(ChunkCollector.PIECE_BYTES);
    private final Executor disk;
    private final BufferPool readBuffers;
    private final DescriptorSharing sharing;

    /**
     * Creates the service of one process.
     *
     * @param pool connections to the next nodes of chains
     * @param limitedCallers need a capability for each chunk
     * @param requests those that the process works on
     */
    public ChunkService(
            ServedDisks disks,
            WirePool pool,
            ChunkServiceOptions options,
            LimitedCallers limitedCallers,
            RequestsInFlight requests) {
        this.disks = disks;
        this.pool = pool;
        this.options = options;
        this.limitedCallers = limitedCallers;
        this.requests = requests;
        this.readBuffers = poolOf(options.readFrameBytes());
        this.disk = diskThreads();
        this.sharing = new DescriptorSharing(disks);
    }

    private static BufferPool poolOf(int bufferBytes) {
        return BufferPool.forDirectIo((long) IDLE_BUFFERS_MAX * bufferBytes, IDLE_BUFFERS_MAX);
    }

    /** Creates at most one thread per upload. Idle threads exit. */
    private static Executor diskThreads() {
        return new ThreadPoolExecutor(
                0,
                Integer.MAX_VALUE,
                DISK_THREAD_IDLE_SECONDS,
                TimeUnit.SECONDS,
                new SynchronousQueue<>(),
                DaemonThreads.factory("chunk-disk"));
    }

    @Override
    public WireKind kind() {
        return WireKind.CHUNKS;
    }

    @Override
    public Exchanges open(WireConnection client) {
        Optional<LimitedCaller> limited = client.peer().flatMap(limitedCallers::of);
        Attributes caller = CallerAttributes.of(client.peer(), client.remoteAddress());
        return header -> {
            ChunkRequest request = ChunkRequest.parseFrom(header);
            ServedRequest work = requests.begin(request.hasWrite() ? "write of a chunk" : "read of a chunk", caller);
            ServedRequest workBefore = ServedRequest.enter(work);
            ServedRequest.waitFor(RequestWait.DISK);
            long before = CurrentOperation.set(
                    request.hasWrite()
                            ? request.getWrite().getOperation()
                            : request.getRead().getOperation());

            try {
                switch (request.getKindCase()) {
                    case WRITE -> write(client, limited, request.getWrite());
                    case READ -> read(client, limited, request.getRead());
                    case KIND_NOT_SET -> throw new IOException("request of an unknown kind");
                }
            } finally {

                var _ = CurrentOperation.set(before);
                ServedRequest unusedWork = ServedRequest.enter(workBefore);
                work.end();
            }
        };
    }

    private void write(WireConnection client, Optional<LimitedCaller> limited, ChunkWriteBegin begin)
            throws IOException {
        ServedDisk target = disks.find(begin.getNodeId()).orElse(null);
        if (target == null) {
            refuse(client, begin, disks.absent(begin.getNodeId()));
            skipChunk(client);
            return;
        }
        if (!target.uploads.tryAcquire()) {
            FsException busy = target.busy();
            refuse(client, begin, busy);
            throw new IOException(busy.getMessage());
        }
        long began = target.traffic().exchanges().begin();
        ChunkReceiver.Parts parts = new ChunkReceiver.Parts(
                new NodeId(begin.getNodeId()),
                target.store,
                pool,
                pieces,
                disk,
                options.stallTimeout(),
                limitedCallers);
        try (ChunkReceiver receiver = new ChunkReceiver(parts, client, limited, begin)) {
            try {
                receiver.receive(begin);
            } finally {
                target.traffic().received().add(receiver.receivedBytes());
            }
        } finally {
            target.traffic().exchanges().end(began);
            target.uploads.release();
        }
    }

    private static void refuse(WireConnection client, ChunkWriteBegin begin, FsException reason) throws IOException {
        client.send(ChunkWriteReply.newBuilder()
                .setRefusal(Refusals.of(reason))
                .setFailedNode(begin.getNodeId())
                .build()
                .toByteArray());
    }

    /** Closing the connection while the client is still sending could discard the refusal. */
    private void skipChunk(WireConnection client) throws IOException {
        WireDeadline deadline = client.within(options.stallTimeout());
        try (deadline) {
            byte[] header;
            do {
                header = client.receive();
            } while (header != null && !ChunkWriteHeader.parseFrom(header).hasSeal());
        }
    }

    private void read(WireConnection client, Optional<LimitedCaller> limited, ChunkReadRequest request)
            throws IOException {
        if (limited.isEmpty()) {
            read(client, request);
            return;
        }
        try {
            limited.get().awaitKeyOf(request.getCapability());
            limited.get().requireChunk(request.getChunkId(), request.getCapability(), Right.READ);
        } catch (FsException refusal) {
            ChunkSender.refuse(client, refusal);
            return;
        }
        // The socket would give a limited caller access to all chunk files.
        read(client, request.toBuilder().clearDescriptorSocketWanted().build());
    }

    private void read(WireConnection client, ChunkReadRequest request) throws IOException {
        ServedDisk source = disks.find(request.getNodeId()).orElse(null);
        if (source == null) {
            ChunkSender.refuse(client, disks.absent(request.getNodeId()));
            return;
        }
        if (!isAdmitted(source)) {
            ChunkSender.refuse(
                    client,
                    new FsException(
                            disks.hasSeveral() ? Errno.EAGAIN : Errno.EBUSY,
                            source.limits.readsMax() + " reads are in progress"));
            return;
        }
        long began = source.traffic().exchanges().begin();
        ChunkSender sender = new ChunkSender(
                source.store,
                readBuffers,
                options,
                client,
                sharing,
                source.traffic().sent());
        Optional<ShardedChunks> sharded = ShardIds.isShard(request.getChunkId()) ? Optional.empty() : disks.sharded();
        try {
            if (sender.send(request, sharded.isPresent())) {
                return;
            }
        } finally {
            source.traffic().exchanges().end(began);
            source.reads.release();
        }
        sender.sendFromShards(request, sharded.orElseThrow());
    }

    private boolean isAdmitted(ServedDisk source) {
        try {
            return source.reads.tryAcquire(options.readWait().toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Stops passing open files to other processes; the server closes the connections. */
    @Override
    public void close() {
        sharing.close();
    }
}
