package io.dbfs.client;

import io.dbfs.proto.AbandonChunksRequest;
import io.dbfs.proto.ContentsOperation;
import io.dbfs.proto.NameOperation;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.MethodDescriptor;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;

/**
 * Counts the requests that a mount sends from timers: atimes, released orphans and abandoned chunks. They may fall into an
 * operation whose requests a test counts. Thread-safe.
 */
final class BackgroundCalls implements ClientInterceptor {
    private final ConcurrentMap<String, Long> calls = new ConcurrentHashMap<>();

    /** Number of calls so far, by full method name. */
    long count(String method) {
        return calls.getOrDefault(method, 0L);
    }

    @Override
    public <Q, A> ClientCall<Q, A> interceptCall(MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
        return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
            @Override
            public void sendMessage(Q message) {
                if (isBackground(message)) {
                    calls.merge(method.getFullMethodName(), 1L, Long::sum);
                }
                super.sendMessage(message);
            }
        };
    }

    private static boolean isBackground(Object message) {
        return message instanceof AbandonChunksRequest
                || (message instanceof NameOperation names && (names.hasTouch() || names.hasReleaseOrphans()))
                || (message instanceof ContentsOperation contents && contents.hasTouch());
    }
}
