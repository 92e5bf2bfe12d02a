package io.dbfs.s3;

import com.google.common.base.Ascii;
import com.google.common.base.Splitter;
import io.dbfs.proto.S3CorsRecord;
import io.dbfs.s3.protocol.S3Error;
import io.dbfs.s3.protocol.S3Exception;
import io.dbfs.s3.protocol.S3Reply;
import io.dbfs.s3.protocol.S3Request;
import io.dbfs.s3.store.BucketCors;
import io.dbfs.s3.store.Buckets;
import java.util.List;
import java.util.Optional;

/**
 * Applies the CORS rules of a bucket to a request from a browser, before it is authenticated. The rules grant no access to objects.
 *
 * @param buckets as root sees them
 */
record CorsHeaders(S3Request request, S3Reply reply, Buckets buckets) {
    /** Answers OPTIONS. The refusal does not reveal whether the bucket exists. */
    void answerPreflight() {
        Optional<String> method = request.header("access-control-request-method");
        if (method.isEmpty() || request.header("origin").isEmpty()) {
            throw new S3Exception(
                    S3Error.INVALID_REQUEST, "OPTIONS requires the headers Origin and Access-Control-Request-Method");
        }
        List<String> headers = Splitter.on(',')
                .trimResults()
                .omitEmptyStrings()
                .splitToList(request.header("access-control-request-headers").orElse(""));
        S3CorsRecord.Rule rule = find(method.get(), headers)
                .orElseThrow(() -> new S3Exception(
                        S3Error.ACCESS_FORBIDDEN,
                        "no CORS rule allows this origin, method and headers; add one with PutBucketCors"));
        send(rule);
        sendList("Access-Control-Allow-Headers", headers);
        if (rule.hasMaxAgeSeconds()) {
            reply.header("Access-Control-Max-Age", rule.getMaxAgeSeconds());
        }
    }

    /** Lets the page read the reply to any other request, if a rule allows it. */
    void addToReply() {
        find(request.method(), List.of()).ifPresent(this::send);
    }

    private String origin() {
        return request.header("origin").orElseThrow();
    }

    private Optional<S3CorsRecord.Rule> find(String method, List<String> headers) {
        return buckets.find(request.bucket()).stream()
                .flatMap(bucket -> new BucketCors(bucket).get().getRulesList().stream())
                .filter(rule -> rule.getMethodsList().contains(method)
                        && matches(rule.getOriginsList(), origin())
                        && headers.stream().allMatch(header -> matches(rule.getHeadersList(), header)))
                .findFirst();
    }

    private static boolean matches(List<String> patterns, String value) {
        String text = Ascii.toLowerCase(value);
        return patterns.stream().map(Ascii::toLowerCase).anyMatch(pattern -> {
            int star = pattern.indexOf('*');
            return star < 0
                    ? text.equals(pattern)
                    : text.startsWith(pattern.substring(0, star))
                            && text.substring(star).endsWith(pattern.substring(star + 1));
        });
    }

    private void send(S3CorsRecord.Rule rule) {
        boolean allowsAll = rule.getOriginsList().contains("*");
        reply.lastingHeader("Access-Control-Allow-Origin", allowsAll ? "*" : origin());
        if (!allowsAll) {
            reply.lastingHeader("Access-Control-Allow-Credentials", "true");
        }
        sendList("Access-Control-Allow-Methods", rule.getMethodsList());
        sendList("Access-Control-Expose-Headers", rule.getExposedHeadersList());
    }

    private void sendList(String header, List<String> values) {
        if (!values.isEmpty()) {
            reply.lastingHeader(header, String.join(", ", values));
        }
    }
}
