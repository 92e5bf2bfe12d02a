package io.dbfs.s3.protocol;

import com.google.common.primitives.Booleans;
import io.dbfs.services.path.S3User;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Function;

/**
 * A request whose headers are proven to come from a user. Its body has yet to be verified.
 *
 * @param chain verifies the signatures in the body; empty for signature version 2
 */
public record SignedRequest(S3Request request, S3User user, Optional<SignatureChain> chain) {
    /**
     * Verifies a request. There is no anonymous access.
     *
     * @param users finds the user of an access key ID
     */
    public static SignedRequest verify(S3Request request, Function<String, Optional<S3User>> users, Instant now) {
        RequestSignature signature = signatureOf(request);
        S3User user = users.apply(signature.accessKeyId())
                .orElseThrow(() -> new S3Exception(
                        S3Error.INVALID_ACCESS_KEY_ID,
                        "the access key is unknown or was revoked (see: dbfs user s3-key)"));
        return new SignedRequest(request, user, signature.verify(user.secret(), now));
    }

    private static RequestSignature signatureOf(S3Request request) {
        Optional<String> authorization = request.header("authorization");
        boolean isVersion4 = request.query().containsKey("X-Amz-Algorithm");
        boolean isVersion2 = request.query().containsKey("AWSAccessKeyId");
        if (Booleans.countTrue(authorization.isPresent(), isVersion4, isVersion2) > 1) {
            throw new S3Exception(S3Error.INVALID_ARGUMENT, "the request has more than one signature");
        }
        if (isVersion4) {
            return SignatureV4.ofQuery(request);
        }
        if (isVersion2) {
            return new SignatureV2(request);
        }
        if (authorization.isEmpty()) {
            throw new S3Exception(S3Error.ACCESS_DENIED, "the request is not signed, and there is no anonymous access");
        }
        if (!authorization.get().startsWith(SignatureChain.ALGORITHM + " ")) {
            throw new S3Exception(
                    S3Error.INVALID_REQUEST,
                    "The authorization mechanism you have provided is not supported. Please use AWS4-HMAC-SHA256.");
        }
        return SignatureV4.ofHeader(request, authorization.get());
    }
}
