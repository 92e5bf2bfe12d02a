package io.dbfs.s3.protocol;

import io.dbfs.common.FsException;

/** An expected failure of a request, which becomes an error document. */
public final class S3Exception extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final S3Error error;

    public S3Exception(S3Error error, String message) {
        super(message, null, false, false);
        this.error = error;
    }

    /** Refuses a feature, such as "the header x-amz-website-redirect-location". */
    public static S3Exception notImplemented(String feature) {
        return new S3Exception(S3Error.NOT_IMPLEMENTED, "DBFS does not support " + feature);
    }

    /** Refuses a version ID other than "null", which is the only one in a bucket without versioning. */
    public static S3Exception unknownVersion(String id) {
        return new S3Exception(
                S3Error.NOT_IMPLEMENTED,
                "version ID: " + id + " (expected: null); DBFS has no versioning, but snapshots are under .snapshots/");
    }

    /** Refuses the value of a header, parameter or element. */
    public static S3Exception invalid(String name, String value, String expected) {
        return new S3Exception(S3Error.INVALID_ARGUMENT, name + ": " + value + " (expected: " + expected + ")");
    }

    /** Translates a failure of the filesystem. Transient failures become errors that clients retry. */
    public static S3Exception of(FsException failure) {
        S3Error error = switch (failure.errno()) {
            case EACCES, EPERM, EROFS -> S3Error.ACCESS_DENIED;
            case EDQUOT -> S3Error.QUOTA_EXCEEDED;
            case ENOSPC -> S3Error.INSUFFICIENT_STORAGE;
            case EFBIG -> S3Error.ENTITY_TOO_LARGE;
            case EISDIR, ENOTDIR -> S3Error.KEY_CONFLICT;
            case ENAMETOOLONG -> S3Error.KEY_TOO_LONG_ERROR;
            case EINVAL, ERANGE, E2BIG -> S3Error.INVALID_ARGUMENT;
            case EAGAIN, ENFILE, ENOMEM -> S3Error.SLOW_DOWN;
            default -> S3Error.SERVICE_UNAVAILABLE;
        };
        return new S3Exception(error, failure.explanation());
    }

    public S3Error error() {
        return error;
    }

    public String explanation() {
        return String.valueOf(getMessage());
    }
}
