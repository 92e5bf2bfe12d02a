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
        disks.call(request.getNodeId(), disk -> sync(disk, request, responses), refusal -> reply(responses, refusal));
    }

    private static void sync(ServedDisk disk, SyncChunksRequest request, StreamObserver<SyncChunksReply> responses) {
        CompletableFuture<Void> unused = CompletableFuture.completedFuture(request.getChunkIdsList())
                .thenCompose(
                        ids -> disk.store.sync(ids.stream().map(ChunkId::new).toList(), disk.damaged))
                .whenComplete((ignored, failure) -> reply(responses, refusal(failure)));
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
