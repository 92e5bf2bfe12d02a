package io.dbfs.raft;

import io.dbfs.proto.FollowReply;
import io.grpc.stub.ServerCallStreamObserver;
import java.util.ArrayList;
import java.util.List;

/** A client that takes every reply. */
final class ReplyRecorder extends ServerCallStreamObserver<FollowReply> {
    final List<FollowReply> replies = new ArrayList<>();
    boolean isCompleted;

    @Override
    public void onNext(FollowReply reply) {
        replies.add(reply);
    }

    @Override
    public void onError(Throwable failure) {
        throw new AssertionError(failure);
    }

    @Override
    public void onCompleted() {
        isCompleted = true;
    }

    @Override
    public boolean isReady() {
        return true;
    }

    @Override
    public boolean isCancelled() {
        return false;
    }

    @Override
    public void setOnCancelHandler(Runnable handler) {
        // It never cancels.
    }

    @Override
    public void setOnReadyHandler(Runnable handler) {
        // It always is.
    }

    @Override
    public void setCompression(String compression) {
        // No transport.
    }

    @Override
    public void disableAutoInboundFlowControl() {
        // No transport.
    }

    @Override
    public void request(int count) {
        // No transport.
    }

    @Override
    public void setMessageCompression(boolean enable) {
        // No transport.
    }
}
