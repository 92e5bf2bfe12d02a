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
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;

/**
 * Counts the calls of a mount, except those from timers: atimes, released orphans and abandoned chunks. These can start at any
 * time, so a call is not counted until its first message shows what it is. Thread-safe.
 */
final class ForegroundCalls implements ClientInterceptor {
    private final ConcurrentMap<String, Long> calls = new ConcurrentHashMap<>();

    /** Number of calls so far, by full method name. */
    Map<String, Long> counts() {
        return new TreeMap<>(calls);
    }

    @Override
    public <Q, A> ClientCall<Q, A> interceptCall(MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
        return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
            private boolean isFirst = true;

            @Override
            public void sendMessage(Q message) {
                if (isFirst && !isBackground(message)) {
                    calls.merge(method.getFullMethodName(), 1L, Long::sum);
                }
                isFirst = false;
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
