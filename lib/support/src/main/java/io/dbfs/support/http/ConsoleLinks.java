package io.dbfs.support.http;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.security.PeerIdentity;
import io.dbfs.common.security.Sha256;
import io.dbfs.proto.CreateConsoleLinkReply;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Keeps the unused login links of one process's web console. The supernode creates them, and the console redeems them. They exist
 * only in memory, so a link is worthless anywhere else. Thread-safe.
 */
public final class ConsoleLinks {
    static final Duration LIFETIME = Duration.ofHours(1);

    /** A further link replaces the oldest one. */
    static final int LINKS_MAX = 100;

    private static final String PREFIX = "DBFSC";
    private static final int SECRET_BYTES = 16;
    private static final Pattern SECRET = Pattern.compile(PREFIX + "[0-9a-f]*");

    private final InstantSource clock;

    /** Keyed by the hash of their secret, the oldest first. */
    private final Map<String, Grant> grants = new LinkedHashMap<>();

    private volatile String url = "";

    /**
     * The rights that a link gives.
     *
     * @param certificate the creator's; empty for the owner of {@code dbfs up}, who needs none
     */
    public record Grant(
            PeerIdentity creator, Optional<X509Certificate> certificate, boolean readOnly, Instant expires) {}

    public ConsoleLinks(InstantSource clock) {
        this.clock = clock;
    }

    /** Announces the console's address, such as {@code https://host1:7443}. */
    public void serveAt(String consoleUrl) {
        url = consoleUrl;
    }

    /** Returns the console's address, which is empty if this process serves no console. */
    public String url() {
        return url;
    }

    /**
     * Creates a link. Browsers do not send its fragment, so the secret appears in no request line or proxy log.
     *
     * @throws FsException EOPNOTSUPP if this process serves no console
     */
    public synchronized CreateConsoleLinkReply create(
            PeerIdentity creator, Optional<X509Certificate> certificate, boolean readOnly) {
        if (url.isEmpty()) {
            throw new FsException(Errno.EOPNOTSUPP, "this supernode process serves no console");
        }
        byte[] random = new byte[SECRET_BYTES];
        new SecureRandom().nextBytes(random);
        String secret = PREFIX + HexFormat.of().formatHex(random);
        Instant expires = clock.instant().plus(LIFETIME);
        grants.put(hash(secret), new Grant(creator, certificate, readOnly, expires));
        if (grants.size() > LINKS_MAX) {
            grants.remove(grants.keySet().iterator().next());
        }
        return CreateConsoleLinkReply.newBuilder()
                .setLink(url + "/#login=" + secret)
                .setExpires(expires.getEpochSecond())
                .build();
    }

    /** Returns the secret in a text, which may be the whole link. */
    public static Optional<String> secretIn(String text) {
        return SECRET.matcher(text).results().map(MatchResult::group).findFirst();
    }

    /**
     * Logs in with a link. The link is used up only if {@code login} returns.
     *
     * @param login must not block
     * @return nothing if the link is unknown, used or expired
     */
    public synchronized <T> Optional<T> redeem(String secret, Function<Grant, T> login) {
        String hash = hash(secret);
        Optional<T> result = Optional.ofNullable(grants.get(hash))
                .filter(grant -> grant.expires().isAfter(clock.instant()))
                .map(login);
        grants.remove(hash);
        return result;
    }

    private static String hash(String secret) {
        return HexFormat.of().formatHex(Sha256.of(secret.getBytes(StandardCharsets.UTF_8)));
    }
}
