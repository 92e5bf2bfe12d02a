package io.dbfs.s3;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.services.s3.model.CORSRule;

final class CorsTest extends BucketFixture {
    private static final String ORIGIN = "https://app.example.test";
    private static final String PREFIX = "Access-Control-";
    private static final CORSRule RULE = CORSRule.builder()
            .id("app")
            .allowedOrigins("https://*.example.test")
            .allowedMethods("GET", "PUT")
            .allowedHeaders("Content-Type", "x-amz-*")
            .exposeHeaders("ETag")
            .maxAgeSeconds(0)
            .build();

    private void putRule(CORSRule rule) {
        s3.putBucketCors(request -> request.bucket(bucket).corsConfiguration(rules -> rules.corsRules(rule)));
    }

    private RawRequest preflight(String origin, String method, String headers) {
        return RawRequest.to("OPTIONS", URI.create(system.http + "/" + bucket + "/k?uploads"), "")
                .withHeader("Origin", origin)
                .withHeader(PREFIX + "Request-Method", method)
                .withHeader(PREFIX + "Request-Headers", headers);
    }

    @Test
    void onlyTheOwnerManagesTheRules() {
        chmod("", 0777);
        putRule(RULE);
        assertError(
                "InvalidRequest",
                () -> putRule(RULE.toBuilder().allowedMethods("PATCH").build()));
        assertError(
                "InvalidRequest",
                () -> putRule(RULE.toBuilder().allowedOrigins("*.*").build()));
        assertError(
                "InvalidRequest",
                () -> putRule(RULE.toBuilder().exposeHeaders("a\nb").build()));
        assertError("AccessDenied", () -> system.bob.deleteBucketCors(request -> request.bucket(bucket)));
        assertEquals(
                List.of(RULE),
                s3.getBucketCors(request -> request.bucket(bucket)).corsRules());
        s3.deleteBucketCors(request -> request.bucket(bucket));
        assertError("NoSuchCORSConfiguration", () -> s3.getBucketCors(request -> request.bucket(bucket)));
    }

    @Test
    void aPreflightRequestNeedsAMatchingRuleButNoSignature() throws IOException {
        RawRequest allowed = preflight(ORIGIN, "PUT", "content-type, X-Amz-Date");
        assertEquals("AccessForbidden", allowed.send());
        putRule(RULE);
        assertEquals("", allowed.send());
        assertEquals(
                Map.of(
                        "Allow-Origin",
                        ORIGIN,
                        "Allow-Methods",
                        "GET, PUT",
                        "Allow-Headers",
                        "content-type, X-Amz-Date",
                        "Allow-Credentials",
                        "true",
                        "Expose-Headers",
                        "ETag",
                        "Max-Age",
                        "0"),
                allowed.replyHeaders(PREFIX));
        assertEquals(
                "AccessForbidden", preflight(ORIGIN + ".other.test", "PUT", "").send());
        assertEquals("AccessForbidden", preflight(ORIGIN, "DELETE", "").send());
        assertEquals("AccessForbidden", preflight(ORIGIN, "PUT", "range").send());
        s3.deleteBucket(request -> request.bucket(bucket));
        assertEquals("AccessForbidden", allowed.send());
    }

    @Test
    void repliesAndErrorsNameAnAllowedOrigin() throws IOException {
        putRule(RULE);
        RawRequest unsigned = RawRequest.to("GET", URI.create(system.http + "/" + bucket + "/k"), "");
        for (RawRequest request :
                List.of(raw(SdkHttpMethod.PUT, "k", "text"), raw(SdkHttpMethod.GET, "missing", ""), unsigned)) {
            assertEquals(
                    ORIGIN,
                    request.withHeader("Origin", ORIGIN).replyHeaders(PREFIX).get("Allow-Origin"));
            assertEquals(
                    Map.of(), request.withHeader("Origin", "https://other.test").replyHeaders(PREFIX));
        }
        assertEquals("AccessDenied", unsigned.withHeader("Origin", ORIGIN).send());
    }
}
