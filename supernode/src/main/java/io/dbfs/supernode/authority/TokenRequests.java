package io.dbfs.supernode.authority;

import com.google.protobuf.ByteString;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.security.JoinToken;
import io.dbfs.common.security.PeerIdentity;
import io.dbfs.common.security.Role;
import io.dbfs.common.security.SecretBox;
import io.dbfs.common.security.Sha256;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.names.state.SecurityTables;
import io.dbfs.proto.AddTokenCommand;
import io.dbfs.proto.CreateTokenReply;
import io.dbfs.proto.CreateTokenRequest;
import io.dbfs.proto.RemoveTokenCommand;
import io.dbfs.proto.SecurityCommand;
import io.dbfs.proto.SecurityOutcome;
import io.dbfs.proto.TokenInfo;
import io.dbfs.proto.TokenRecord;
import java.nio.charset.StandardCharsets;
import java.util.EnumSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Makes and describes tokens. Thread-safe. */
public final class TokenRequests {
    private static final int USES_MAX = 1_000_000;
    /** A supernode has at most five voters, one of which created the system. */
    private static final int SUPERNODE_USES_MAX = 4;

    private static final long DEFAULT_LIFETIME_SECONDS = 3600;

    private final SystemAuthority authority;
    private final Supplier<List<String>> servers;

    /** @param servers returns "host:port" of all supernode processes */
    public TokenRequests(SystemAuthority authority, Supplier<List<String>> servers) {
        this.authority = authority;
        this.servers = servers;
    }

    /** Returns "host:port" of all supernode processes. */
    List<String> servers() {
        return servers.get();
    }

    /**
     * Hashes a token's secret. Only the hash is stored, and the secret has too much entropy for a brute-force search.
     */
    static ByteString secretHash(String secret) {
        return ByteString.copyFrom(Sha256.of(secret.getBytes(StandardCharsets.UTF_8)));
    }

    /**
     * Makes a token.
     *
     * @param creator who asks for it, if known
     */
    public CompletableFuture<CreateTokenReply> create(CreateTokenRequest request, @Nullable PeerIdentity creator) {
        Set<Role> roles = roles(request.getRolesList());
        RequestChecks.require(
                request.getExport().isEmpty() || roles.equals(EnumSet.of(Role.MOUNT)),
                "roles: " + String.join(", ", request.getRolesList()),
                "only mount, because the token is for an export");
        requireSupernodeUses(request, roles);
        String secret = HexFormat.of().formatHex(SecretBox.random(JoinToken.SECRET_BYTES));
        TokenRecord record = record(request, creator)
                .setSecretHash(secretHash(secret))
                .addAllRoles(roles.stream().map(Role::text).toList())
                .build();
        return authority.authorities().thenCompose(authorities -> {
            String hash = HexFormat.of()
                    .formatHex(authorities.getAuthorities(0).getKeyHash().toByteArray());
            JoinToken token = new JoinToken(hash, roles, secret, servers.get());
            return authority
                    .apply(SecurityCommand.newBuilder()
                            .setAddToken(AddTokenCommand.newBuilder().setToken(record)))
                    .thenApply(added -> CreateTokenReply.newBuilder()
                            .setToken(token.text())
                            .setInfo(describe(record))
                            .build());
        });
    }

    private void requireSupernodeUses(CreateTokenRequest request, Set<Role> roles) {
        int uses = request.getSupernodeUses();
        if (uses == 0) {
            return;
        }
        String given = "supernode_uses: " + Integer.toUnsignedString(uses);
        RequestChecks.require(uses > 0 && uses <= SUPERNODE_USES_MAX, given, "at most " + SUPERNODE_USES_MAX);
        RequestChecks.require(
                roles.contains(Role.NODE) && !roles.contains(Role.SUPERNODE),
                given,
                "0, unless the roles contain node and do not contain supernode");
        if (authority.featureLevel() < FeatureLevel.RELEASE_0_3) {
            throw new FsException(
                    Errno.EOPNOTSUPP,
                    "a token with supernode uses requires a finalized upgrade (expected: dbfs upgrade finalize first)");
        }
    }

    private TokenRecord.Builder record(CreateTokenRequest request, @Nullable PeerIdentity creator) {
        int uses = request.getUses() == 0 ? 1 : request.getUses();
        long lifetime = RequestChecks.lifetime(request.getLifetimeSeconds(), DEFAULT_LIFETIME_SECONDS);
        RequestChecks.require(
                uses >= 1 && uses <= USES_MAX, "uses: " + Integer.toUnsignedString(uses), "1 to " + USES_MAX);
        String name = request.getName();
        if (!name.isEmpty()) {
            RequestChecks.requireName(name);
        }
        RequestChecks.require(
                name.isEmpty() || uses == 1, "uses: " + uses, "1, because only one process can have the name " + name);
        return TokenRecord.newBuilder()
                .setName(name)
                .setExport(request.getExport())
                .setUses(uses)
                .setSupernodeUses(request.getSupernodeUses())
                .setCreated(authority.now())
                .setExpires(authority.now() + lifetime)
                .setCreator(creator == null ? "" : creator.role().text() + "/" + creator.name());
    }

    private static Set<Role> roles(List<String> texts) {
        Set<Role> roles = EnumSet.noneOf(Role.class);
        texts.forEach(text -> roles.add(RequestChecks.role(text)));
        RequestChecks.require(!roles.isEmpty(), "roles: none", "at least one");
        return roles;
    }

    /** A token without its secret. */
    static TokenInfo describe(TokenRecord token) {
        return TokenInfo.newBuilder()
                .setId(idText(SecurityTables.tokenId(token.getSecretHash())))
                .addAllRoles(token.getRolesList())
                .setName(token.getName())
                .setUses(token.getUses())
                .setUsed(token.getUsed())
                .setSupernodeUsesLeft(token.getSupernodeUses() - token.getSupernodesUsed())
                .setCreated(token.getCreated())
                .setExpires(token.getExpires())
                .setCreator(token.getCreator())
                .setExport(token.getExport())
                .build();
    }

    /** Empty for 0, which no token has. */
    static String idText(long id) {
        return id == 0 ? "" : HexFormat.of().toHexDigits(id);
    }

    /** Revokes a token; fails with ENOENT if it does not exist. */
    CompletableFuture<SecurityOutcome> revoke(String id) {
        return authority.apply(SecurityCommand.newBuilder()
                .setRemoveToken(RemoveTokenCommand.newBuilder().setId(RequestChecks.tokenId(id))));
    }

    /** Lists the unexpired tokens. */
    CompletableFuture<List<TokenInfo>> list() {
        return authority.read(security -> {
            authority.require(security);
            return security.tokens().stream()
                    .filter(token -> token.getExpires() > authority.now())
                    .map(TokenRequests::describe)
                    .toList();
        });
    }
}
