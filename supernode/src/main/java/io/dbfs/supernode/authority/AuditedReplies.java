package io.dbfs.supernode.authority;

import com.google.protobuf.Message;
import io.dbfs.common.Refusals;
import io.dbfs.common.security.CallPolicy;
import io.dbfs.common.security.PeerIdentity;
import io.dbfs.proto.Refusal;
import io.dbfs.raft.Replies;
import io.dbfs.supernode.group.SupernodeState;
import io.dbfs.support.audit.AuditLog;
import io.dbfs.support.audit.AuditLog.Source;
import io.dbfs.support.audit.AuditTemplate;
import io.grpc.MethodDescriptor;
import io.grpc.stub.StreamObserver;
import java.io.ByteArrayInputStream;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Answers requests if the system has a CA, and records them in the audit log. A redirected request is recorded by the
 * process that serves it. Unlike {@code AuditedCalls}, this class also records repeated calls. Thread-safe.
 */
public record AuditedReplies(SupernodeState state, SystemAuthority authority, AuditLog audit) {

    /** The asynchronous work of a request. */
    @FunctionalInterface
    public interface Work<R> {
        /** Starts the work. The caller is null if it presented no certificate. */
        CompletableFuture<R> begin(@Nullable PeerIdentity caller);
    }

    /** Answers a request with the result of {@code work} or with its refusal. */
    public <Q extends Message, R> void answer(
            MethodDescriptor<Q, R> method, Q request, StreamObserver<R> client, Work<R> work) {
        String subject = AuditTemplate.fill(CallPolicy.of(method).declaration().getAuditSubject(), request);
        answer(method, request, subject, client, work);
    }

    /** The same with a subject that is not a field of the request. */
    public <Q extends Message, R> void answer(
            MethodDescriptor<Q, R> method, Q request, String subject, StreamObserver<R> client, Work<R> work) {
        String action = AuditTemplate.fill(CallPolicy.of(method).declaration().getAudit(), request);
        Source source = Source.current();
        CompletableFuture<R> reply = authority
                .authorities()
                .thenCompose(present -> work.begin(source.by()))
                .thenApply(done -> {
                    audit.add(source, action, subject, AuditLog.DONE);
                    return done;
                });
        Replies.send(reply, client, failure -> {
            Refusal refusal = state.replies().refusal(action, failure);
            if (!refusal.getNotLeader()) {
                audit.add(source, action, subject, refusal.getMessage());
            }
            return method.parseResponse(new ByteArrayInputStream(Refusals.encoded(refusal)));
        });
    }
}
