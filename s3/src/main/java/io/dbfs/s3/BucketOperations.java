package io.dbfs.s3;

import io.dbfs.s3.protocol.RequestBody;
import io.dbfs.s3.protocol.S3Request;
import io.dbfs.s3.protocol.XmlWriter;
import io.dbfs.s3.store.Bucket;
import java.util.List;

/** The operations on buckets themselves. */
record BucketOperations(S3Call call) {
    private static final int LISTED_MAX = 10_000;
    /** A system has no regions. Clients take this one for the default. */
    private static final String REGION = "us-east-1";

    void list() {
        S3Request request = call.request();
        int limit = Math.max(1, request.pageSize("max-buckets", LISTED_MAX));
        List<Bucket> found = call.buckets()
                .list(
                        request.parameter("prefix").orElse(""),
                        request.parameter("continuation-token").orElse(""),
                        limit + 1);
        XmlWriter result = new XmlWriter("ListAllMyBucketsResult")
                .addUser("Owner", call.signed().user().ids().uid())
                .open("Buckets");
        found.stream()
                .limit(limit)
                .forEach(bucket -> result.open("Bucket")
                        .add("Name", bucket.name())
                        .addTime("CreationDate", bucket.created())
                        .close());
        result.close();
        if (found.size() > limit) {
            result.add("ContinuationToken", found.get(limit - 1).name());
        }
        request.parameter("prefix").ifPresent(prefix -> result.add("Prefix", prefix));
        call.reply().send(result);
    }

    void create() {
        RequestBody body = RequestBody.of(call.signed());
        if (body.length() > 0) {
            call.withDocument(
                    body,
                    "CreateBucketConfiguration",
                    configuration -> createIn(configuration
                            .allowOnly("LocationConstraint")
                            .findText("LocationConstraint")
                            .orElse("")));
        } else {
            createIn("");
        }
    }

    /** As at Amazon, creating one's own bucket again succeeds in the default region. It never changes the permissions. */
    private void createIn(String region) {
        boolean isRepeated = (region.isEmpty() || region.equals(REGION))
                && call.buckets()
                        .find(call.request().bucket())
                        .filter(bucket -> bucket.directory().uid()
                                == call.signed().user().ids().uid())
                        .filter(bucket ->
                                !call.isPrivate() || bucket.permissions().isPrivate())
                        .isPresent();
        if (!isRepeated) {
            call.buckets().create(call.request().bucket());
        }
        call.reply().header("Location", "/" + call.request().bucket());
    }

    void head() {
        call.bucket().requireSearchable();
        call.reply().header("x-amz-bucket-region", REGION);
    }

    /** The empty constraint stands for {@link #REGION}. */
    void location() {
        call.bucket().requireSearchable();
        call.reply().send(new XmlWriter("LocationConstraint"));
    }

    /** The empty configuration says that versioning has never been enabled. */
    void versioning() {
        call.bucket().requireSearchable();
        call.reply().send(new XmlWriter("VersioningConfiguration"));
    }

    void delete() {
        call.buckets().delete(call.bucket());
        call.reply().status(S3Call.NO_CONTENT);
    }
}
