package io.dbfs.services.client;

import io.dbfs.files.WatchReply;
import io.dbfs.files.WatchRequest;
import io.grpc.Context;
import io.grpc.Context.CancellableContext;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.Iterator;
import java.util.Optional;
import java.util.function.Predicate;

/** Receives file changes. If a gateway fails, it resumes after the last reply at another one. Used by one thread. */
final class Watcher {
    private final Gateways gateways;
    private final Predicate<WatchReply> consumer;
    private WatchRequest next;
    /** The gateway has answered. */
    private boolean received;

    Watcher(Gateways gateways, WatchRequest request, Predicate<WatchReply> consumer) {
        this.gateways = gateways;
        this.next = request;
        this.consumer = consumer;
    }

    void run() {
        Attempts attempts = new Attempts(gateways);
        while (true) {
            String gateway = gateways.address();
            received = false;
            Optional<StatusRuntimeException> failure = receive(gateway);
            if (failure.isEmpty()) {
                return;
            }
            if (received) {
                // Even an old reply counts as progress, because there may have been no changes since.
                attempts.progressed();
            }
            attempts.failed(gateway, failure.get());
        }
    }

    /** Returns how the gateway was lost; nothing if the consumer wants no more. */
    private Optional<StatusRuntimeException> receive(String gateway) {
        CancellableContext call = Context.current().withCancellation();
        try {
            Iterator<WatchReply> replies = begin(gateway, call);
            while (true) {
                WatchReply reply;
                try {
                    if (!replies.hasNext()) {
                        return Optional.of(Status.UNAVAILABLE
                                .withDescription("the gateway closed the stream")
                                .asRuntimeException());
                    }
                    reply = replies.next();
                } catch (StatusRuntimeException e) {
                    if (Attempts.isLost(e)) {
                        return Optional.of(e);
                    }
                    throw e;
                }
                received = true;
                next = next.toBuilder().setCursor(reply.getCursor()).build();
                if (!consumer.test(reply)) {
                    return Optional.empty();
                }
            }
        } finally {
            call.cancel(null);
        }
    }

    /** The consumer does not run in the call's context: its own calls are not part of this one. */
    private Iterator<WatchReply> begin(String gateway, CancellableContext call) {
        Context before = call.attach();
        try {
            return gateways.stream(gateway).watch(next);
        } finally {
            call.detach(before);
        }
    }
}
