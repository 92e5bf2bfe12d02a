package io.dbfs.cluster.chunk;

import io.dbfs.cluster.chunk.store.ChunkStore;
import io.dbfs.common.ChunkId;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.NodeId;
import io.dbfs.common.Refusals;
import io.dbfs.proto.GetScrubReply;
import io.dbfs.proto.GetScrubRequest;
import io.dbfs.proto.Refusal;
import io.dbfs.proto.ScrubGrpc;
import io.dbfs.proto.StartScrubReply;
import io.dbfs.proto.StartScrubRequest;
import io.dbfs.proto.VerifyChunksReply;
import io.dbfs.proto.VerifyChunksRequest;
import io.grpc.stub.StreamObserver;
import java.time.InstantSource;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntConsumer;
import java.util.function.Supplier;

/** Serves administrators: begins a pass, describes passes, and verifies single chunks. Thread-safe. */
public final class ScrubService extends ScrubGrpc.ScrubImplBase {
    /** Largest number of chunks in one request. */
    static final int CHUNKS_MAX = 16;

    private final Supplier<NodeId> self;
    private final ChunkStore store;
    private final ScrubProgress progress;
    private final CopyVerifier verifier;
    private final IntConsumer charge;
    private final Executor workers;
    private final InstantSource clock;
    private final AtomicBoolean verifying = new AtomicBoolean();

    /**
     * Creates the service.
     *
     * @param self this node's id, which is known only after it has joined
     * @param charge is given the number of bytes before each piece that is read; does not block
     * @param workers runs verifications, one at a time
     */
    public ScrubService(
            Supplier<NodeId> self,
            ChunkStore store,
            ScrubProgress progress,
            CopyVerifier verifier,
            IntConsumer charge,
            Executor workers,
            InstantSource clock) {
        this.self = self;
        this.store = store;
        this.progress = progress;
        this.verifier = verifier;
        this.charge = charge;
        this.workers = workers;
        this.clock = clock;
    }

    @Override
    public void startScrub(StartScrubRequest request, StreamObserver<StartScrubReply> responses) {
        Refusal refusal = refusal(request.getNodeId());
        StartScrubReply.Builder reply = StartScrubReply.newBuilder().setRefusal(refusal);
        if (!Refusals.refused(refusal)) {
            reply.setBeganMillis(progress.begin(clock.instant()).toEpochMilli());
        }
        reply(responses, reply.build());
    }

    @Override
    public void getScrub(GetScrubRequest request, StreamObserver<GetScrubReply> responses) {
        reply(
                responses,
                progress.describe()
                        .setRefusal(refusal(request.getNodeId()))
                        .setChunkBytes(store.usage().bytes())
                        .build());
    }

    @Override
    public void verifyChunks(VerifyChunksRequest request, StreamObserver<VerifyChunksReply> responses) {
        Refusal refusal = refusal(request.getNodeId());
        if (Refusals.refused(refusal)) {
            reply(responses, refused(refusal));
        } else if (request.getChunkIdsCount() > CHUNKS_MAX) {
            reply(
                    responses,
                    refused(Refusals.of(
                            Errno.EINVAL,
                            "chunks: " + request.getChunkIdsCount() + " (expected: at most " + CHUNKS_MAX + ")")));
        } else if (!verifying.compareAndSet(false, true)) {
            reply(responses, refused(Refusals.of(Errno.EAGAIN, "the node is verifying other chunks; try again")));
        } else {
            begin(request, responses);
        }
    }

    private void begin(VerifyChunksRequest request, StreamObserver<VerifyChunksReply> responses) {
        try {
            workers.execute(() -> reply(responses, verify(request)));
        } catch (RejectedExecutionException busy) {
            verifying.set(false);
            reply(responses, refused(Refusals.of(Errno.EAGAIN, "the node is too busy; try again")));
        }
    }

    private VerifyChunksReply verify(VerifyChunksRequest request) {
        VerifyChunksReply.Builder reply = VerifyChunksReply.newBuilder();
        try {
            request.getChunkIdsList().forEach(id -> reply.addStates(verifier.verify(new ChunkId(id), charge)));
            return reply.build();
        } catch (FsException failure) {
            return refused(Refusals.of(failure));
        } finally {
            verifying.set(false);
        }
    }

    private Refusal refusal(int node) {
        return node == self.get().value()
                ? Refusal.getDefaultInstance()
                : Refusals.of(Errno.ESTALE, "the request is for node n" + node + ", but this is " + self.get());
    }

    private static VerifyChunksReply refused(Refusal refusal) {
        return VerifyChunksReply.newBuilder().setRefusal(refusal).build();
    }

    private static <T> void reply(StreamObserver<T> responses, T reply) {
        responses.onNext(reply);
        responses.onCompleted();
    }
}
