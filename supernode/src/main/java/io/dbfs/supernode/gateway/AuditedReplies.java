package io.dbfs.supernode.gateway;

import com.google.protobuf.MessageLite;
import io.dbfs.common.refusal.Refusals;
import io.dbfs.common.security.PeerIdentity;
import io.dbfs.proto.Refusal;
import io.dbfs.raft.reply.Replies;
import io.dbfs.rpc.audit.AuditLog;
import io.dbfs.rpc.audit.AuditLog.Source;
import io.dbfs.supernode.authority.SystemAuthority;
import io.dbfs.supernode.replica.Namespace;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Answers requests if the system has an authority, and notes them in the audit log. What another process has to be asked for is noted
 * there. Thread-safe.
 */
record AuditedReplies(Namespace namespace, SystemAuthority authority, AuditLog audit) {

    /** What is done to whom, for the audit log. */
    record Action(String name, String subject) {}

    /** Begins what a request asks for. */
    @FunctionalInterface
    interface Work<R> {
        /** Begins it for a caller; null: one that has shown no certificate. */
        CompletableFuture<R> begin(@Nullable PeerIdentity caller);
    }

    /** Answers a request with the result of {@code work} or, if that fails, with the refusal. */
    <R extends MessageLite> void answer(StreamObserver<R> client, Action action, Work<R> work, R prototype) {
        Source source = Source.current();
        CompletableFuture<R> reply = authority
                .authorities()
                .thenCompose(present -> work.begin(source.by()))
                .thenApply(done -> {
                    audit.add(source, action.name, action.subject, AuditLog.DONE);
                    return done;
                });
        Replies.send(reply, client, failure -> {
            Refusal refusal = namespace.replies().refusal(action.name, failure);
            if (!refusal.getNotLeader()) {
                audit.add(source, action.name, action.subject, refusal.getMessage());
            }
            return Refusals.reply(prototype, refusal);
        });
    }
}
