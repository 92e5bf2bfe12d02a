package io.dbfs.rpc;

import io.dbfs.common.Errno;
import io.dbfs.common.security.CallPolicy;
import io.dbfs.common.security.CallerAttributes;
import io.dbfs.common.security.Callers;
import io.dbfs.common.security.Certificates;
import io.dbfs.common.security.LocalUser;
import io.dbfs.common.security.PeerIdentity;
import io.dbfs.common.security.TransportSecurity;
import io.grpc.Attributes;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Refuses calls that the caller's role may not make. Serves gRPC and the wire protocol, whose calls have {@link
 * CallerAttributes}. Thread-safe.
 */
final class RoleGuard implements ServerInterceptor {
    /** Limits the number of logged callers, which could otherwise fill the log. */
    private static final int LOGGED_MAX = 1000;

    private static final Logger LOG = LoggerFactory.getLogger(RoleGuard.class);

    private final TransportSecurity security;
    private final RefusedCalls refused;
    /** Keyed by full method name. */
    private final Map<String, CallPolicy> policies = new HashMap<>();

    private final Set<String> logged = ConcurrentHashMap.newKeySet();

    /** @param security the server's, with TLS */
    RoleGuard(List<ServerServiceDefinition> services, TransportSecurity security, RefusedCalls refused) {
        services.stream()
                .flatMap(service -> service.getServiceDescriptor().getMethods().stream())
                .forEach(method -> policies.put(method.getFullMethodName(), CallPolicy.of(method)));
        this.security = security;
        this.refused = refused;
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        String method = call.getMethodDescriptor().getFullMethodName();
        CallPolicy policy = Objects.requireNonNull(policies.get(method), method);
        Attributes attributes = call.getAttributes();
        SSLSession session = attributes.get(Grpc.TRANSPORT_ATTR_SSL_SESSION);
        // The wire protocol has checked the certificate.
        Optional<PeerIdentity> caller = session == null
                ? Optional.ofNullable(attributes.get(CallerAttributes.IDENTITY))
                : TransportSecurity.peer(session)
                        .filter(certificate -> !security.isRevoked(certificate))
                        .flatMap(Certificates::identity);
        LocalUser local = CallerAttributes.localUser(attributes);
        if (local != null) {
            return interceptLocal(local, policy, call, headers, next);
        }
        boolean isPlain = session == null && attributes.get(CallerAttributes.IDENTITY) == null;
        boolean allowed = isPlain
                ? security.allowsPlain() && policy.allowsPlain()
                : caller.map(known -> policy.allows(known)).orElse(false);
        boolean mayShowToken = !isPlain && caller.isEmpty() && policy.allowsTokens();
        if (allowed || mayShowToken || policy.allowsAnybody()) {
            // Few services need the identity, and creating a context adds cost to every call.
            boolean matters = caller.filter(known -> known.isLimited() || policy.needsCaller())
                    .isPresent();
            ServerCallHandler<Q, A> handler = RecheckedStream.isStream(call)
                    ? RecheckedStream.handler(next, () -> lostRights(session, isPlain, caller.isPresent()))
                    : next;
            return matters
                    ? Contexts.interceptCall(context(caller.get(), attributes), call, headers, handler)
                    : handler.startCall(call, headers);
        }
        String name = caller.map(PeerIdentity::toString).orElse("a client without a valid certificate");
        return refuse(call, caller, name + " may not call " + method);
    }

    private <Q, A> ServerCall.Listener<Q> interceptLocal(
            LocalUser user, CallPolicy policy, ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        String method = call.getMethodDescriptor().getFullMethodName();
        if (!policy.allows(user) && !policy.allowsAnybody()) {
            return refuse(
                    call,
                    Optional.empty(),
                    user + " may not call " + method + " (expected: root, or the user who runs dbfs up)");
        }
        // The file services use the local user instead of an identity.
        boolean needsIdentity = user.isPrivileged() && policy.needsCaller() && !policy.allowsTokens();
        return needsIdentity
                ? Contexts.interceptCall(context(user.identityFor(policy), call.getAttributes()), call, headers, next)
                : next.startCall(call, headers);
    }

    private <Q, A> ServerCall.Listener<Q> refuse(ServerCall<Q, A> call, Optional<PeerIdentity> caller, String refusal) {
        if (logged.size() < LOGGED_MAX && logged.add(refusal)) {
            LOG.warn("refused: {}", refusal);
        }
        refused.add(
                caller.orElse(null),
                call.getAttributes(),
                call.getMethodDescriptor().getFullMethodName());
        call.close(Status.PERMISSION_DENIED.withDescription(refusal), new Metadata());
        return new ServerCall.Listener<>() {};
    }

    /** Returns the status that ends a running stream whose connection would no longer be accepted. */
    private Optional<StatusRuntimeException> lostRights(
            @Nullable SSLSession session, boolean isPlain, boolean hadCertificate) {
        if (isPlain && !security.allowsPlain()) {
            // The client reconnects, with TLS if it has a certificate.
            return Optional.of(Status.UNAVAILABLE
                    .withDescription("this system now requires TLS")
                    .asRuntimeException());
        }
        return Optional.ofNullable(hadCertificate ? session : null)
                .flatMap(TransportSecurity::peer)
                .filter(security::isRevoked)
                .map(certificate -> Status.PERMISSION_DENIED
                        .withDescription("the caller's certificate has been revoked")
                        .asRuntimeException(accessDenied()));
    }

    /** Clients of the file services read the reason from this trailer. */
    private static Metadata accessDenied() {
        Metadata trailers = new Metadata();
        trailers.put(Metadata.Key.of("dbfs-reason", Metadata.ASCII_STRING_MARSHALLER), Errno.EACCES.name());
        return trailers;
    }

    private static Context context(PeerIdentity caller, Attributes attributes) {
        Context context = Context.current().withValue(Callers.IDENTITY, caller);
        return ClientAddress.of(attributes)
                .map(address -> context.withValue(Callers.ADDRESS, address))
                .orElse(context);
    }
}
