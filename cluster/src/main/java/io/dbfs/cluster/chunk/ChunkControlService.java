package io.dbfs.cluster.chunk;

import io.dbfs.cluster.chunk.store.ChunkStore;
import io.dbfs.common.ChunkId;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.NodeId;
import io.dbfs.common.Refusals;
import io.dbfs.proto.ChunkControlGrpc;
import io.dbfs.proto.Refusal;
import io.dbfs.proto.SyncChunksReply;
import io.dbfs.proto.SyncChunksRequest;
import io.dbfs.rpc.request.ServedRequest;
import io.dbfs.rpc.request.ServedRequest.RequestWait;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Syncs a node's chunks on request. Thread-safe. */
public final class ChunkControlService extends ChunkControlGrpc.ChunkControlImplBase {
    private final Supplier<NodeId> self;
    private final ChunkStore store;
    private final Consumer<ChunkId> damaged;

    /** {@code self}: this node's id, which is known only after it has joined. */
    public ChunkControlService(Supplier<NodeId> self, ChunkStore store, Consumer<ChunkId> damaged) {
        this.damaged = damaged;
        this.self = self;
        this.store = store;
    }

    @Override
    public void syncChunks(SyncChunksRequest request, StreamObserver<SyncChunksReply> responses) {
        if (request.getNodeId() != self.get().value()) {
            reply(
                    responses,
                    Refusals.of(
                            Errno.ESTALE,
                            "the request is for node " + request.getNodeId() + ", but this is " + self.get()));
            return;
        }
        CompletableFuture<Void> durable =
                store.sync(request.getChunkIdsList().stream().map(ChunkId::new).toList(), damaged);
        ServedRequest.waitFor(RequestWait.until(durable, RequestWait.DISK));
        CompletableFuture<Void> unused = durable.whenComplete((ignored, failure) -> reply(responses, refusal(failure)));
    }

    private static Refusal refusal(@Nullable Throwable failure) {
        if (failure == null) {
            return Refusal.getDefaultInstance();
        }
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        return cause instanceof FsException refused
                ? Refusals.of(refused)
                : Refusals.of(Errno.EIO, String.valueOf(cause));
    }

    private static void reply(StreamObserver<SyncChunksReply> responses, Refusal refusal) {
        responses.onNext(SyncChunksReply.newBuilder().setRefusal(refusal).build());
        responses.onCompleted();
    }
}
