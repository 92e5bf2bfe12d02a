package io.dbfs.supernode.authority;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.concurrent.DaemonThreads;
import io.dbfs.common.security.Callers;
import io.dbfs.common.security.PeerIdentity;
import io.dbfs.common.security.TransportSecurity;
import io.dbfs.proto.CreateConsoleLinkReply;
import io.dbfs.proto.CreateConsoleLinkRequest;
import io.dbfs.proto.GetAuditLogReply;
import io.dbfs.proto.GetAuditLogRequest;
import io.dbfs.proto.GetConsoleReply;
import io.dbfs.proto.GetConsoleRequest;
import io.dbfs.proto.WebConsoleGrpc;
import io.dbfs.supernode.group.SupernodeState;
import io.dbfs.support.audit.AuditTail;
import io.dbfs.support.http.ConsoleLinks;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.stub.StreamObserver;
import java.security.cert.X509Certificate;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Serves the login links and the audit logs of this process. No method blocks. */
public final class WebConsoleService extends WebConsoleGrpc.WebConsoleImplBase
        implements ServerInterceptor, AutoCloseable {
    private static final Context.Key<X509Certificate> CERTIFICATE = Context.key("certificate");
    private static final int WAITING_MAX = 32;
    private static final long IDLE_SECONDS = 30;

    private final SupernodeState state;
    private final ConsoleLinks links;
    private final Optional<AuditTail> audit;
    private final ThreadPoolExecutor reader = new ThreadPoolExecutor(
            0,
            1,
            IDLE_SECONDS,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(WAITING_MAX),
            DaemonThreads.factory("audit-reader"));

    /** @param audit empty if this process keeps no audit log */
    public WebConsoleService(SupernodeState state, ConsoleLinks links, Optional<AuditTail> audit) {
        this.state = state;
        this.links = links;
        this.audit = audit;
    }

    /** Provides the caller's certificate, whose revocation ends the sessions of the caller's links. */
    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        Context context = Optional.ofNullable(call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION))
                .flatMap(TransportSecurity::peer)
                .map(certificate -> Context.current().withValue(CERTIFICATE, certificate))
                .orElseGet(Context::current);
        return Contexts.interceptCall(context, call, headers, next);
    }

    @Override
    public void getConsole(GetConsoleRequest request, StreamObserver<GetConsoleReply> client) {
        client.onNext(GetConsoleReply.newBuilder().setUrl(links.url()).build());
        client.onCompleted();
    }

    @Override
    public void createConsoleLink(CreateConsoleLinkRequest request, StreamObserver<CreateConsoleLinkReply> client) {
        state.replies()
                .send(
                        "create a console link",
                        CompletableFuture.completedFuture(request).thenApply(this::createLink),
                        CreateConsoleLinkReply.getDefaultInstance(),
                        client);
    }

    private CreateConsoleLinkReply createLink(CreateConsoleLinkRequest request) {
        PeerIdentity caller = Callers.IDENTITY.get();
        if (caller == null) {
            throw new FsException(Errno.EACCES, "the caller presented no certificate");
        }
        return links.create(caller, Optional.ofNullable(CERTIFICATE.get()), request.getReadOnly());
    }

    @Override
    public void getAuditLog(GetAuditLogRequest request, StreamObserver<GetAuditLogReply> client) {
        state.replies()
                .send(
                        "get the audit log",
                        CompletableFuture.completedFuture(request).thenApplyAsync(_ -> readAuditLog(), reader),
                        GetAuditLogReply.getDefaultInstance(),
                        client);
    }

    private GetAuditLogReply readAuditLog() {
        GetAuditLogReply.Builder reply = GetAuditLogReply.newBuilder();
        audit.ifPresent(tail -> reply.addAllEntries(tail.lines()));
        return reply.build();
    }

    @Override
    public void close() {
        reader.shutdown();
    }
}
