package io.dbfs.rpc.wire;

import io.dbfs.common.security.Certificates;
import io.dbfs.common.security.LocalPeers;
import io.dbfs.common.security.LocalUser;
import io.dbfs.common.security.Role;
import io.dbfs.common.security.SystemIdentity;
import io.dbfs.common.security.TransportSecurity;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.security.cert.X509Certificate;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The server's end of a connection, which detects TLS from the first byte. A peer whose configuration does not match
 * the server's is therefore refused immediately, and the reason is logged.
 */
final class AcceptedTransport implements WireTransport {
    private final SocketChannel channel;
    private final TransportSecurity security;
    private volatile @Nullable WireTransport actual;
    private volatile @Nullable LocalUser localUser;
    private volatile boolean released;
    private volatile Runnable plainEnded = () -> {};

    AcceptedTransport(SocketChannel channel, TransportSecurity security) {
        this.channel = channel;
        this.security = security;
    }

    @Override
    public int read(ByteBuffer target) throws IOException {
        WireTransport current = actual;
        if (current != null) {
            return current.read(target);
        }
        int start = target.position();
        int count = channel.read(target);
        if (count <= 0) {
            return count;
        }
        if (!TlsRecord.begins(target.get(start))) {
            Optional<LocalPeers> local = security.localPeers();
            if (local.isPresent()) {
                // The file services need gRPC, so this port has nothing for other users.
                localUser = local.get()
                        .client(channel.getRemoteAddress(), channel.getLocalAddress())
                        .filter(LocalUser::isPrivileged)
                        .orElseThrow(() -> new IOException("peer is neither root nor the owner of this system"));
            } else if (security.protectsServer()) {
                requireAllowed();
                plainEnded = security.plainConnections().add(channel.getRemoteAddress());
                if (released) {
                    plainEnded.run();
                }
            }
            actual = new PlainTransport(channel);
            return count;
        }
        if (!security.protectsServer()) {
            throw new IOException("peer uses TLS, but this system runs without security");
        }
        TlsTransport encrypted = new TlsTransport(channel, security.accept());
        actual = encrypted;
        if (released) {
            encrypted.release();
        }
        encrypted.begin(target.slice(start, count));
        target.position(start);
        return encrypted.read(target);
    }

    private WireTransport actual() throws IOException {
        WireTransport current = actual;
        if (current == null) {
            throw new IOException("nothing can be sent before the peer has begun");
        }
        return current;
    }

    @Override
    public long write(ByteBuffer... pieces) throws IOException {
        return actual().write(pieces);
    }

    @Override
    public boolean flush() throws IOException {
        return actual().flush();
    }

    @Override
    public int unsentBytes() {
        WireTransport current = actual;
        return current == null ? 0 : current.unsentBytes();
    }

    @Override
    public boolean hasReceived() {
        WireTransport current = actual;
        return current != null && current.hasReceived();
    }

    @Override
    public boolean isEncrypted() {
        WireTransport current = actual;
        return current != null && current.isEncrypted();
    }

    @Override
    public Optional<X509Certificate> peer() {
        WireTransport current = actual;
        return current == null ? Optional.empty() : current.peer();
    }

    @Override
    public Optional<LocalUser> localUser() {
        return Optional.ofNullable(localUser);
    }

    /** The system of the server. */
    SystemIdentity system() {
        return security.system();
    }

    /** Whether the peer may use connections of this kind. What it may do with calls depends on each call. */
    boolean admits(WireKind kind) {
        if (!isEncrypted()) {
            return true;
        }
        Role role = peer().flatMap(Certificates::identity).orElseThrow().role();
        return switch (kind) {
            case CALLS -> true;
            case CHUNKS -> role.transfersChunks();
            case RAFT -> role.replicatesTo(security.role());
        };
    }

    private void requireAllowed() throws IOException {
        if (!security.allowsPlain()) {
            throw new IOException("peer does not use TLS");
        }
    }

    /** @throws IOException if the peer's certificate has been revoked since the connection began, or it needs one now */
    void requireValid() throws IOException {
        if (security.protectsServer() && !isEncrypted() && localUser == null) {
            requireAllowed();
        }
        Optional<X509Certificate> certificate = peer();
        if (certificate.isPresent() && security.isRevoked(certificate.get())) {
            throw new IOException("the peer's certificate is revoked");
        }
    }

    @Override
    public void release() {
        released = true;
        plainEnded.run();
        WireTransport current = actual;
        if (current != null) {
            current.release();
        }
    }
}
