package io.dbfs.s3;

import io.dbfs.proto.S3CorsRecord;
import io.dbfs.s3.protocol.Numbers;
import io.dbfs.s3.protocol.S3Error;
import io.dbfs.s3.protocol.S3Exception;
import io.dbfs.s3.protocol.XmlElement;
import io.dbfs.s3.protocol.XmlWriter;
import io.dbfs.s3.store.BucketCors;
import java.util.List;
import java.util.regex.Pattern;

/** Reads and changes the CORS rules of a bucket. */
record CorsOperations(S3Call call) {
    private static final int RULES_MAX = 100;
    /** The rules must fit into one extended attribute. */
    private static final int RULES_BYTES_MAX = 32 << 10;

    private static final Pattern METHOD = Pattern.compile("GET|PUT|HEAD|POST|DELETE");
    private static final Pattern WILDCARD = Pattern.compile("(?=.)[!-~&&[^*]]*+\\*?[!-~&&[^*]]*+");
    private static final Pattern HEADER = Pattern.compile("[\\w.-]+|\\*");

    void get() {
        S3CorsRecord rules = new BucketCors(call.bucket()).get();
        if (rules.getRulesCount() == 0) {
            throw new S3Exception(S3Error.NO_SUCH_CORS_CONFIGURATION, "the bucket has no CORS rules");
        }
        XmlWriter result = new XmlWriter("CORSConfiguration");
        for (S3CorsRecord.Rule rule : rules.getRulesList()) {
            result.open("CORSRule");
            if (!rule.getId().isEmpty()) {
                result.add("ID", rule.getId());
            }
            rule.getOriginsList().forEach(origin -> result.add("AllowedOrigin", origin));
            rule.getMethodsList().forEach(method -> result.add("AllowedMethod", method));
            rule.getHeadersList().forEach(header -> result.add("AllowedHeader", header));
            rule.getExposedHeadersList().forEach(header -> result.add("ExposeHeader", header));
            if (rule.hasMaxAgeSeconds()) {
                result.add("MaxAgeSeconds", rule.getMaxAgeSeconds());
            }
            result.close();
        }
        call.reply().send(result);
    }

    void put() {
        BucketCors cors = new BucketCors(call.bucket());
        call.withDocument("CORSConfiguration", configuration -> {
            S3CorsRecord rules = S3CorsRecord.newBuilder()
                    .addAllRules(configuration.allowOnly("CORSRule").children().stream()
                            .map(CorsOperations::rule)
                            .toList())
                    .build();
            if (rules.getRulesCount() == 0
                    || rules.getRulesCount() > RULES_MAX
                    || rules.getSerializedSize() > RULES_BYTES_MAX) {
                throw XmlElement.malformed(
                        "expected: 1 to " + RULES_MAX + " rules with at most " + RULES_BYTES_MAX + " bytes of values");
            }
            cors.put(rules);
        });
    }

    private static S3CorsRecord.Rule rule(XmlElement element) {
        element.allowOnly("ID", "AllowedOrigin", "AllowedMethod", "AllowedHeader", "ExposeHeader", "MaxAgeSeconds");
        S3CorsRecord.Rule.Builder rule = S3CorsRecord.Rule.newBuilder()
                .setId(element.findText("ID").orElse(""))
                .addAllOrigins(values(element, "AllowedOrigin", WILDCARD, "an origin with at most one '*'"))
                .addAllMethods(values(element, "AllowedMethod", METHOD, "GET, PUT, HEAD, POST or DELETE"))
                .addAllHeaders(values(element, "AllowedHeader", WILDCARD, "a header name with at most one '*'"))
                .addAllExposedHeaders(values(element, "ExposeHeader", HEADER, "a header name"));
        element.findText("MaxAgeSeconds")
                .ifPresent(text ->
                        rule.setMaxAgeSeconds((int) Numbers.parse("MaxAgeSeconds", text, 0, Integer.MAX_VALUE)));
        if (rule.getOriginsCount() == 0 || rule.getMethodsCount() == 0) {
            throw XmlElement.malformed("a rule needs an AllowedOrigin and an AllowedMethod");
        }
        return rule.build();
    }

    private static List<String> values(XmlElement rule, String name, Pattern valid, String expected) {
        List<String> values =
                rule.all(name).stream().map(value -> value.text().strip()).toList();
        for (String value : values) {
            if (!valid.matcher(value).matches()) {
                throw new S3Exception(S3Error.INVALID_REQUEST, name + ": " + value + " (expected: " + expected + ")");
            }
        }
        return values;
    }

    void delete() {
        new BucketCors(call.bucket()).delete();
        call.reply().status(S3Call.NO_CONTENT);
    }
}
