package io.dbfs.supernode.authority;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.security.PeerIdentity;
import io.dbfs.common.security.Role;
import java.util.HexFormat;

/** Rejects invalid requests with EINVAL. */
public final class RequestChecks {
    private static final int SHOWN_MAX = 100;
    private static final long LIFETIME_SECONDS_MAX = 366L * 24 * 3600;

    private RequestChecks() {}

    /** The role of this text. */
    public static Role role(String text) {
        return Role.of(text)
                .orElseThrow(() -> invalid("role: " + text, "supernode, node, mount, gateway, client or admin"));
    }

    /** Fails unless the name is valid for an identity. */
    public static void requireName(String name) {
        require(PeerIdentity.isName(name), "name: " + name, "1 to 63 letters, digits, '.', '_' and '-'");
    }

    /** The lifetime of a token in seconds, or the default for 0. */
    static long lifetime(long seconds, long defaultSeconds) {
        long lifetime = seconds == 0 ? defaultSeconds : seconds;
        require(
                lifetime >= 1 && lifetime <= LIFETIME_SECONDS_MAX,
                "lifetime: " + Long.toUnsignedString(lifetime) + " s",
                "at most a year");
        return lifetime;
    }

    /** The id that a token's text has in lists. */
    static long tokenId(String text) {
        require(text.matches("[0-9a-f]{16}"), "token: " + text, "16 hexadecimal digits, as listed");
        return HexFormat.fromHexDigitsToLong(text);
    }

    /** Fails if a request is not valid. */
    public static void require(boolean valid, String found, String expected) {
        if (!valid) {
            throw invalid(found, expected);
        }
    }

    private static FsException invalid(String found, String expected) {
        String shown = found.length() <= SHOWN_MAX ? found : found.substring(0, SHOWN_MAX) + "...";
        return new FsException(Errno.EINVAL, shown + " (expected: " + expected + ")");
    }
}
