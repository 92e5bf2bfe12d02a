package io.dbfs.common;

import java.util.Optional;

/** What a gateway's session shows in place of a mount point. It tells administrators where S3 is served. */
public final class GatewayName {
    public static final String PLAIN = "gateway";
    private static final String WITH_S3 = PLAIN + " with S3 at ";

    private GatewayName() {}

    public static String withS3(String url) {
        return WITH_S3 + url;
    }

    /** Returns the URL of the S3 endpoint that a session's mount point names, if it does. */
    public static Optional<String> s3Url(String mountPoint) {
        return mountPoint.startsWith(WITH_S3) ? Optional.of(mountPoint.substring(WITH_S3.length())) : Optional.empty();
    }
}
