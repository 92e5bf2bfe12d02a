package io.dbfs.admin.security;

import io.dbfs.proto.CertificateInfo;
import io.dbfs.proto.TokenInfo;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Tokens and certificates as JSON. The component names of these records are the format: they may be added, but not changed or removed.
 * Unknown values are null.
 */
public final class HostViews {
    private HostViews() {}

    /**
     * A token.
     *
     * @param token the text to join with; null if it is not known any more
     * @param supernodeUsesLeft how many more hosts may take the role supernode in addition to the roles
     */
    public record Token(
            @Nullable String token,
            String id,
            List<String> roles,
            @Nullable String name,
            long uses,
            long used,
            String created,
            String expires,
            @Nullable String creator,
            @Nullable String export,
            int supernodeUsesLeft) {
        /** Describes a token, including its text if that is known. */
        public static Token of(@Nullable String text, TokenInfo info) {
            return new Token(
                    text,
                    info.getId(),
                    List.copyOf(info.getRolesList()),
                    known(info.getName()),
                    Integer.toUnsignedLong(info.getUses()),
                    Integer.toUnsignedLong(info.getUsed()),
                    time(info.getCreated()),
                    time(info.getExpires()),
                    known(info.getCreator()),
                    known(info.getExport()),
                    info.getSupernodeUsesLeft());
        }
    }

    /**
     * A certificate.
     *
     * @param token id of the token that the first certificate was given for; null if {@code dbfs init} made it
     */
    public record Certificate(
            String serial,
            String role,
            String name,
            String issued,
            String expires,
            boolean revoked,
            @Nullable String token,
            @Nullable String export) {

        static Certificate of(CertificateInfo info) {
            return new Certificate(
                    Long.toUnsignedString(info.getSerial()),
                    info.getRole(),
                    info.getName(),
                    time(info.getIssued()),
                    time(info.getExpires()),
                    info.getRevoked(),
                    known(info.getToken()),
                    known(info.getExport()));
        }
    }

    /** A time of the protocol, in UTC. */
    public static String time(long epochSeconds) {
        return Instant.ofEpochSecond(epochSeconds).toString();
    }

    private static @Nullable String known(String text) {
        return text.isEmpty() ? null : text;
    }
}
