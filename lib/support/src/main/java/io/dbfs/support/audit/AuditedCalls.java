package io.dbfs.support.audit;

import com.google.protobuf.Message;
import io.dbfs.common.Refusals;
import io.dbfs.common.security.CallPolicy;
import io.dbfs.common.security.Callers;
import io.dbfs.common.security.PeerIdentity;
import io.dbfs.proto.Refusal;
import io.dbfs.rpc.ClientAddress;
import io.dbfs.rpc.RefusedCalls;
import io.dbfs.support.audit.AuditLog.Source;
import io.grpc.Attributes;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Audits administrative changes, and calls that were refused because of the caller's role. Thread-safe. */
public final class AuditedCalls implements RefusedCalls {
    /** Clients repeat these calls until the change is complete. */
    private static final Duration REPETITIONS = Duration.ofMinutes(1);

    private static final Duration REFUSALS = Duration.ofHours(1);

    private final AuditLog audit;

    public AuditedCalls(AuditLog audit) {
        this.audit = audit;
    }

    @Override
    public void add(@Nullable PeerIdentity caller, Attributes call, String method) {
        audit.addOnce(REFUSALS, new Source(caller, ClientAddress.of(call).orElse(null)), "call", method, "refused");
    }

    /**
     * Returns the service with its audited methods recorded. Its other methods are unchanged.
     *
     * @param state what the server's group stores: "names" or "contents"
     */
    public ServerServiceDefinition record(ServerServiceDefinition service, String state) {
        ServerServiceDefinition.Builder recorded = ServerServiceDefinition.builder(service.getServiceDescriptor());
        service.getMethods().forEach(method -> recorded.addMethod(record(method, state)));
        return recorded.build();
    }

    private <Q, A> ServerMethodDefinition<Q, A> record(ServerMethodDefinition<Q, A> method, String state) {
        CallPolicy policy = CallPolicy.of(method.getMethodDescriptor());
        if (!policy.isAudited()) {
            return method;
        }
        String action = policy.declaration().getAudit().replace("{state}", state);
        return method.withServerCallHandler((call, headers) -> {
            Source source = new Source(
                    Callers.IDENTITY.get(),
                    ClientAddress.of(call.getAttributes()).orElse(null));
            RecordingCall<Q, A> recorded = new RecordingCall<>(call, source);
            return new SimpleForwardingServerCallListener<>(
                    method.getServerCallHandler().startCall(recorded, headers)) {
                @Override
                public void onMessage(Q request) {
                    recorded.action = AuditTemplate.fill(action, (Message) request);
                    recorded.subject = AuditTemplate.fill(policy.declaration().getAuditSubject(), (Message) request);
                    super.onMessage(request);
                }
            };
        });
    }

    private final class RecordingCall<Q, A> extends SimpleForwardingServerCall<Q, A> {

        private final Source source;
        private volatile String action = "";
        private volatile String subject = "";

        RecordingCall(ServerCall<Q, A> call, Source source) {
            super(call);

            this.source = source;
        }

        @Override
        public void sendMessage(A reply) {
            Refusal refusal = Refusals.in(reply);
            // The client retries at another process if this one is not the leader.
            if (!refusal.getNotLeader()) {
                String outcome = Refusals.refused(refusal) ? refusal.getMessage() : AuditLog.DONE;
                audit.addOnce(REPETITIONS, source, action, subject, outcome);
            }
            super.sendMessage(reply);
        }
    }
}
