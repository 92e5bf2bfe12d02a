package io.dbfs.rpc.audit;

import io.dbfs.common.refusal.Refusals;
import io.dbfs.common.security.Callers;
import io.dbfs.common.security.PeerIdentity;
import io.dbfs.proto.Refusal;
import io.dbfs.rpc.ClientAddress;
import io.dbfs.rpc.RefusedCalls;
import io.dbfs.rpc.audit.AuditLog.Source;
import io.grpc.Attributes;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Notes in the audit log what administrators change by calls of a server, and calls that were refused because of the caller's role. Add
 * all methods before use; thread-safe then.
 */
public final class AuditedCalls implements ServerInterceptor, RefusedCalls {
    /** Clients repeat these calls until the change is complete. */
    private static final Duration REPETITIONS = Duration.ofMinutes(1);

    private static final Duration REFUSALS = Duration.ofHours(1);

    private final AuditLog audit;
    private final Map<String, Change> changes = new HashMap<>();

    private record Change(String action, Function<Object, String> subject, Function<Object, Refusal> refusal) {}

    /** Notes refused calls alone. */
    public AuditedCalls(AuditLog audit) {
        this.audit = audit;
    }

    /**
     * Notes the calls of this method as well.
     *
     * @param action such as "drain node"
     * @param subject returns what the request is about
     * @param refusal of a reply
     */
    @SuppressWarnings("unchecked") // gRPC gives a call's handlers what its method is declared with.
    public <Q, A> AuditedCalls with(
            MethodDescriptor<Q, A> method, String action, Function<Q, String> subject, Function<A, Refusal> refusal) {
        changes.put(
                method.getFullMethodName(),
                new Change(action, request -> subject.apply((Q) request), reply -> refusal.apply((A) reply)));
        return this;
    }

    /** Whether calls of a method, given by its full name, are recorded. */
    public boolean audits(String method) {
        return changes.containsKey(method);
    }

    @Override
    public void add(@Nullable PeerIdentity caller, Attributes call, String method) {
        audit.addOnce(REFUSALS, new Source(caller, ClientAddress.of(call).orElse(null)), "call", method, "refused");
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        Change change = changes.get(call.getMethodDescriptor().getFullMethodName());
        if (change == null) {
            return next.startCall(call, headers);
        }
        Source source = new Source(
                Callers.IDENTITY.get(), ClientAddress.of(call.getAttributes()).orElse(null));
        Noted<Q, A> noted = new Noted<>(call, change, source);
        return new SimpleForwardingServerCallListener<>(next.startCall(noted, headers)) {
            @Override
            public void onMessage(Q request) {
                noted.subject = change.subject.apply(request);
                super.onMessage(request);
            }
        };
    }

    private final class Noted<Q, A> extends SimpleForwardingServerCall<Q, A> {
        private final Change change;
        private final Source source;
        private volatile String subject = "";

        Noted(ServerCall<Q, A> call, Change change, Source source) {
            super(call);
            this.change = change;
            this.source = source;
        }

        @Override
        public void sendMessage(A reply) {
            Refusal refusal = change.refusal.apply(reply);
            // Another process is asked then.
            if (!refusal.getNotLeader()) {
                String outcome = Refusals.refused(refusal) ? refusal.getMessage() : AuditLog.DONE;
                audit.addOnce(REPETITIONS, source, change.action, subject, outcome);
            }
            super.sendMessage(reply);
        }
    }
}
