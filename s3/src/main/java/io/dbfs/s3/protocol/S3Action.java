package io.dbfs.s3.protocol;

import com.google.common.base.CaseFormat;
import com.google.common.collect.ImmutableSet;

/**
 * The supported operations, and how requests select them. A request with any other parameter or {@code x-amz-} header is refused,
 * because ignoring one, such as that for encryption or for appending, would report a success that the client did not ask for.
 */
public enum S3Action {
    // Within a method and target, those with a selector come first.
    LIST_BUCKETS("GET", Target.SERVICE, "", "prefix", "max-buckets", "continuation-token"),
    GET_BUCKET_LOCATION("GET", Target.BUCKET, "location"),
    GET_BUCKET_VERSIONING("GET", Target.BUCKET, "versioning"),
    GET_BUCKET_LIFECYCLE("GET", Target.BUCKET, "lifecycle"),
    GET_BUCKET_ACL("GET", Target.BUCKET, "acl"),
    GET_BUCKET_CORS("GET", Target.BUCKET, "cors"),
    LIST_OBJECT_VERSIONS(
            "GET",
            Target.BUCKET,
            "versions",
            "prefix",
            "delimiter",
            "key-marker",
            "version-id-marker",
            "max-keys",
            "encoding-type"),
    LIST_MULTIPART_UPLOADS(
            "GET",
            Target.BUCKET,
            "uploads",
            "prefix",
            "delimiter",
            "key-marker",
            "upload-id-marker",
            "max-uploads",
            "encoding-type"),
    LIST_OBJECTS_V2(
            "GET",
            Target.BUCKET,
            "list-type",
            "prefix",
            "delimiter",
            "continuation-token",
            "start-after",
            "max-keys",
            "encoding-type",
            "fetch-owner"),
    LIST_OBJECTS("GET", Target.BUCKET, "", "prefix", "delimiter", "marker", "max-keys", "encoding-type"),
    HEAD_BUCKET("HEAD", Target.BUCKET, ""),
    PUT_BUCKET_LIFECYCLE("PUT", Target.BUCKET, "lifecycle"),
    PUT_BUCKET_ACL("PUT", Target.BUCKET, "acl"),
    PUT_BUCKET_CORS("PUT", Target.BUCKET, "cors"),
    CREATE_BUCKET("PUT", Target.BUCKET, ""),
    DELETE_BUCKET_LIFECYCLE("DELETE", Target.BUCKET, "lifecycle"),
    DELETE_BUCKET_CORS("DELETE", Target.BUCKET, "cors"),
    DELETE_BUCKET("DELETE", Target.BUCKET, ""),
    DELETE_OBJECTS("POST", Target.BUCKET, "delete"),
    GET_OBJECT_TAGGING("GET", Target.OBJECT, "tagging"),
    GET_OBJECT_ACL("GET", Target.OBJECT, "acl"),
    GET_OBJECT_ATTRIBUTES("GET", Target.OBJECT, "attributes"),
    LIST_PARTS("GET", Target.OBJECT, "uploadId", "max-parts", "part-number-marker"),
    GET_OBJECT("GET", Target.OBJECT, "", "partNumber"),
    HEAD_OBJECT("HEAD", Target.OBJECT, "", "partNumber"),
    PUT_OBJECT_TAGGING("PUT", Target.OBJECT, "tagging"),
    PUT_OBJECT_ACL("PUT", Target.OBJECT, "acl"),
    UPLOAD_PART("PUT", Target.OBJECT, "uploadId", "partNumber"),
    PUT_OBJECT("PUT", Target.OBJECT, ""),
    UPLOAD_PART_COPY("PUT", Target.COPY, "uploadId", "partNumber"),
    COPY_OBJECT("PUT", Target.COPY, ""),
    CREATE_MULTIPART_UPLOAD("POST", Target.OBJECT, "uploads"),
    COMPLETE_MULTIPART_UPLOAD("POST", Target.OBJECT, "uploadId"),
    DELETE_OBJECT_TAGGING("DELETE", Target.OBJECT, "tagging"),
    ABORT_MULTIPART_UPLOAD("DELETE", Target.OBJECT, "uploadId"),
    DELETE_OBJECT("DELETE", Target.OBJECT, "");

    private enum Target {
        SERVICE,
        BUCKET,
        OBJECT,
        /** An object, with the header {@code x-amz-copy-source}. */
        COPY
    }

    private final String method;
    private final Target target;
    private final String selector;
    private final ImmutableSet<String> parameters;
    private final String label = CaseFormat.UPPER_UNDERSCORE.to(CaseFormat.UPPER_CAMEL, name());

    /** @param selector the parameter that selects the operation; empty if it is the default for its method and target */
    S3Action(String method, Target target, String selector, String... parameters) {
        this.method = method;
        this.target = target;
        this.selector = selector;
        // The SDKs repeat the name of the operation in x-id.
        this.parameters = ImmutableSet.<String>builder()
                .add(selector, "x-id")
                .add(parameters)
                .build();
    }

    /** Returns the operation of a request; fails with NotImplemented. */
    public static S3Action of(S3Request request) {
        Target target = targetOf(request);
        for (S3Action action : values()) {
            if (action.method.equals(request.method())
                    && action.target == target
                    && (action.selector.isEmpty() || request.parameters().containsKey(action.selector))) {
                request.parameters().forEach(action::requireParameter);
                KnownHeaders.require(request);
                return action;
            }
        }
        throw S3Exception.notImplemented("this " + request.method() + " request");
    }

    private static Target targetOf(S3Request request) {
        if (request.key().isEmpty()) {
            return request.bucket().isEmpty() ? Target.SERVICE : Target.BUCKET;
        }
        return request.header("x-amz-copy-source").isPresent() ? Target.COPY : Target.OBJECT;
    }

    private void requireParameter(String name, String value) {
        boolean overridesHeader = (this == GET_OBJECT || this == HEAD_OBJECT) && name.startsWith("response-");
        if (name.equals("versionId")) {
            if (!value.equals("null")) {
                throw S3Exception.unknownVersion(value);
            }
        } else if (!parameters.contains(name) && !overridesHeader) {
            throw S3Exception.notImplemented(
                    name.equals("versioning")
                            ? "bucket versioning; keep earlier versions with `dbfs snapshot schedule`"
                            : "the parameter ?" + name + " in this " + method + " request");
        }
    }

    /** Its name in Amazon's API reference, such as "PutObject". */
    public String label() {
        return label;
    }
}
