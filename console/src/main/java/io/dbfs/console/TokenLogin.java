package io.dbfs.console;

import com.google.common.base.Suppliers;
import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import io.dbfs.admin.AdminClient;
import io.dbfs.admin.security.TokenExchange;
import io.dbfs.admin.security.UserViews;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.Errno;
import io.dbfs.common.ExitCode;
import io.dbfs.common.FsException;
import io.dbfs.common.security.BearerToken;
import io.dbfs.common.security.Certificates;
import io.dbfs.common.security.Credentials;
import io.dbfs.common.security.JoinToken;
import io.dbfs.common.security.PeerIdentity;
import io.dbfs.common.security.Role;
import io.dbfs.common.security.TransportSecurity;
import io.dbfs.services.client.ClientAccess;
import io.dbfs.support.audit.AuditLog;
import io.dbfs.support.audit.AuditTail;
import io.dbfs.support.http.ConsoleLinks;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Opens accounts for login links and tokens. A link needs no certificate. An administrator's token is exchanged for a short-lived
 * one. A user's token is shown to gateways. Thread-safe.
 */
public final class TokenLogin implements ConsoleLogin, AutoCloseable {
    private static final String USER_TOKEN = "DBFSU";
    private static final int NAME_BYTES = 4;
    private static final int INTERRUPTED_MAX = 100;
    private static final long OWNER_NAMES_SECONDS = 10;

    private final List<String> supernodes;
    /** Uses this process's certificate, because users have none and may not list the gateways. */
    private final AdminClient own;

    private final TransportSecurity security;
    private final AuditLog actions;
    private final SharedSources shared;
    private final ConsoleLinks links;

    /**
     * The names and keys of logins that timed out, by the token's secret. The supernode may have counted such a login, and accepts only
     * the same key again.
     */
    private final Cache<String, Applicant> interrupted =
            CacheBuilder.newBuilder().maximumSize(INTERRUPTED_MAX).build();

    private record Applicant(String name, KeyPair keys) {}

    private final SecureRandom random = new SecureRandom();

    /**
     * @param supernodes "host:port" of the processes to call; the addresses in a token are untrusted and never used
     * @param own the certificate of this supernode process
     * @param auditDirectory contains the audit logs of this process
     */
    public TokenLogin(
            List<String> supernodes,
            TransportSecurity own,
            Path auditDirectory,
            ConsoleLinks links,
            ConsoleTimeouts timeouts) {
        this.links = links;
        this.supernodes = List.copyOf(supernodes);
        this.own = new AdminClient(supernodes, timeouts.login(), own);
        security = own;
        Path actionLog = auditDirectory.resolve(AuditTail.CONSOLE_FILE);
        actions = new AuditLog(Optional.of(actionLog), AuditLog.DEFAULT_BYTES_MAX, InstantSource.system());
        shared = new SharedSources(
                new AuditTail(auditDirectory),
                new StatusCache(System::nanoTime),
                Suppliers.memoizeWithExpiration(this::readOwnerNames, OWNER_NAMES_SECONDS, TimeUnit.SECONDS),
                this.own.snapshots()::snapshots,
                timeouts);
    }

    private OwnerNames readOwnerNames() {
        List<UserViews.Account> users;
        try {
            users = own.users().list();
        } catch (FsException e) {
            // A system has no users until it has a certificate authority.
            if (e.errno() != Errno.EOPNOTSUPP) {
                throw e;
            }
            users = List.of();
        }
        return OwnerNames.read(Path.of("/etc"), users);
    }

    @Override
    public ConsoleAccount open(String text) {
        if (text.contains(USER_TOKEN)) {
            return user(text);
        }
        return ConsoleLinks.secretIn(text).map(this::link).orElseGet(() -> administrator(text));
    }

    private ConsoleAccount link(String secret) {
        return links.redeem(secret, this::account)
                .orElseThrow(() -> new ConsoleRefusal(
                        Refused.FORBIDDEN,
                        "this link has been used, has expired, or is incomplete; for a new one, run: dbfs console"));
    }

    private ConsoleAccount account(ConsoleLinks.Grant grant) {
        BooleanSupplier isRevoked =
                () -> grant.certificate().filter(security::isRevoked).isPresent();
        if (isRevoked.getAsBoolean()) {
            throw new ConsoleRefusal(Refused.FORBIDDEN, "the certificate that created this link has been revoked");
        }
        AdministratorAccount.Kind kind =
                grant.readOnly() ? AdministratorAccount.Kind.READ_ONLY_LINK : AdministratorAccount.Kind.LINK;
        actions.add(
                new AuditLog.Source(grant.creator(), null),
                "log in with a link",
                grant.readOnly() ? "read-only" : "full access",
                AuditLog.DONE);
        return new AuditedAccount(
                new AdministratorAccount(grant.creator().name(), kind, security, isRevoked, supernodes, shared),
                grant.creator(),
                actions);
    }

    private ConsoleAccount user(String text) {
        ClientAccess access;
        try {
            access = ClientAccess.withToken(text);
        } catch (IllegalArgumentException e) {
            throw new ConsoleRefusal(Refused.BAD_REQUEST, String.valueOf(e.getMessage()));
        }
        // Only gateways know the user's name. `dbfs user list` shows whose token has this id.
        String name =
                "token-" + UserViews.id(BearerToken.hash(BearerToken.parse(text).text()));
        FilesAccount account = new FilesAccount(
                name,
                access,
                own::gateways,
                shared.owners(),
                shared.snapshots(),
                shared.timeouts().files());
        try {
            account.check();
            return new AuditedAccount(account, new PeerIdentity("console", Role.CLIENT, name), actions);
        } catch (ConsoleRefusal refusal) {
            account.close();
            throw refusal;
        }
    }

    private ConsoleAccount administrator(String text) {
        JoinToken token = parse(text);
        if (!token.roles().contains(Role.ADMIN)) {
            throw new ConsoleRefusal(
                    Refused.FORBIDDEN,
                    token + " (expected: a token from dbfs token create --role admin or dbfs user token)");
        }
        JoinToken here = new JoinToken(token.authority(), token.roles(), token.secret(), supernodes);
        return Refused.from(() -> {
            try {
                Credentials credentials = certify(here);
                return new AuditedAccount(
                        new AdministratorAccount(
                                credentials.identity().name(),
                                AdministratorAccount.Kind.TOKEN,
                                TransportSecurity.on(() -> credentials),
                                () -> security.isRevoked(credentials.certificate()),
                                supernodes,
                                shared),
                        credentials.identity(),
                        actions);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    private Credentials certify(JoinToken token) throws IOException {
        Applicant applicant = Objects.requireNonNullElseGet(
                interrupted.asMap().remove(token.secret()), () -> new Applicant(newName(), Certificates.newKeys()));
        try {
            return TokenExchange.certifyConsoleSession(
                    token, applicant.name(), applicant.keys(), shared.timeouts().login());
        } catch (CommandFailure failure) {
            if (failure.exitCode() == ExitCode.UNAVAILABLE) {
                interrupted.put(token.secret(), applicant);
            }
            throw failure;
        }
    }

    private static JoinToken parse(String text) {
        try {
            return JoinToken.parse(text);
        } catch (IllegalArgumentException e) {
            throw new ConsoleRefusal(Refused.BAD_REQUEST, String.valueOf(e.getMessage()));
        }
    }

    @Override
    public void close() {
        own.close();
        actions.close();
    }

    /** A name belongs to one key, and each login has its own. */
    private String newName() {
        byte[] bytes = new byte[NAME_BYTES];
        random.nextBytes(bytes);
        return PeerIdentity.CONSOLE_SESSION_PREFIX + HexFormat.of().formatHex(bytes);
    }
}
