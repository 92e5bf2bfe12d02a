package io.dbfs.console;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import org.jspecify.annotations.Nullable;

/**
 * The session of a logged-in user.
 *
 * @param id the secret in the browser's cookie
 * @param csrfToken the secret that the console's own pages send along: other sites cannot read it
 * @param begunNanos the login time on the monotonic clock
 */
record ConsoleSession(String id, String csrfToken, ConsoleAccount account, long begunNanos) {
    /** Whether a request that changes something comes from the console's pages. */
    boolean isOwnPage(@Nullable String token) {
        return token != null
                && MessageDigest.isEqual(
                        csrfToken.getBytes(StandardCharsets.UTF_8), token.getBytes(StandardCharsets.UTF_8));
    }

    /** Omits the secrets. */
    @Override
    public String toString() {
        return "session of " + account.name();
    }
}
