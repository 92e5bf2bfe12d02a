package io.dbfs.setup;

import io.dbfs.admin.security.TokenExchange;
import io.dbfs.client.connection.CertificateRefusedException;
import io.dbfs.client.connection.CertificateRenewal;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.FsException;
import io.dbfs.common.PrivateDirectory;
import io.dbfs.common.security.Credentials;
import io.dbfs.common.security.JoinToken;
import io.dbfs.common.security.Role;
import io.dbfs.common.security.SecurityDirectory;
import io.dbfs.common.security.SystemIdentity;
import io.dbfs.common.text.UserText;
import io.dbfs.proto.JoinSystemReply;
import io.dbfs.server.encryption.EncryptionMark;
import io.dbfs.supernode.authority.AuthorityFiles;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.security.KeyPair;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Obtains and stores this host's certificates. */
public final class Enrollment {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private static final Duration CHECK_TIMEOUT = Duration.ofSeconds(5);

    private static final Logger LOG = LoggerFactory.getLogger(Enrollment.class);

    private Enrollment() {}

    /**
     * Reads a token.
     *
     * @param text the token, or - if it comes from standard input
     * @throws CommandFailure if it is invalid
     */
    public static JoinToken read(String text) {
        try {
            String given = text.equals("-") ? UserText.decode(System.in.readAllBytes()) : text;
            return JoinToken.parse(given);
        } catch (IllegalArgumentException e) {
            throw CommandFailure.usage(String.valueOf(e.getMessage()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Gets and stores the certificates that a token is for, except those that the host has and the system accepts.
     *
     * @param name the host's
     * @param encryptionObstacle why this host cannot encrypt its new data directories
     * @throws CommandFailure if the supernode refuses or cannot be reached
     */
    static void enrollMissing(
            JoinToken token,
            SecurityDirectory directory,
            String name,
            SupernodeOffer offer,
            Optional<String> encryptionObstacle,
            PrintWriter out)
            throws IOException {
        List<Role> missing = new ArrayList<>();
        for (Role role : token.roles().stream().sorted().toList()) {
            if (!directory.has(role) || isRefused(token, directory, role)) {
                missing.add(role);
            }
        }
        JoiningKey key = new JoiningKey(directory);
        if (!missing.isEmpty()) {
            Request request = new Request(token, directory, name, missing, offer, encryptionObstacle, out);
            Optional<KeyPair> earlier = key.find(name);
            if (earlier.isEmpty()) {
                request.send(key.create(name));
            } else if (!resume(request, earlier.get())) {
                key.delete();
                enrollMissing(token, directory, name, offer, encryptionObstacle, out);
            }
        }
        key.delete();
    }

    /** Returns false if an administrator has revoked the key of the earlier attempt. */
    private static boolean resume(Request request, KeyPair keys) throws IOException {
        try {
            request.send(keys);
            return true;
        } catch (CommandFailure refused) {
            if (refused.getCause() instanceof FsException refusal && refusal.isRevokedKey()) {
                return false;
            }
            throw refused;
        }
    }

    /** The certificates that a host requests, with the parameters of {@link #enrollMissing}. */
    private record Request(
            JoinToken token,
            SecurityDirectory directory,
            String name,
            List<Role> roles,
            SupernodeOffer offer,
            Optional<String> encryptionObstacle,
            PrintWriter out) {
        void send(KeyPair keys) throws IOException {
            try (TokenExchange exchange = new TokenExchange(token, TIMEOUT, keys)) {
                for (Role role : roles) {
                    JoinSystemReply reply = exchange.join(role, name, encryptionObstacle);
                    // The offer is made only during an enrollment, so it is accepted before the certificate
                    // of the node is stored.
                    Optional<JoinSystemReply> supernode = offer == SupernodeOffer.ACCEPT
                                    && role == Role.NODE
                                    && reply.getOffersSupernode()
                                    && !directory.has(Role.SUPERNODE)
                            ? exchange.acceptSupernode(name)
                            : Optional.empty();
                    if (supernode.isPresent()) {
                        store(exchange, supernode.get(), directory, out);
                    }
                    store(exchange, reply, directory, out);
                }
            }
        }
    }

    /** Whether the system has revoked or forgotten a certificate. One that has only expired is renewed. */
    private static boolean isRefused(JoinToken token, SecurityDirectory directory, Role role) throws IOException {
        try {
            new CertificateRenewal(directory, role, token::servers, new SystemIdentity(), CHECK_TIMEOUT).recertify();
            return false;
        } catch (CertificateRefusedException refused) {
            return true;
        } catch (FsException unreachable) {
            // Hosts run this command again at startup, when the supernode may be waiting for them.
            LOG.debug("keeping the {} certificate without a check", role.text(), unreachable);
            return false;
        }
    }

    private static void store(
            TokenExchange exchange, JoinSystemReply reply, SecurityDirectory directory, PrintWriter out)
            throws IOException {
        Credentials credentials = exchange.credentials(reply);
        Role role = credentials.identity().role();
        if (role == Role.SUPERNODE || role == Role.NODE) {
            // Before the certificate, so that no server can start without it.
            PrivateDirectory.prepare(directory.of(role));
            new EncryptionMark(directory.of(role)).write(reply.getRecoveryKey());
        }
        if (role == Role.SUPERNODE) {
            new AuthorityFiles(directory.of(role))
                    .storeGroupKey(reply.getGroupKey().toByteArray());
        }
        credentials.store(directory.of(role));
        out.println("joined   as " + role.text() + " " + credentials.identity().name());
    }

    /** Returns the current addresses of the supernode, or those in the token if the supernode does not respond. */
    static List<String> currentSupernodes(JoinToken token, SecurityDirectory directory) throws IOException {
        Role role = Collections.min(token.roles());
        try {
            List<String> current = new CertificateRenewal(
                            directory, role, token::servers, new SystemIdentity(), CHECK_TIMEOUT)
                    .updateTrust();
            return current.isEmpty() ? token.servers() : current;
        } catch (FsException unreachable) {
            LOG.debug("using the addresses in the token", unreachable);
            return token.servers();
        }
    }

    /** Selects whether this host takes the role supernode if the token offers it. */
    enum SupernodeOffer {
        ACCEPT,
        DECLINE
    }
}
