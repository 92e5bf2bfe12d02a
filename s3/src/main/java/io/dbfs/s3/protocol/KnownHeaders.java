package io.dbfs.s3.protocol;

import java.util.Map;
import java.util.Set;

/** The {@code x-amz-} headers that the endpoint honours, or that ask for nothing. */
final class KnownHeaders {
    private static final Set<String> WITH_ANY_VALUE = Set.of(
            "x-amz-api-version",
            "x-amz-checksum-algorithm",
            "x-amz-checksum-crc32",
            "x-amz-checksum-crc32c",
            "x-amz-checksum-crc64nvme",
            "x-amz-checksum-mode",
            "x-amz-checksum-sha1",
            "x-amz-checksum-sha256",
            "x-amz-checksum-type",
            "x-amz-content-sha256",
            "x-amz-copy-source",
            "x-amz-copy-source-if-match",
            "x-amz-copy-source-if-modified-since",
            "x-amz-copy-source-if-none-match",
            "x-amz-copy-source-if-unmodified-since",
            "x-amz-copy-source-range",
            "x-amz-date",
            "x-amz-decoded-content-length",
            "x-amz-expected-bucket-owner",
            "x-amz-max-parts",
            "x-amz-metadata-directive",
            "x-amz-mp-object-size",
            "x-amz-object-attributes",
            "x-amz-optional-object-attributes",
            "x-amz-part-number-marker",
            "x-amz-request-payer",
            "x-amz-sdk-checksum-algorithm",
            "x-amz-server-side-encryption",
            "x-amz-source-expected-bucket-owner",
            "x-amz-tagging",
            "x-amz-tagging-directive",
            "x-amz-te",
            "x-amz-trailer",
            "x-amz-user-agent");

    private static final String ACL = "x-amz-acl";
    private static final String ACL_REMEDY = "; use private, or chmod or setfacl on a mount";

    private static final Map<String, Set<String>> WITH_SOME_VALUES = Map.of(
            ACL,
            Set.of("private", "bucket-owner-full-control"),
            "x-amz-bucket-object-lock-enabled",
            Set.of("false", "False"),
            // No object has annotations. The AWS CLI sends this with every small copy.
            "x-amz-object-annotation-directive",
            Set.of("COPY", "EXCLUDE"),
            "x-amz-storage-class",
            Set.of("STANDARD"));

    private KnownHeaders() {}

    /** Fails with NotImplemented if a request has any other. */
    static void require(S3Request request) {
        request.headers().forEach((name, value) -> {
            Set<String> values = WITH_SOME_VALUES.get(name);
            if (values != null) {
                if (!values.contains(value)) {
                    throw S3Exception.notImplemented(name + ": " + value + (name.equals(ACL) ? ACL_REMEDY : ""));
                }
            } else if (name.startsWith(S3Request.AMZ)
                    && !name.startsWith("x-amz-meta-")
                    && !WITH_ANY_VALUE.contains(name)) {
                throw S3Exception.notImplemented("the header " + name);
            }
        });
    }
}
