package io.dbfs.admin.security;

import io.dbfs.common.CommandFailure;
import io.dbfs.common.config.Ports;
import io.dbfs.common.security.PeerIdentity;
import io.dbfs.proto.UserInfo;
import io.dbfs.proto.UserTokenInfo;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Users as JSON. The component names of these records are the format: they may be added, but not changed or removed. */
public final class UserViews {
    private static final int ID_BYTES = 8;

    private UserViews() {}

    public record Account(
            String name,
            long uid,
            long gid,
            List<Long> groups,
            String created,
            List<Token> tokens,
            List<S3Key> s3Keys) {
        static Account of(UserInfo user) {
            return new Account(
                    user.getName(),
                    Integer.toUnsignedLong(user.getUid()),
                    Integer.toUnsignedLong(user.getGid()),
                    user.getGroupsList().stream().map(Integer::toUnsignedLong).toList(),
                    HostViews.time(user.getCreated()),
                    user.getTokensList().stream()
                            .map(token -> Token.of(null, token))
                            .toList(),
                    user.getS3KeysList().stream()
                            .map(key -> new S3Key(key.getId(), HostViews.time(key.getCreated())))
                            .toList());
        }
    }

    /**
     * A token.
     *
     * @param token its text; null if it is not known any more
     */
    public record Token(@Nullable String token, String id, String created, String expires) {
        /** Describes a token, including its text if that is known. */
        public static Token of(@Nullable String text, UserTokenInfo info) {
            return new Token(
                    text, UserViews.id(info), HostViews.time(info.getCreated()), HostViews.time(info.getExpires()));
        }
    }

    /** An S3 key, by its access key ID. */
    public record S3Key(String id, String created) {}

    /**
     * A new S3 key, with all that a client needs.
     *
     * @param endpoints the URLs of the endpoints that are running
     * @param authorities the certificates of the system's CA in PEM
     */
    public record NewS3Key(String user, String id, String secret, List<String> endpoints, String authorities) {
        /** Returns a profile for {@code ~/.aws/config}, which the AWS CLI and all SDKs read. */
        public String profile(String name, Optional<Path> caFile) {
            List<String> lines = new ArrayList<>(List.of(
                    "[profile " + name + "]",
                    "aws_access_key_id = " + id,
                    "aws_secret_access_key = " + secret,
                    "region = us-east-1",
                    "endpoint_url = " + (endpoints.isEmpty() ? "https://HOST:" + Ports.S3 : endpoints.get(0))));
            caFile.ifPresent(file -> lines.add("ca_bundle = " + file));
            lines.addAll(List.of("s3 =", "  addressing_style = path"));
            return String.join("\n", lines);
        }
    }

    /** Returns the ID under which a token is listed. */
    static String id(UserTokenInfo token) {
        return id(token.getHash().toByteArray());
    }

    /** Returns the ID of the token with this hash. */
    public static String id(byte[] hash) {
        return HexFormat.of().formatHex(hash, 0, ID_BYTES);
    }

    /** Rejects an invalid user name. */
    public static String requireName(String name) {
        if (!PeerIdentity.isName(name)) {
            throw CommandFailure.usage(name + ": invalid name (expected: 1 to 63 letters, digits, '.', '_' and '-')");
        }
        return name;
    }
}
