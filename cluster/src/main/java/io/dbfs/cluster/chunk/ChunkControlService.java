package io.dbfs.cluster.chunk;

import io.dbfs.common.ChunkId;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.Refusals;
import io.dbfs.proto.ChunkControlGrpc;
import io.dbfs.proto.Refusal;
import io.dbfs.proto.SyncChunksReply;
import io.dbfs.proto.SyncChunksRequest;
import io.dbfs.rpc.request.ServedRequest;
import io.dbfs.rpc.request.ServedRequest.RequestWait;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/** Syncs a node's chunks on request. Thread-safe. */
public final class ChunkControlService extends ChunkControlGrpc.ChunkControlImplBase {
    private final ServedDisks disks;

    public ChunkControlService(ServedDisks disks) {
        this.disks = disks;
    }

    @Override
    public void syncChunks(SyncChunksRequest request, StreamObserver<SyncChunksReply> responses) {
        ServedRequest.waitFor(RequestWait.DISK);
        List<ChunkId> chunks =
                request.getChunkIdsList().stream().map(ChunkId::new).toList();
        CompletableFuture<Refusal> _ = sync(request.getNodeId(), chunks)
                .thenCompose(result -> disks.sharded()
                        .filter(sharded -> result.getErrno() == Errno.ENOENT.code())
                        .map(sharded ->
                                sharded.withoutDurable(chunks).thenCompose(rest -> sync(request.getNodeId(), rest)))
                        .orElseGet(() -> CompletableFuture.completedFuture(result)))
                .whenComplete((result, failure) -> reply(responses, failure == null ? result : refusal(failure)));
    }

    private CompletableFuture<Refusal> sync(int node, List<ChunkId> chunks) {
        CompletableFuture<Refusal> result = new CompletableFuture<>();
        disks.call(
                node,
                disk -> {
                    CompletableFuture<Void> _ = CompletableFuture.completedFuture(chunks)
                            .thenCompose(ids -> disk.store.sync(ids, disk.damaged))
                            .whenComplete((ignored, failure) -> result.complete(refusal(failure)));
                },
                result::complete);
        return result;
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
