package io.dbfs.test.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HexFormat;
import java.util.Objects;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** Sends requests with signature version 4 to the bucket of a fixture, with the key that the release has issued. */
final class StoredBucket {
    private static final String ENDPOINT = "127.0.0.1:19850";
    private static final String PAYLOAD = "UNSIGNED-PAYLOAD";
    private static final String SIGNED_HEADERS = "host;x-amz-content-sha256;x-amz-date";
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);

    private final HttpClient client = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .proxy(HttpClient.Builder.NO_PROXY)
            .build();
    private final JsonObject key;

    StoredBucket(ReleaseFixture fixture) throws IOException {
        key = JsonParser.parseString(fixture.expected("s3-key.json")).getAsJsonObject();
    }

    HttpResponse<String> get(String target) throws Exception {
        return send("GET", target, "");
    }

    /**
     * Sends a request that must succeed.
     *
     * @param target follows the name of the bucket; a query must be in its canonical form
     */
    HttpResponse<String> send(String method, String target, String body) throws Exception {
        URI url = URI.create("http://" + ENDPOINT + "/bucket" + target);
        String time = TIME.format(Instant.now());
        HttpRequest request = HttpRequest.newBuilder(url)
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .header("x-amz-content-sha256", PAYLOAD)
                .header("x-amz-date", time)
                .header("Authorization", authorization(method, url, time))
                .build();
        HttpResponse<String> response = client.send(request, HttpResponse.BodyHandlers.ofString());
        assertEquals(200, response.statusCode(), () -> method + " " + url + ": " + response.body());
        return response;
    }

    private String authorization(String method, URI url, String time) throws GeneralSecurityException {
        String scope = time.substring(0, time.indexOf('T')) + "/any/s3/aws4_request";
        String canonical = String.join(
                "\n",
                method,
                url.getRawPath(),
                Objects.requireNonNullElse(url.getRawQuery(), ""),
                "host:" + ENDPOINT,
                "x-amz-content-sha256:" + PAYLOAD,
                "x-amz-date:" + time,
                "",
                SIGNED_HEADERS,
                PAYLOAD);
        byte[] digest = MessageDigest.getInstance("SHA-256").digest(canonical.getBytes(UTF_8));
        byte[] secret = ("AWS4" + key.get("secret").getAsString()).getBytes(UTF_8);
        for (String part : scope.split("/", -1)) {
            secret = hmac(secret, part);
        }
        String signed = String.join(
                "\n", "AWS4-HMAC-SHA256", time, scope, HexFormat.of().formatHex(digest));
        return "AWS4-HMAC-SHA256 Credential=%s/%s, SignedHeaders=%s, Signature=%s"
                .formatted(
                        key.get("id").getAsString(),
                        scope,
                        SIGNED_HEADERS,
                        HexFormat.of().formatHex(hmac(secret, signed)));
    }

    private static byte[] hmac(byte[] secret, String text) throws GeneralSecurityException {
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(secret, "HmacSHA256"));
        return mac.doFinal(text.getBytes(UTF_8));
    }
}
