package io.dbfs.names.system;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.machine.Transaction;
import io.dbfs.names.state.NamesReader;
import io.dbfs.names.state.SecurityTables;
import io.dbfs.names.state.SecurityTables.TokenUse;
import io.dbfs.proto.CertificateRecord;
import io.dbfs.proto.CertifyJoinerCommand;
import io.dbfs.proto.TokenRecord;
import io.dbfs.proto.TokenUseRecord;
import java.util.List;
import java.util.Optional;

/** Commands on join tokens. */
final class Tokens {
    private static final int TOKENS_MAX = 1000;
    private static final String SUPERNODE = "supernode";

    private Tokens() {}

    static void add(Transaction state, TokenRecord token) {
        Authorities.require(state);
        if (!token.getExport().isEmpty()) {
            ExportCommands.require(state, token.getExport());
        }
        int tokens = makeRoom(state);
        if (tokens >= TOKENS_MAX) {
            throw new FsException(
                    Errno.EUSERS, tokens + " tokens (expected: fewer than " + TOKENS_MAX + "; revoke some)");
        }
        long id = SecurityTables.tokenId(token.getSecretHash());
        if (SecurityTables.TOKENS.contains(state, id)) {
            throw new FsException(Errno.EEXIST, "a token with this id already exists");
        }
        long expiresElapsed =
                Retention.applies(state.at()) ? Retention.at(state.at()).toElapsed(token.getExpires()) : 0;
        SecurityTables.TOKENS.put(
                state, id, token.toBuilder().setExpiresElapsed(expiresElapsed).build());
    }

    /** Deletes expired tokens ahead of their retention if the table is full. Returns the number of tokens. */
    private static int makeRoom(Transaction state) {
        List<TokenRecord> tokens = new NamesReader(state).security().tokens();
        if (tokens.size() < TOKENS_MAX || !Retention.applies(state.at())) {
            return tokens.size();
        }
        List<TokenRecord> expired =
                tokens.stream().filter(token -> isExpired(state, token)).toList();
        expired.forEach(token -> Expiry.removeToken(state, SecurityTables.tokenId(token.getSecretHash())));
        return tokens.size() - expired.size();
    }

    private static boolean isExpired(Transaction state, TokenRecord token) {
        return token.getExpires() <= SecurityCommands.now(state)
                || Retention.at(state.at()).isOver(token);
    }

    static void remove(Transaction state, long id) {
        if (!SecurityTables.TOKENS.contains(state, id)) {
            throw new FsException(Errno.ENOENT, "there is no such token");
        }
        Expiry.removeToken(state, id);
    }

    /** Issues a certificate to the holder of a token's secret; fails with EACCES or EEXIST. */
    static CertificateRecord join(Transaction state, CertifyJoinerCommand joiner) {
        Authorities.require(state);
        long id = SecurityTables.tokenId(joiner.getSecretHash());
        TokenRecord token = new NamesReader(state).security().requireToken(joiner.getSecretHash());
        String role = joiner.getRole();
        String name = joiner.getName().isEmpty() ? token.getName() : joiner.getName();
        requireFit(state, token, role, name);
        boolean retry = use(state, new TokenUse(id, joiner.getKeyHash()), token, role, name);
        Optional<CertificateRecord> before = IssuedCertificates.ofKey(state, role, name, joiner.getKeyHash());
        if (retry && before.isPresent()) {
            return before.get();
        }
        if (before.isEmpty()) {
            IssuedCertificates.requireFree(state, role, name);
        }
        return IssuedCertificates.issue(
                state,
                CertificateRecord.newBuilder()
                        .setRole(role)
                        .setName(name)
                        .setKeyHash(joiner.getKeyHash())
                        .setExpires(joiner.getExpires())
                        .setTemporary(joiner.getTemporary() && Retention.applies(state.at()))
                        .setExport(token.getExport())
                        .setToken(id));
    }

    private static void requireFit(Transaction state, TokenRecord token, String role, String name) {
        if (isExpired(state, token)) {
            throw refused("has expired");
        }
        if (!token.getRolesList().contains(role) && !isLimitedRole(token, role)) {
            throw refused("is for " + String.join(", ", token.getRolesList()) + " (asked for: " + role + ")");
        }
        if (name.isEmpty()) {
            throw new FsException(
                    Errno.EINVAL, "name: empty (expected: a name, because the token does not specify one)");
        }
        if (!token.getName().isEmpty() && !token.getName().equals(name)) {
            throw refused("is for the name " + token.getName() + " (asked for: " + name + ")");
        }
    }

    /**
     * Consumes one use of the token for a key, which may then have one name per role. Returns whether the key already
     * had this name.
     */
    private static boolean use(Transaction state, TokenUse use, TokenRecord token, String role, String name) {
        Optional<TokenUseRecord> before = SecurityTables.TOKEN_USES.get(state, use);
        TokenRecord.Builder used = token.toBuilder();
        if (before.isEmpty()) {
            if (token.getUsed() >= token.getUses()) {
                throw refused("is used up: its limit of uses was " + token.getUses());
            }
            used.setUsed(token.getUsed() + 1);
        }
        List<String> identities =
                before.orElse(TokenUseRecord.getDefaultInstance()).getIdentitiesList();
        String identity = role + "/" + name;
        if (identities.contains(identity)) {
            return true;
        }
        if (identities.stream().anyMatch(other -> other.startsWith(role + "/"))) {
            throw refused("was already used with this key for another " + role + " (asked for: " + name + ")");
        }
        if (isLimitedRole(token, role)) {
            if (token.getSupernodesUsed() >= token.getSupernodeUses()) {
                throw new FsException(
                        Errno.EUSERS,
                        "the token has already granted the role supernode to " + token.getSupernodeUses() + " hosts");
            }
            used.setSupernodesUsed(token.getSupernodesUsed() + 1);
        }
        SecurityTables.TOKENS.put(state, use.token(), used.build());
        SecurityTables.TOKEN_USES.put(
                state,
                use,
                TokenUseRecord.newBuilder()
                        .addAllIdentities(identities)
                        .addIdentities(identity)
                        .build());
        return false;
    }

    /** The role supernode reveals the group key, so a token for many hosts grants it only to the first few keys. */
    private static boolean isLimitedRole(TokenRecord token, String role) {
        return role.equals(SUPERNODE) && token.getSupernodeUses() > 0;
    }

    private static FsException refused(String reason) {
        return new FsException(Errno.EACCES, "the token " + reason);
    }
}
