package io.dbfs.admin.security;

import com.google.protobuf.ByteString;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.security.Certificates;
import io.dbfs.common.security.Credentials;
import io.dbfs.common.security.JoinToken;
import io.dbfs.common.security.Role;
import io.dbfs.common.security.TransportSecurity;
import io.dbfs.proto.JoinSystemReply;
import io.dbfs.proto.JoinSystemRequest;
import io.dbfs.proto.SecurityGrpc;
import io.dbfs.rpc.Channels;
import io.dbfs.rpc.leader.RetryPolicy;
import io.dbfs.rpc.leader.SystemGroups;
import java.io.IOException;
import java.security.KeyPair;
import java.time.Duration;
import java.util.Optional;

/** Exchanges a join token for certificates. The private key never leaves this process. */
public final class TokenExchange implements AutoCloseable {
    private final JoinToken token;
    private final Duration timeout;
    private final Channels channels;
    /** One key serves all roles, because each key counts as one use of the token. */
    private final KeyPair keys;

    private final boolean consoleSession;

    public TokenExchange(JoinToken token, Duration timeout, KeyPair keys) throws IOException {
        this(token, timeout, keys, /* consoleSession= */ false);
    }

    private TokenExchange(JoinToken token, Duration timeout, KeyPair keys, boolean consoleSession) throws IOException {
        this.keys = keys;
        this.consoleSession = consoleSession;
        this.timeout = timeout;
        this.token = token;
        channels = new Channels(TransportSecurity.joining(token));
    }

    /** Requests the certificate of a role, and throws {@link CommandFailure} if the supernode refuses or is unreachable. */
    public JoinSystemReply join(Role role, String name) {
        return join(role, name, Optional.empty());
    }

    /**
     * Requests a certificate for a host that will store data.
     *
     * @param encryptionObstacle why it cannot encrypt that data; an encrypted system then issues no certificate
     */
    public JoinSystemReply join(Role role, String name, Optional<String> encryptionObstacle) {
        try {
            return call(role, name, encryptionObstacle.isPresent());
        } catch (FsException e) {
            if (e.errno() == Errno.EOPNOTSUPP && encryptionObstacle.isPresent()) {
                throw CommandFailure.failed("the system is encrypted, but " + encryptionObstacle.get());
            }
            throw failure(e);
        }
    }

    private JoinSystemReply call(Role role, String name, boolean cannotEncrypt) {
        JoinSystemRequest request = JoinSystemRequest.newBuilder()
                .setSecret(token.secret())
                .setPublicKey(ByteString.copyFrom(keys.getPublic().getEncoded()))
                .setRole(role.text())
                .setName(name)
                .setConsoleSession(consoleSession)
                .setCannotEncrypt(cannotEncrypt)
                .build();
        return new SystemGroups(token::servers, channels::control, RetryPolicy.of(timeout))
                .supernode()
                .call(SecurityGrpc.getJoinMethod(), request);
    }

    /** Requests the role supernode that a reply has offered. Returns nothing if other hosts have taken it in the meantime. */
    public Optional<JoinSystemReply> acceptSupernode(String name) {
        try {
            return Optional.of(call(Role.SUPERNODE, name, /* cannotEncrypt= */ false));
        } catch (FsException e) {
            if (e.errno() == Errno.EUSERS) {
                return Optional.empty();
            }
            throw failure(e);
        }
    }

    private CommandFailure failure(FsException e) {
        return e.errno() == Errno.ETIMEDOUT
                ? CommandFailure.unavailable("no supernode of the token's system is responding at "
                        + String.join(", ", token.servers()) + ": " + e.getMessage())
                : CommandFailure.refused(e);
    }

    /** Combines a reply with the private key. */
    public Credentials credentials(JoinSystemReply reply) throws IOException {
        return Credentials.of(keys.getPrivate(), reply.getChainList(), reply.getTrust());
    }

    /**
     * Gets a certificate that is stored nowhere.
     *
     * @throws CommandFailure if the supernode refuses or cannot be reached
     */
    public static Credentials certify(JoinToken token, Role role, String name, Duration timeout) throws IOException {
        try (TokenExchange exchange = new TokenExchange(token, timeout, Certificates.newKeys())) {
            return exchange.credentials(exchange.join(role, name));
        }
    }

    /**
     * Gets the short-lived administrator certificate of a console session. A retry with the same name and keys does not take
     * another use of the token.
     *
     * @throws CommandFailure if the supernode refuses or cannot be reached
     */
    public static Credentials certifyConsoleSession(JoinToken token, String name, KeyPair keys, Duration timeout)
            throws IOException {
        try (TokenExchange exchange = new TokenExchange(token, timeout, keys, /* consoleSession= */ true)) {
            return exchange.credentials(exchange.join(Role.ADMIN, name));
        }
    }

    @Override
    public void close() {
        channels.close();
    }
}
