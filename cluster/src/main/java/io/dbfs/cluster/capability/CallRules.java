package io.dbfs.cluster.capability;

import io.grpc.MethodDescriptor;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** The rules of a node's methods. Not thread-safe while it is filled. */
final class CallRules {
    private final Map<String, CallRule<?, ?>> rules = new HashMap<>();

    /** Adds a rule that leaves replies as they are. */
    <Q, A> void add(MethodDescriptor<Q, A> method, BiFunction<Q, LimitedCaller, Q> request) {
        add(method, request, (reply, caller) -> reply);
    }

    <Q, A> void add(
            MethodDescriptor<Q, A> method,
            BiFunction<Q, LimitedCaller, Q> request,
            BiFunction<A, LimitedCaller, A> reply) {
        rules.put(method.getFullMethodName(), new CallRule<>(request, reply));
    }

    /** The rule of a method; null: limited callers may not call it. */
    @SuppressWarnings("unchecked") // Added with the same descriptor's types.
    <Q, A> @Nullable CallRule<Q, A> of(MethodDescriptor<Q, A> method) {
        return (CallRule<Q, A>) rules.get(method.getFullMethodName());
    }
}
