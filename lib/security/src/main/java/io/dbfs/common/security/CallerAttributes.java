package io.dbfs.common.security;

import io.grpc.Attributes;
import io.grpc.Grpc;
import java.net.SocketAddress;
import java.util.Optional;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/** Carries the caller's identity as an attribute of calls over the wire protocol. */
public final class CallerAttributes {
    /** Absent if the connection is not encrypted. */
    public static final Attributes.Key<PeerIdentity> IDENTITY = Attributes.Key.create("io.dbfs.identity");

    /** The owner of the peer's socket, for gRPC too. Present only in {@code dbfs up}. */
    private static final Attributes.Key<LocalUser> LOCAL_USER = Attributes.Key.create("io.dbfs.localUser");

    private CallerAttributes() {}

    /** Returns the owner of the peer's socket. Null if it is unknown, or if the peer has presented a certificate. */
    public static @Nullable LocalUser localUser(Attributes attributes) {
        SSLSession session = attributes.get(Grpc.TRANSPORT_ATTR_SSL_SESSION);
        LocalUser user = attributes.get(LOCAL_USER);
        return user != null
                        && (session == null || TransportSecurity.peer(session).isEmpty())
                ? user
                : null;
    }

    /** Adds the owner of the peer's socket, if it is known. */
    public static Attributes with(Attributes attributes, Optional<LocalUser> user) {
        return user.map(known -> attributes.toBuilder().set(LOCAL_USER, known).build())
                .orElse(attributes);
    }

    /** The attributes of a connection's calls. */
    public static Attributes of(Optional<PeerIdentity> caller, Optional<SocketAddress> address) {
        Attributes.Builder attributes = Attributes.newBuilder();
        address.ifPresent(known -> attributes.set(Grpc.TRANSPORT_ATTR_REMOTE_ADDR, known));
        caller.ifPresent(known -> attributes.set(IDENTITY, known));
        return attributes.build();
    }
}
