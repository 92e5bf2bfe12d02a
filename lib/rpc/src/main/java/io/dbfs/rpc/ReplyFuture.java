package io.dbfs.rpc;

import io.grpc.stub.StreamObserver;
import java.util.concurrent.CompletableFuture;

/** A future for the single reply of an asynchronous call. */
public final class ReplyFuture<T> extends CompletableFuture<T> implements StreamObserver<T> {
    @Override
    public void onNext(T reply) {
        complete(reply);
    }

    @Override
    public void onError(Throwable failure) {
        completeExceptionally(failure);
    }

    @Override
    public void onCompleted() {
        completeExceptionally(new IllegalStateException("call ended without a reply"));
    }
}
