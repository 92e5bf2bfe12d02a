package io.dbfs.s3.protocol;

import java.time.Instant;
import java.util.Optional;

/** The signature of a request, parsed but not verified. */
sealed interface RequestSignature permits SignatureV4, SignatureV2 {
    String accessKeyId();

    /** Verifies the time and the signature itself, and returns the chain that continues in a signed body, if there can be one. */
    Optional<SignatureChain> verify(String secret, Instant now);

    /** Fails with AccessDenied if a presigned URL has expired. */
    static void requireUnexpired(Instant expires, Instant now) {
        if (now.isAfter(expires)) {
            throw new S3Exception(S3Error.ACCESS_DENIED, "Request has expired");
        }
    }
}
