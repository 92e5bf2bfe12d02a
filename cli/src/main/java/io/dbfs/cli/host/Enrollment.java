package io.dbfs.cli.host;

import com.google.protobuf.ByteString;
import io.dbfs.client.membership.CertificateRefusedException;
import io.dbfs.client.membership.CertificateRenewal;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.security.Credentials;
import io.dbfs.common.security.JoinToken;
import io.dbfs.common.security.Role;
import io.dbfs.common.security.SecurityDirectory;
import io.dbfs.common.security.SystemIdentity;
import io.dbfs.common.security.TransportSecurity;
import io.dbfs.daemon.process.CommandFailure;
import io.dbfs.proto.JoinSystemReply;
import io.dbfs.proto.JoinSystemRequest;
import io.dbfs.proto.SecurityGrpc;
import io.dbfs.rpc.Channels;
import io.dbfs.rpc.leader.RetryPolicy;
import io.dbfs.rpc.leader.SystemGroups;
import io.dbfs.supernode.authority.AuthorityFiles;
import io.dbfs.supernode.authority.CertificateAuthority;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.KeyPair;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Exchanges a token for certificates. The private keys never leave the host. */
public final class Enrollment implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private static final Duration CHECK_TIMEOUT = Duration.ofSeconds(5);
    private static final Logger LOG = LoggerFactory.getLogger(Enrollment.class);

    private final JoinToken token;
    private final Duration timeout;
    private final Channels channels;
    /** One for all roles: a token's use is one key. */
    private final KeyPair keys = CertificateAuthority.newKeys();

    private Enrollment(JoinToken token, Duration timeout) throws IOException {
        this.timeout = timeout;
        this.token = token;
        channels = new Channels(TransportSecurity.joining(token));
    }

    /**
     * Reads a token.
     *
     * @param text the token, or - if it comes from standard input
     * @throws CommandFailure if it is none
     */
    static JoinToken read(String text) {
        try {
            String given = text.equals("-") ? new String(System.in.readAllBytes(), StandardCharsets.US_ASCII) : text;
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
     * @throws CommandFailure if the supernode refuses or cannot be reached
     */
    static void enrollMissing(JoinToken token, SecurityDirectory directory, String name, PrintWriter out)
            throws IOException {
        List<Role> missing = new ArrayList<>();
        for (Role role : token.roles().stream().sorted().toList()) {
            if (!directory.has(role) || isRefused(token, directory, role)) {
                missing.add(role);
            }
        }
        try (Enrollment enrollment = new Enrollment(token, TIMEOUT)) {
            for (Role role : missing) {
                enrollment.enroll(role, name, directory);
                out.println("joined   as " + role.text() + " " + name);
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

    /**
     * Gets and stores the certificate of a role.
     *
     * @throws CommandFailure if the supernode refuses or cannot be reached
     */
    private void enroll(Role role, String name, SecurityDirectory directory) throws IOException {
        JoinSystemReply reply = ask(role, name);
        credentials(reply).store(directory.of(role));
        if (role == Role.SUPERNODE) {
            new AuthorityFiles(directory.of(role))
                    .storeGroupKey(reply.getGroupKey().toByteArray());
        }
    }

    /**
     * Gets a certificate that is stored nowhere.
     *
     * @throws CommandFailure if the supernode refuses or cannot be reached
     */
    public static Credentials certify(JoinToken token, Role role, String name, Duration timeout) throws IOException {
        try (Enrollment enrollment = new Enrollment(token, timeout)) {
            return enrollment.credentials(enrollment.ask(role, name));
        }
    }

    private Credentials credentials(JoinSystemReply reply) throws IOException {
        return Credentials.of(keys.getPrivate(), reply.getChainList(), reply.getTrust());
    }

    private JoinSystemReply ask(Role role, String name) {
        JoinSystemRequest request = JoinSystemRequest.newBuilder()
                .setSecret(token.secret())
                .setPublicKey(ByteString.copyFrom(keys.getPublic().getEncoded()))
                .setRole(role.text())
                .setName(name)
                .build();
        try {
            return new SystemGroups(token::servers, channels::control, RetryPolicy.of(timeout))
                    .supernode()
                    .call(SecurityGrpc.getJoinMethod(), request);
        } catch (FsException e) {
            throw e.errno() == Errno.ETIMEDOUT
                    ? CommandFailure.unavailable("no supernode of the token's system is responding at "
                            + String.join(", ", token.servers()) + ": " + e.getMessage())
                    : CommandFailure.failed(String.valueOf(e.getMessage()));
        }
    }

    @Override
    public void close() {
        channels.close();
    }
}
