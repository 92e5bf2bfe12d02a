package io.dbfs.services;

import com.google.protobuf.ByteString;
import io.dbfs.files.Destination;
import io.dbfs.files.FileInfo;
import io.dbfs.files.FilesGrpc;
import io.dbfs.files.UploadHeader;
import io.dbfs.files.UploadMessage;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

/** An upload that a test sends piece by piece. */
record OpenUpload(StreamObserver<UploadMessage> call, CompletableFuture<FileInfo> reply) {
    static OpenUpload begin(FilesGrpc.FilesBlockingStub user, Destination.Builder destination) {
        return begin(user, UploadHeader.newBuilder().setDestination(destination).build());
    }

    static OpenUpload begin(FilesGrpc.FilesBlockingStub user, UploadHeader header) {
        CompletableFuture<FileInfo> reply = new CompletableFuture<>();
        StreamObserver<UploadMessage> call =
                FilesGrpc.newStub(user.getChannel()).upload(GatewaySystem.observer(reply));
        call.onNext(UploadMessage.newBuilder().setHeader(header).build());
        return new OpenUpload(call, reply);
    }

    void send(byte[] bytes) {
        call.onNext(
                UploadMessage.newBuilder().setData(ByteString.copyFrom(bytes)).build());
    }

    /** Sends the end; returns the reply, or throws the gateway's refusal. */
    FileInfo complete() {
        if (!reply.isDone()) {
            call.onCompleted();
        }
        return end();
    }

    /** Waits for the reply. */
    FileInfo end() {
        try {
            return reply.orTimeout(GatewaySystem.DEADLINE_SECONDS, TimeUnit.SECONDS)
                    .join();
        } catch (CompletionException e) {
            throw (StatusRuntimeException) Objects.requireNonNull(e.getCause());
        }
    }
}
