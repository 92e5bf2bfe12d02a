package io.dbfs.raft.jraft.peer;

import com.alipay.sofa.jraft.rpc.InvokeCallback;
import com.google.protobuf.Message;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Passes a peer's reply to JRaft. */
final class PeerReply {
    private final PeerCall call;
    private final InvokeCallback callback;
    private final Consumer<Message> afterwards;

    /** @param afterwards may pause the receiving thread; see {@link ReplicationPace} */
    PeerReply(PeerCall call, InvokeCallback callback, Consumer<Message> afterwards) {
        this.call = call;
        this.callback = callback;
        this.afterwards = afterwards;
    }

    PeerCall call() {
        return call;
    }

    /**
     * Passes the reply. Replicators continue on the receiving thread: they have their own lock, and never wait for another reply.
     * Votes run on another thread, since a won election may block while it connects to peers.
     */
    void complete(Message reply) {
        if (call == PeerCall.APPEND_ENTRIES) {
            run(reply, null);
            afterwards.accept(reply);
        } else {
            execute(reply, null);
        }
    }

    /** Passes a failure, on another thread: the requesting thread may hold locks that JRaft's callback must not run under. */
    void fail(Throwable failure) {
        execute(null, failure);
    }

    private void execute(@Nullable Message reply, @Nullable Throwable failure) {
        Executor executor = callback.executor();
        if (executor == null) {
            run(reply, failure);
            return;
        }
        try {
            executor.execute(() -> run(reply, failure));
        } catch (RejectedExecutionException e) {
            // The replica has stopped; its callback does nothing.
            run(reply, failure);
        }
    }

    @SuppressWarnings("NullAway") // JRaft's callback gets one of the two.
    private void run(@Nullable Message reply, @Nullable Throwable failure) {
        callback.complete(reply, failure);
    }
}
