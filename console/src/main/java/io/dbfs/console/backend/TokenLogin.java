package io.dbfs.console.backend;

import io.dbfs.admin.AdminClient;
import io.dbfs.admin.security.TokenExchange;
import io.dbfs.admin.security.UserViews;
import io.dbfs.common.security.BearerToken;
import io.dbfs.common.security.Credentials;
import io.dbfs.common.security.JoinToken;
import io.dbfs.common.security.PeerIdentity;
import io.dbfs.common.security.Role;
import io.dbfs.common.security.TransportSecurity;
import io.dbfs.console.ConsoleAccount;
import io.dbfs.console.ConsoleLogin;
import io.dbfs.console.ConsoleRefusal;
import io.dbfs.rpc.audit.AuditLog;
import io.dbfs.services.client.ClientAccess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/**
 * Exchanges an administrator's token for a certificate that lives as long as the login: what somebody does at the console is checked and
 * audited as if it was done by command. A user's token is shown to gateways. Thread-safe.
 */
public final class TokenLogin implements ConsoleLogin, AutoCloseable {
    private static final String USER_TOKEN = "DBFSU";
    /** Within the time that a reply may take. */
    private static final Duration TIMEOUT = Duration.ofSeconds(6);

    private static final int NAME_BYTES = 4;

    private final List<String> supernodes;
    /** With this process's own certificate: users have none, and may not ask where gateways are. */
    private final AdminClient own;

    private final TransportSecurity security;
    private final AuditLog actions;
    private final AuditTail audit;
    private final StatusCache statuses = new StatusCache(System::nanoTime);
    private final SecureRandom random = new SecureRandom();

    /**
     * @param supernodes "host:port" of those that are asked: never the token's, which anybody can write
     * @param own the certificate of this supernode process
     * @param auditLog of this process
     */
    public TokenLogin(List<String> supernodes, TransportSecurity own, Path auditLog) {
        this.supernodes = List.copyOf(supernodes);
        this.own = new AdminClient(supernodes, TIMEOUT, own);
        security = own;
        Path actionLog = auditLog.resolveSibling(AuditedAccount.FILE);
        actions = new AuditLog(Optional.of(actionLog), AuditLog.DEFAULT_BYTES_MAX, InstantSource.system());
        audit = new AuditTail(List.of(auditLog, actionLog));
    }

    @Override
    public ConsoleAccount open(String text) {
        return text.contains(USER_TOKEN) ? user(text) : administrator(text);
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
        FilesAccount account = new FilesAccount(name, access, own::gateways);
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
                Credentials credentials = TokenExchange.certify(here, Role.ADMIN, newName(), TIMEOUT);
                return new AuditedAccount(
                        new AdministratorAccount(credentials, supernodes, audit, statuses, security),
                        credentials.identity(),
                        actions);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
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
