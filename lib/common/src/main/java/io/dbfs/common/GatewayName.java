package io.dbfs.common;

import java.util.Optional;

/**
 * Describes a gateway in its session. Sessions of all releases carry this value as text in place of a mount point, and only this
 * class knows that format.
 *
 * @param s3Url the URL of the gateway's S3 endpoint, if it has one
 */
public record GatewayName(Optional<String> s3Url) {
    public static final GatewayName WITHOUT_S3 = new GatewayName(Optional.empty());

    private static final String PLAIN = "gateway";
    private static final String S3_PREFIX = PLAIN + " with S3 at ";

    public static GatewayName withS3(String url) {
        return new GatewayName(Optional.of(url));
    }

    /** Decodes the mount point of a session. The result is empty if the session does not belong to a gateway. */
    public static Optional<GatewayName> fromMountPoint(String mountPoint) {
        if (mountPoint.startsWith(S3_PREFIX)) {
            return Optional.of(withS3(mountPoint.substring(S3_PREFIX.length())));
        }
        return mountPoint.equals(PLAIN) ? Optional.of(WITHOUT_S3) : Optional.empty();
    }

    /** Encodes this value as the mount point of a session. */
    public String toMountPoint() {
        return s3Url.map(url -> S3_PREFIX + url).orElse(PLAIN);
    }
}
