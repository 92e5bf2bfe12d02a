package io.dbfs.common.security;

import io.dbfs.common.text.Quoting;
import java.security.PublicKey;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A token with which a host joins a system: {@code DBFS1-HASH-ROLES-SECRET@HOST:PORT,...}, such as
 * {@code DBFS1-9f86...-node+mount-2c26...@a:7400,b:7400}. The joiner first asks a server for its certificate and
 * compares its CA with the hash. Only then does it send the secret. Immutable.
 *
 * @param authority hash of the CA's public key, see {@link #hashOf}: 64 hexadecimal digits in lower case
 * @param roles the roles that the token grants; at least one
 * @param secret 32 hexadecimal digits in lower case, which are random
 * @param servers "host:port" of supernode processes; at least one
 */
public record JoinToken(String authority, Set<Role> roles, String secret, List<String> servers) {
    /** The length of a secret. It is too long for a brute-force search, so a plain hash can be stored. */
    public static final int SECRET_BYTES = 16;

    /** Longer texts are refused unread. */
    private static final int LENGTH_MAX = 4096;

    private static final String FORMAT = "DBFS1-HASH-ROLES-SECRET@HOST:PORT,...";
    private static final Pattern TEXT = Pattern.compile("DBFS1-([^-@]*)-([^-@]*)-([^-@]*)@(.*)");
    private static final Pattern COMPLETE = Pattern.compile(".*@(.*,)?(\\[.*]|[^\\[:]*):[0-9]+");
    private static final Pattern HASH = Pattern.compile("[0-9a-f]{64}");
    private static final Pattern SECRET = Pattern.compile("[0-9a-f]{" + 2 * SECRET_BYTES + "}");
    private static final Pattern SERVER =
            Pattern.compile("(?:\\[[0-9A-Za-z:.%]{1,255}\\]|[0-9A-Za-z._-]{1,255}):([0-9]{1,5})");

    public JoinToken {
        require(HASH.matcher(authority).matches(), "its hash is not 64 hexadecimal digits");
        require(!roles.isEmpty(), "it has no role");
        require(SECRET.matcher(secret).matches(), "its secret is not " + 2 * SECRET_BYTES + " hexadecimal digits");
        require(!servers.isEmpty(), "it has no address");
        for (String server : servers) {
            require(isAddress(server), "address: " + server + " (expected: host:port)");
        }
        roles = Set.copyOf(roles);
        servers = List.copyOf(servers);
    }

    /**
     * Reads a token, which may be quoted, broken into lines, or surrounded by the command that was printed with it.
     *
     * @throws IllegalArgumentException with what is wrong, but without the secret
     */
    public static JoinToken parse(String text) {
        Matcher parts = TEXT.matcher(text.length() > LENGTH_MAX ? "" : extract(text));
        require(parts.matches(), "it is malformed or truncated");
        Set<Role> roles = EnumSet.noneOf(Role.class);
        for (String role : parts.group(2).split("\\+", -1)) {
            Optional<Role> known = Role.of(role);
            require(known.isPresent(), "role: " + role);
            roles.add(known.get());
        }
        return new JoinToken(
                parts.group(1),
                roles,
                parts.group(3),
                Arrays.asList(parts.group(4).split(",", -1)));
    }

    private static String extract(String pasted) {
        StringBuilder token = new StringBuilder();
        for (String word :
                pasted.substring(Math.max(0, pasted.indexOf("DBFS1-"))).split("[\\s\\\\'\"`\\p{Pi}\\p{Pf}]+", -1)) {
            // After a complete address, only the rest of its port or a further address can follow.
            if (COMPLETE.matcher(token).matches() && !word.matches("[0-9]+(,.*)?|,.*")) {
                break;
            }
            token.append(word);
        }
        return token.toString();
    }

    private static void require(boolean valid, String problem) {
        if (!valid) {
            throw new IllegalArgumentException("token: " + Quoting.line(problem) + " (expected: " + FORMAT + ")");
        }
    }

    private static boolean isAddress(String server) {
        Matcher address = SERVER.matcher(server);
        return address.matches() && Integer.parseInt(address.group(1)) <= 65_535;
    }

    /** A key as tokens name it: the SHA-256 of its SubjectPublicKeyInfo, in lower case. */
    public static String hashOf(PublicKey key) {
        return HexFormat.of().formatHex(Sha256.of(key.getEncoded()));
    }

    /** The text that {@link #parse} reads. A secret: it lets its holder join. */
    public String text() {
        return "DBFS1-" + authority + "-" + rolesText() + "-" + secret + "@" + String.join(",", servers);
    }

    private String rolesText() {
        return roles.stream().sorted().map(Role::text).collect(Collectors.joining("+"));
    }

    /** Omits the secret, because the result is logged. */
    @Override
    public String toString() {
        return "token for " + rolesText() + " at " + String.join(",", servers);
    }
}
