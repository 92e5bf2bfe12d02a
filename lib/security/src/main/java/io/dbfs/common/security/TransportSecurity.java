package io.dbfs.common.security;

import io.grpc.netty.shaded.io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.shaded.io.netty.buffer.ByteBufAllocator;
import io.grpc.netty.shaded.io.netty.handler.ssl.ClientAuth;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContextBuilder;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslProvider;
import io.grpc.netty.shaded.io.netty.util.ReferenceCountUtil;
import java.net.InetSocketAddress;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;

/**
 * TLS 1.3 with certificates at both ends, for gRPC and the wire protocol. The engine is the BoringSSL that gRPC
 * bundles, because the JDK's own costs three times the CPU time. Thread-safe.
 */
public final class TransportSecurity {
    private static final String PROTOCOL = "TLSv1.3";
    /** The number of TLS sessions that are cached for resumption. */
    private static final long SESSIONS_MAX = 1000;

    private static final TransportSecurity OFF = new TransportSecurity(null, null, null, false);

    private final @Nullable Supplier<Credentials> credentials;
    private final @Nullable Supplier<SslContext> client;
    private final @Nullable Supplier<SslContext> server;
    private final boolean mayAllowPlain;
    private final PlainConnections plainConnections = new PlainConnections();
    private final @Nullable SystemIdentity system;
    private final @Nullable LocalPeers localPeers;

    private TransportSecurity(
            @Nullable Supplier<Credentials> credentials,
            @Nullable Supplier<SslContext> client,
            @Nullable Supplier<SslContext> server,
            boolean mayAllowPlain) {
        this(credentials, client, server, mayAllowPlain, null, null);
    }

    private TransportSecurity(
            @Nullable Supplier<Credentials> credentials,
            @Nullable Supplier<SslContext> client,
            @Nullable Supplier<SslContext> server,
            boolean mayAllowPlain,
            @Nullable SystemIdentity system,
            @Nullable LocalPeers localPeers) {
        this.localPeers = localPeers;
        this.system = system;
        this.credentials = credentials;
        this.client = client;
        this.server = server;
        this.mayAllowPlain = mayAllowPlain;
    }

    /** Disables encryption and authentication. */
    public static TransportSecurity off() {
        return OFF;
    }

    /**
     * TLS on every connection.
     *
     * @param credentials returns the current ones, for each new connection
     */
    public static TransportSecurity on(Supplier<Credentials> credentials) throws SSLException {
        CurrentKeyManager keys = new CurrentKeyManager(credentials);
        SystemTrustManager trust = new SystemTrustManager(credentials);
        // A client without a certificate can only join: see CallPolicy.
        SessionContext server = new SessionContext(
                () -> context(
                        SslContextBuilder.forServer(keys).trustManager(trust).clientAuth(ClientAuth.OPTIONAL)),
                credentials,
                System::nanoTime);
        SessionContext client = new SessionContext(
                () -> context(SslContextBuilder.forClient().keyManager(keys).trustManager(trust)),
                credentials,
                System::nanoTime);
        return new TransportSecurity(credentials, client::get, server::get, true);
    }

    /**
     * Returns the security of the servers of {@code dbfs up}. They accept TLS, and identify a peer without credentials
     * by the owner of its socket. Their own connections are authenticated in the same way and are not encrypted: only
     * root can read loopback traffic, and an expired certificate must not stop the system.
     *
     * @param tls returns the result of {@link #on}; called only when a peer uses TLS
     */
    public static TransportSecurity local(Supplier<TransportSecurity> tls, LocalPeers peers) {
        return new TransportSecurity(
                () -> Objects.requireNonNull(tls.get().credentials, "credentials")
                        .get(),
                null,
                () -> tls.get().server().orElseThrow(),
                false,
                null,
                peers);
    }

    /** Identifies peers without credentials. Present only for {@link #local}. */
    public Optional<LocalPeers> localPeers() {
        return Optional.ofNullable(localPeers);
    }

    /** Returns the security of a host that uses a join token to request its first certificate. */
    public static TransportSecurity joining(JoinToken token) throws SSLException {
        return withoutCertificate(new TokenTrustManager(token.authority(), Set.of(Role.SUPERNODE)));
    }

    /**
     * Returns the security of a member that calls the supernode without presenting its certificate, because that may be
     * invalid.
     */
    public static TransportSecurity anonymous(Credentials member) throws SSLException {
        return withoutCertificate(new SystemTrustManager(() -> member, Set.of(Role.SUPERNODE)));
    }

    /** Returns the security of a program that presents a token to gateways instead of a certificate. */
    public static TransportSecurity withToken(BearerToken token) throws SSLException {
        return withoutCertificate(new TokenTrustManager(token.authority(), Set.of(Role.GATEWAY, Role.NODE)));
    }

    private static TransportSecurity withoutCertificate(TrustManager trust) throws SSLException {
        SslContext client = context(SslContextBuilder.forClient().trustManager(trust));
        return new TransportSecurity(null, () -> client, null, false);
    }

    private static SslContext context(SslContextBuilder builder) throws SSLException {
        return GrpcSslContexts.configure(builder, SslProvider.OPENSSL)
                .protocols(PROTOCOL)
                .sessionCacheSize(SESSIONS_MAX)
                .build();
    }

    /** Returns the role of this process. Requires TLS. */
    public Role role() {
        return Objects.requireNonNull(credentials, "credentials")
                .get()
                .identity()
                .role();
    }

    /** This process's certificate; empty if the process does not depend on one. */
    public Optional<X509Certificate> certificate() {
        return Optional.ofNullable(localPeers == null ? credentials : null)
                .map(current -> current.get().certificate());
    }

    /** When {@link #certificate} expires. */
    public Optional<Instant> certificateEnd() {
        return certificate().map(own -> own.getNotAfter().toInstant());
    }

    /** Whether this process may only use a part of the tree; false without TLS. */
    public boolean isLimited() {
        return localPeers == null
                && credentials != null
                && credentials.get().identity().isLimited();
    }

    /**
     * Returns a copy that never uses plain connections. It is for replies, such as trust settings, that stay in effect
     * after the system stops allowing plain connections.
     */
    public TransportSecurity alwaysEncrypted() {
        return new TransportSecurity(credentials, client, server, false, system, localPeers);
    }

    /** Returns the same protection for a member of a system. All connections that use the result share the identity. */
    public TransportSecurity withSystem(SystemIdentity identity) {
        return new TransportSecurity(credentials, client, server, mayAllowPlain, identity, localPeers);
    }

    /** Returns this object if it has a system identity, and otherwise a copy with a new one. */
    public TransportSecurity identified() {
        return system == null ? withSystem(new SystemIdentity()) : this;
    }

    /** The system that this end of the connections belongs to. Requires {@link #identified} or {@link #withSystem}. */
    public SystemIdentity system() {
        return Objects.requireNonNull(system, "system");
    }

    /**
     * Whether peers that do not encrypt are served and called now, since the system is being moved to TLS. Without certificates there is
     * no choice, and this is false.
     */
    public boolean allowsPlain() {
        return mayAllowPlain && credentials != null && credentials.get().allowsPlain();
    }

    /** Returns the unencrypted connections that a server with certificates has accepted. */
    public PlainConnections plainConnections() {
        return plainConnections;
    }

    /** Returns the TLS context for a new connection of a gRPC channel; empty without encryption. */
    public Optional<SslContext> client() {
        return Optional.ofNullable(client).map(Supplier::get);
    }

    /** Returns the TLS context for a new connection to a gRPC server; empty without encryption. */
    public Optional<SslContext> server() {
        return Optional.ofNullable(server).map(Supplier::get);
    }

    /**
     * Returns the TLS context for an HTTP server of the JDK; empty without encryption. The server has to require a
     * certificate of the client, or to authenticate it in another way.
     *
     * @throws SSLException if the JDK has no TLS
     */
    public Optional<SSLContext> httpServer() throws SSLException {
        return credentials == null ? Optional.empty() : Optional.of(httpServer(credentials));
    }

    /**
     * Returns an HTTP server's TLS context for the given credentials, which are requested for each handshake and not
     * before.
     */
    public static SSLContext httpServer(Supplier<Credentials> credentials) throws SSLException {
        try {
            SSLContext context = SSLContext.getInstance(PROTOCOL);
            context.init(
                    new KeyManager[] {new CurrentKeyManager(credentials)},
                    new TrustManager[] {new SystemTrustManager(credentials)},
                    null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new SSLException("no TLS for HTTP", e);
        }
    }

    /** Whether a server encrypts. */
    public boolean protectsServer() {
        return server != null;
    }

    /**
     * The client's end of a new connection, to be {@link #release}d; null without encryption.
     *
     * @param peer the server's address, to resume the session of an earlier connection to it
     */
    public @Nullable SSLEngine connect(InetSocketAddress peer) {
        return client == null
                ? null
                : client.get().newEngine(ByteBufAllocator.DEFAULT, peer.getHostString(), peer.getPort());
    }

    /** The server's end of a new connection, to be {@link #release}d. Requires a certificate of the client. */
    public SSLEngine accept() {
        if (server == null) {
            throw new IllegalStateException("a server without TLS");
        }
        SSLEngine engine = server.get().newEngine(ByteBufAllocator.DEFAULT);
        engine.setNeedClientAuth(true);
        return engine;
    }

    /** Frees the engine's memory outside the heap. It must not be used afterwards, except by threads that get an error. */
    public static void release(SSLEngine engine) {
        ReferenceCountUtil.release(engine);
    }

    /** Whether a member's certificate has been revoked since its connection began. */
    public boolean isRevoked(X509Certificate member) {
        return Objects.requireNonNull(credentials, "credentials").get().isRevoked(member);
    }

    /** The peer's certificate after the handshake; empty if it showed none. */
    public static Optional<X509Certificate> peer(SSLSession session) {
        try {
            return Optional.of((X509Certificate) session.getPeerCertificates()[0]);
        } catch (SSLPeerUnverifiedException e) {
            return Optional.empty();
        }
    }

    /** Trusts only the servers of a token's system, so that no other server receives the secret. */
    private static final class TokenTrustManager extends PeerVerifier {
        private final String authority;
        private final Set<Role> servers;

        /**
         * @param authority hash of the CA's key, as the token has it
         * @param servers roles of those that the token is for
         */
        TokenTrustManager(String authority, Set<Role> servers) {
            this.authority = authority;
            this.servers = servers;
        }

        @Override
        void requireClient(List<X509Certificate> chain) throws CertificateException {
            throw new CertificateException("a token is for clients");
        }

        @Override
        void requireServer(List<X509Certificate> chain) throws CertificateException {
            TrustedPath.verify(chain, authority);
            if (!servers.contains(identityOf(chain).role())) {
                throw new CertificateException(identityOf(chain) + " is not a valid server for this token");
            }
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}
