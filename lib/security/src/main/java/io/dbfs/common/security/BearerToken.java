package io.dbfs.common.security;

import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A token that a program presents to gateways instead of a certificate: {@code DBFSU1-HASH-SECRET}. The client first
 * compares the CA of a gateway's certificate with the hash; only then does it send the whole text. Immutable.
 *
 * @param authority hash of the CA's public key, as in a {@link JoinToken}
 * @param secret 32 hexadecimal digits in lower case, which are random
 */
public record BearerToken(String authority, String secret) {
    private static final Pattern TEXT =
            Pattern.compile("DBFSU1-([0-9a-f]{64})-([0-9a-f]{" + 2 * JoinToken.SECRET_BYTES + "})");

    /**
     * Reads a token.
     *
     * @throws IllegalArgumentException if it is invalid; the message does not repeat it
     */
    public static BearerToken parse(String text) {
        Matcher parts = TEXT.matcher(text.replaceAll("[\\s'\"]", ""));
        if (!parts.matches()) {
            throw new IllegalArgumentException(
                    "not a user token (expected: DBFSU1-HASH-SECRET, as printed by dbfs user token)");
        }
        return new BearerToken(parts.group(1), parts.group(2));
    }

    /** The text that {@link #parse} reads. It is secret, because it authenticates its holder as the user. */
    public String text() {
        return "DBFSU1-" + authority + "-" + secret;
    }

    /** Returns the hash that the system stores in place of a token's text. */
    public static byte[] hash(String text) {
        return Sha256.of(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Omits the secret, because the result is logged. */
    @Override
    public String toString() {
        return "token of a user";
    }
}
