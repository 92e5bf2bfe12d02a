package io.dbfs.s3.protocol;

import java.time.Instant;
import java.util.Base64;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;

/** Signature version 2 in a URL, which boto3 and s3cmd still use for presigned URLs. */
record SignatureV2(S3Request request) implements RequestSignature {
    /** The signed parameters, apart from those that start with "response-". They include all that select a change. */
    private static final Set<String> SUBRESOURCES = Set.of(
            "acl",
            "cors",
            "delete",
            "lifecycle",
            "location",
            "partNumber",
            "policy",
            "tagging",
            "uploadId",
            "uploads",
            "versionId",
            "versioning",
            "versions");

    @Override
    public String accessKeyId() {
        return request.query().getOrDefault("AWSAccessKeyId", "");
    }

    @Override
    public Optional<SignatureChain> verify(String secret, Instant now) {
        String expires = request.query().getOrDefault("Expires", "");
        RequestSignature.requireUnexpired(
                Instant.ofEpochSecond(Numbers.parse("Expires", expires, 0, Instant.MAX.getEpochSecond())), now);
        StringBuilder text = new StringBuilder(String.join(
                "\n",
                request.method(),
                request.header("content-md5").orElse(""),
                request.header("content-type").orElse(""),
                expires,
                ""));
        request.headers().forEach((name, value) -> {
            if (name.startsWith(S3Request.AMZ)) {
                text.append(name).append(':').append(value.strip()).append('\n');
            }
        });
        text.append(S3Request.asHeader(request.rawResource() + subresources()));
        Hmac.requireEqual(
                Base64.getEncoder().encodeToString(Hmac.sha1(Hmac.bytes(secret), text.toString())),
                request.query().getOrDefault("Signature", ""));
        return Optional.empty();
    }

    private String subresources() {
        StringJoiner joined = new StringJoiner("&", "?", "").setEmptyValue("");
        new TreeMap<>(request.parameters()).forEach((name, value) -> {
            if (SUBRESOURCES.contains(name) || name.startsWith("response-")) {
                joined.add(value.isEmpty() ? name : name + "=" + value);
            }
        });
        return joined.toString();
    }
}
