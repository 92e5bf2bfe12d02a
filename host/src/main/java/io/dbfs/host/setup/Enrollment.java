package io.dbfs.host.setup;

import io.dbfs.admin.security.TokenExchange;
import io.dbfs.client.membership.CertificateRefusedException;
import io.dbfs.client.membership.CertificateRenewal;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.FsException;
import io.dbfs.common.security.JoinToken;
import io.dbfs.common.security.Role;
import io.dbfs.common.security.SecurityDirectory;
import io.dbfs.common.security.SystemIdentity;
import io.dbfs.proto.JoinSystemReply;
import io.dbfs.supernode.authority.AuthorityFiles;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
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
     * @throws CommandFailure if it is none
     */
    public static JoinToken read(String text) {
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
        try (TokenExchange exchange = new TokenExchange(token, TIMEOUT)) {
            for (Role role : missing) {
                enroll(exchange, role, name, directory);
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
    private static void enroll(TokenExchange exchange, Role role, String name, SecurityDirectory directory)
            throws IOException {
        JoinSystemReply reply = exchange.join(role, name);
        exchange.credentials(reply).store(directory.of(role));
        if (role == Role.SUPERNODE) {
            new AuthorityFiles(directory.of(role))
                    .storeGroupKey(reply.getGroupKey().toByteArray());
        }
    }
}
