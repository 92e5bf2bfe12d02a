package io.dbfs.cluster.chunk;

import io.dbfs.cluster.capability.LimitedCaller;
import io.dbfs.cluster.capability.LimitedCaller.Right;
import io.dbfs.cluster.capability.LimitedCallers;
import io.dbfs.cluster.chunk.store.ChunkStore;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.NodeId;
import io.dbfs.common.buffer.BufferPool;
import io.dbfs.common.concurrent.DaemonThreads;
import io.dbfs.common.log.CurrentOperation;
import io.dbfs.common.metrics.Metrics;
import io.dbfs.common.security.CallerAttributes;
import io.dbfs.proto.ChunkReadRequest;
import io.dbfs.proto.ChunkRequest;
import io.dbfs.proto.ChunkWriteBegin;
import io.dbfs.rpc.bulk.ChunkFailures;
import io.dbfs.rpc.request.RequestsInFlight;
import io.dbfs.rpc.request.ServedRequest;
import io.dbfs.rpc.request.ServedRequest.RequestWait;
import io.dbfs.rpc.wire.WireConnection;
import io.dbfs.rpc.wire.WireKind;
import io.dbfs.rpc.wire.WirePool;
import io.dbfs.rpc.wire.WireService;
import io.grpc.Attributes;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Serves reads and writes of a node's chunks over the wire protocol. Each exchange runs on its connection's thread and blocks for
 * disk and network; the number of concurrent exchanges is bounded. Thread-safe.
 */
public final class ChunkService implements WireService, AutoCloseable {
    private static final int IDLE_BUFFERS_MAX = 16;
    private static final int DISK_THREAD_IDLE_SECONDS = 10;

    private final Supplier<NodeId> self;
    private final ChunkStore store;
    private final WirePool pool;
    private final ChunkServiceOptions options;
    private final LimitedCallers limitedCallers;
    private final RequestsInFlight requests;
    private final BufferPool pieces = poolOf(ChunkCollector.PIECE_BYTES);
    private final Executor disk;
    private final BufferPool readBuffers;
    private final DescriptorSharing sharing;
    private final Semaphore uploads;
    private final Semaphore reads;
    private final ChunkTraffic traffic = new ChunkTraffic(System::nanoTime);

    /**
     * Creates the service of one node.
     *
     * @param self this node's id, which is known only after it has joined
     * @param pool connections to the next nodes of chains
     * @param limitedCallers need a capability for each chunk
     * @param requests those that the process works on
     */
    public ChunkService(
            Supplier<NodeId> self,
            ChunkStore store,
            WirePool pool,
            ChunkServiceOptions options,
            LimitedCallers limitedCallers,
            RequestsInFlight requests) {
        this.self = self;
        this.store = store;
        this.pool = pool;
        this.options = options;
        this.limitedCallers = limitedCallers;
        this.requests = requests;
        this.readBuffers = poolOf(options.readFrameBytes());
        this.disk = diskThreads();
        this.sharing = new DescriptorSharing(self, store);
        this.uploads = new Semaphore(options.uploadsMax());
        this.reads = new Semaphore(options.readsMax(), true);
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

    /** Registers the traffic of chunks. */
    public void describe(Metrics metrics) {
        traffic.describe(metrics);
        metrics.gauge("dbfs_chunk_uploads", "Chunks that are being written to this node.", this::uploads);
    }

    public ChunkTraffic traffic() {
        return traffic;
    }

    /** Number of uploads in progress, as a gauge. */
    public int uploads() {
        return options.uploadsMax() - uploads.availablePermits();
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
            long began = traffic.exchanges().begin();
            try {
                switch (request.getKindCase()) {
                    case WRITE -> write(client, limited, request.getWrite());
                    case READ -> read(client, limited, request.getRead());
                    case KIND_NOT_SET -> throw new IOException("request of an unknown kind");
                }
            } finally {
                traffic.exchanges().end(began);
                long unused = CurrentOperation.set(before);
                ServedRequest unusedWork = ServedRequest.enter(workBefore);
                work.end();
            }
        };
    }

    private void write(WireConnection client, Optional<LimitedCaller> limited, ChunkWriteBegin begin)
            throws IOException {
        boolean admitted = uploads.tryAcquire();
        if (!admitted) {
            refuse(client);
            return;
        }
        ChunkReceiver.Parts parts =
                new ChunkReceiver.Parts(self.get(), store, pool, pieces, disk, options.stallTimeout(), limitedCallers);
        try (ChunkReceiver receiver = new ChunkReceiver(parts, client, limited, begin)) {
            try {
                receiver.receive(begin);
            } finally {
                traffic.received().add(receiver.receivedBytes());
            }
        } finally {
            uploads.release();
        }
    }

    private void refuse(WireConnection client) throws IOException {
        FsException busy = new FsException(Errno.EBUSY, options.uploadsMax() + " uploads are in progress");
        client.send(ChunkFailures.reply(self.get(), busy).toByteArray());
        throw new IOException(busy.getMessage());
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
        if (!isAdmitted()) {
            ChunkSender.refuse(client, new FsException(Errno.EBUSY, options.readsMax() + " reads are in progress"));
            return;
        }
        try {
            new ChunkSender(store, readBuffers, options, client, sharing, traffic.sent()).send(self.get(), request);
        } finally {
            reads.release();
        }
    }

    private boolean isAdmitted() {
        try {
            return reads.tryAcquire(options.readWait().toMillis(), TimeUnit.MILLISECONDS);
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
