package io.dbfs.client;

import io.dbfs.proto.SyncChunksRequest;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.MethodDescriptor;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntPredicate;

/** A node that does not reply to syncs, as if its disk hung. Thread-safe. */
final class SilentNode implements ClientInterceptor {
    private final Queue<ClientCall<?, ?>> unanswered = new ConcurrentLinkedQueue<>();
    private final Set<Integer> reached = ConcurrentHashMap.newKeySet();
    private volatile IntPredicate silent = node -> false;

    /** The node that does not reply from now on; 0: none. Requests that were not answered so far fail. */
    void silence(int node) {
        silent = asked -> asked == node;
        for (ClientCall<?, ?> call = unanswered.poll(); call != null; call = unanswered.poll()) {
            call.cancel("the connection was reset", null);
        }
    }

    /** Runs an action that commits one chunk, of which only one replica is confirmed. */
    void halfSynced(Runnable action) {
        AtomicBoolean answered = new AtomicBoolean();
        silent = node -> answered.getAndSet(true);
        action.run();
        silence(0);
    }

    /** Runs an action that commits one chunk, whose first node does not confirm it. */
    void headUnsynced(Runnable action) {
        AtomicInteger head = new AtomicInteger();
        reached.clear();
        silent = node -> head.compareAndSet(0, node) || head.get() == node;
        action.run();
        silence(0);
    }

    /** The nodes that have received a request to sync. */
    Set<Integer> reached() {
        return Set.copyOf(reached);
    }

    /** No node replies from now on. */
    void silenceAll() {
        silent = node -> true;
    }

    @Override
    public <Q, A> ClientCall<Q, A> interceptCall(MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
        return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
            private boolean dropped;

            @Override
            public void sendMessage(Q message) {
                dropped = message instanceof SyncChunksRequest request && silent.test(request.getNodeId());
                if (!dropped) {
                    if (message instanceof SyncChunksRequest request) {
                        reached.add(request.getNodeId());
                    }
                    super.sendMessage(message);
                }
            }

            @Override
            public void halfClose() {
                if (!dropped) {
                    super.halfClose();
                } else {
                    unanswered.add(this);
                }
            }
        };
    }
}
