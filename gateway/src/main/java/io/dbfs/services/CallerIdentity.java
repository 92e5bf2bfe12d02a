package io.dbfs.services;

import com.google.common.base.Suppliers;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.security.CallerAttributes;
import io.dbfs.common.security.Callers;
import io.dbfs.common.security.LocalUser;
import io.dbfs.common.security.PeerIdentity;
import io.dbfs.natives.NativeException;
import io.dbfs.natives.UserDatabase;
import io.dbfs.rpc.RecheckedStream;
import io.dbfs.services.client.GatewayProtocol;
import io.dbfs.services.path.ServiceUser;
import io.dbfs.services.path.UserDirectory;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Identifies the caller by its token or certificate before a service sees a message. Mounts act for the users of their
 * host, whom the header {@code dbfs-user} names. On unencrypted connections, that header identifies every caller, and
 * the default is the user {@code nobody}. Looking up a user may block, so calls must run on threads that allow it.
 *
 * <p>In {@code dbfs up}, a caller without credentials is the owner of its socket. The header is ignored unless that is
 * root or the system's owner.
 */
public final class CallerIdentity implements ServerInterceptor {
    /** The header of a request with the caller's ids: "uid:gid[,gid...]". */
    public static final Metadata.Key<String> HEADER = GatewayProtocol.USER;

    /** The header with a user's token: "Bearer TOKEN". */
    public static final Metadata.Key<String> AUTHORIZATION = GatewayProtocol.AUTHORIZATION;

    private static final String BEARER = "bearer ";
    private static final int NOBODY = 65534;
    private static final Context.Key<Supplier<ServiceUser>> CALLER = Context.key("dbfs-user");

    private final Supplier<UserDirectory> users;

    /** @param users of the system; asked for only where connections are encrypted */
    CallerIdentity(Supplier<UserDirectory> users) {
        this.users = users;
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        PeerIdentity certificate = Callers.IDENTITY.get();
        boolean encrypted = certificate != null || call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION) != null;
        String ids = headers.get(HEADER);
        String authorization = headers.get(AUTHORIZATION);
        LocalUser local = CallerAttributes.localUser(call.getAttributes());
        Supplier<ServiceUser> identify = () -> {
            if (local != null && authorization == null) {
                return local.isPrivileged() && ids != null ? parse(ids) : fromUserDatabase(local);
            }
            return encrypted || local != null ? proven(authorization, certificate, ids) : named(ids);
        };
        Supplier<ServiceUser> caller = Suppliers.memoize(identify::get);
        ServerCallHandler<Q, A> rechecked = RecheckedStream.blockingHandler(next, AccessChecks.of(() -> {
            if (!identify.get().equals(caller.get())) {
                throw new FsException(Errno.EACCES, "the user's ids or groups have changed; repeat the request");
            }
        }));
        Context context = Context.current().withValue(CALLER, caller);
        return new SimpleForwardingServerCallListener<>(Contexts.interceptCall(context, call, headers, rechecked)) {
            @Override
            public void onMessage(Q message) {
                var _ = caller.get();
                super.onMessage(message);
            }

            @Override
            public void onHalfClose() {
                var _ = caller.get();
                super.onHalfClose();
            }
        };
    }

    /**
     * The caller of the current request.
     *
     * @throws FsException EINVAL for an invalid header
     */
    public static ServiceUser current() {
        return CALLER.get().get();
    }

    private ServiceUser proven(
            @Nullable String authorization, @Nullable PeerIdentity certificate, @Nullable String ids) {
        if (authorization != null) {
            return users.get().withToken(token(authorization));
        }
        if (certificate == null) {
            throw new FsException(
                    Errno.EACCES,
                    "the caller is not authenticated (expected: a user token, see: dbfs user token --help)");
        }
        return switch (certificate.role()) {
            case ADMIN, SUPERNODE -> ServiceUser.ROOT;
            case CLIENT -> users.get().named(certificate.name());
            case MOUNT -> named(ids);
            case NODE, GATEWAY -> throw new FsException(Errno.EACCES, certificate + " has no files");
        };
    }

    private static ServiceUser fromUserDatabase(LocalUser user) {
        try {
            List<Integer> known = UserDatabase.groups(user.uid());
            List<Integer> groups = known.isEmpty() ? List.of(NOBODY) : known;
            return new ServiceUser(user.uid(), groups.get(0), new HashSet<>(groups));
        } catch (NativeException e) {
            throw new FsException(Errno.EIO, "cannot look up the groups of " + user + ": " + e.getMessage());
        }
    }

    private static String token(String authorization) {
        if (!authorization.toLowerCase(Locale.ROOT).startsWith(BEARER)) {
            throw new FsException(Errno.EACCES, "header authorization: unsupported scheme (expected: Bearer TOKEN)");
        }
        return authorization.substring(BEARER.length()).strip();
    }

    private static ServiceUser named(@Nullable String ids) {
        return ids == null ? new ServiceUser(NOBODY, NOBODY, new HashSet<>(List.of(NOBODY))) : parse(ids);
    }

    private static ServiceUser parse(String ids) {
        try {
            String[] parts = ids.split("[:,]", -1);
            List<Integer> numbers = new ArrayList<>();
            for (String part : parts) {
                numbers.add(Integer.parseUnsignedInt(part));
            }
            List<Integer> groups = numbers.subList(1, numbers.size());
            return new ServiceUser(numbers.get(0), groups.get(0), new HashSet<>(groups));
        } catch (NumberFormatException | IndexOutOfBoundsException e) {
            throw new FsException(Errno.EINVAL, "header dbfs-user: '" + ids + "' (expected: uid:gid[,gid...])");
        }
    }
}
