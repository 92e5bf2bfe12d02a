package io.dbfs.s3.protocol;

import com.google.common.base.CharMatcher;
import com.google.common.base.Joiner;
import com.google.common.base.Splitter;
import com.google.common.primitives.Longs;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.eclipse.jetty.http.HttpDateTime;

/**
 * Signature version 4, in the header {@code Authorization} or in a URL. Any region is accepted, because a system has none.
 *
 * @param credential the access key ID, followed by the four parts of the scope
 * @param lifetime present for a presigned URL
 */
record SignatureV4(
        S3Request request,
        List<String> credential,
        String time,
        Optional<Duration> lifetime,
        List<String> signedHeaders,
        String signature)
        implements RequestSignature {
    private static final String PAYLOAD_HASH = "x-amz-content-sha256";
    private static final Duration SKEW_MAX = Duration.ofMinutes(15);
    private static final Duration LIFETIME_MAX = Duration.ofDays(7);
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);
    private static final Splitter.MapSplitter FIELDS = Splitter.on(',')
            .trimResults()
            .withKeyValueSeparator(Splitter.on('=').limit(2));

    static SignatureV4 ofHeader(S3Request request, String authorization) {
        Map<String, String> fields;
        try {
            fields = FIELDS.split(authorization.substring(SignatureChain.ALGORITHM.length()));
        } catch (IllegalArgumentException e) {
            throw new S3Exception(
                    S3Error.AUTHORIZATION_HEADER_MALFORMED,
                    "expected: Credential=..., SignedHeaders=..., Signature=...");
        }
        String time = request.header("x-amz-date")
                .or(() -> request.header("date")
                        .map(HttpDateTime::parseToEpoch)
                        .map(millis -> TIME.format(Instant.ofEpochMilli(millis))))
                .orElseThrow(
                        () -> new S3Exception(S3Error.ACCESS_DENIED, "the request has neither x-amz-date nor Date"));
        return of(request, fields, "", time, Optional.empty());
    }

    static SignatureV4 ofQuery(S3Request request) {
        Map<String, String> query = request.query();
        if (!SignatureChain.ALGORITHM.equals(query.get("X-Amz-Algorithm"))) {
            throw S3Exception.notImplemented("the signature algorithm " + query.get("X-Amz-Algorithm"));
        }
        Long seconds = Longs.tryParse(query.getOrDefault("X-Amz-Expires", ""));
        if (seconds == null || seconds < 0 || seconds > LIFETIME_MAX.toSeconds()) {
            throw new S3Exception(
                    S3Error.AUTHORIZATION_QUERY_PARAMETERS_ERROR,
                    "X-Amz-Expires must be 0 to " + LIFETIME_MAX.toSeconds() + " seconds");
        }
        return of(
                request,
                query,
                "X-Amz-",
                query.getOrDefault("X-Amz-Date", ""),
                Optional.of(Duration.ofSeconds(seconds)));
    }

    private static SignatureV4 of(
            S3Request request, Map<String, String> fields, String prefix, String time, Optional<Duration> lifetime) {
        List<String> credential = Splitter.on('/').splitToList(fields.getOrDefault(prefix + "Credential", ""));
        SignatureV4 parsed = new SignatureV4(
                request,
                credential,
                time,
                lifetime,
                Splitter.on(';').splitToList(fields.getOrDefault(prefix + "SignedHeaders", "")),
                fields.getOrDefault(prefix + "Signature", ""));
        if (credential.size() != 5
                || !time.startsWith(credential.get(1) + "T")
                || !credential.subList(3, 5).equals(List.of("s3", "aws4_request"))) {
            throw parsed.malformed(
                    "the credential must be KEY/DATE/REGION/s3/aws4_request, with the date of the request");
        }
        return parsed;
    }

    private S3Exception malformed(String message) {
        return new S3Exception(
                lifetime.isPresent()
                        ? S3Error.AUTHORIZATION_QUERY_PARAMETERS_ERROR
                        : S3Error.AUTHORIZATION_HEADER_MALFORMED,
                message);
    }

    @Override
    public String accessKeyId() {
        return credential.get(0);
    }

    @Override
    public Optional<SignatureChain> verify(String secret, Instant now) {
        requireCurrent(now);
        requireSignedHeaders();
        SignatureChain chain = new SignatureChain(secret, time, credential.subList(1, credential.size()));
        chain.verifyRequest(canonicalRequest(), signature);
        return Optional.of(chain);
    }

    private void requireCurrent(Instant now) {
        Instant signed;
        try {
            signed = TIME.parse(time, Instant::from);
        } catch (DateTimeParseException e) {
            throw malformed("date: " + time + " (expected: such as 20260131T235959Z)");
        }
        if (signed.isAfter(now.plus(SKEW_MAX)) || (lifetime.isEmpty() && signed.isBefore(now.minus(SKEW_MAX)))) {
            throw new S3Exception(
                    S3Error.REQUEST_TIME_TOO_SKEWED,
                    "the request is dated " + time + ", but the server's time is " + TIME.format(now));
        }
        lifetime.ifPresent(valid -> RequestSignature.requireUnexpired(signed.plus(valid), now));
    }

    /** An unsigned header would let the holder of a URL change what it does, for example into a copy of another object. */
    private void requireSignedHeaders() {
        for (String name : request.sentHeaders().keySet()) {
            boolean matters = name.equals("host") || (name.startsWith(S3Request.AMZ) && !name.equals(PAYLOAD_HASH));
            if (matters && !signedHeaders.contains(name)) {
                throw new S3Exception(S3Error.ACCESS_DENIED, "the header " + name + " is not signed");
            }
        }
    }

    private String canonicalRequest() {
        StringBuilder headers = new StringBuilder();
        for (String name : signedHeaders) {
            String value = request.sentHeaders().getOrDefault(name, "");
            headers.append(name)
                    .append(':')
                    .append(CharMatcher.anyOf(" \t").trimAndCollapseFrom(value, ' '))
                    .append('\n');
        }
        return String.join(
                "\n",
                request.method(),
                UriText.encodePath(request.path()),
                canonicalQuery(),
                headers,
                String.join(";", signedHeaders),
                payloadHash());
    }

    private String canonicalQuery() {
        Map<String, String> sorted = new TreeMap<>();
        request.query().forEach((name, value) -> sorted.put(UriText.encode(name), UriText.encode(value)));
        sorted.remove("X-Amz-Signature");
        return Joiner.on('&').withKeyValueSeparator('=').join(sorted);
    }

    private String payloadHash() {
        return request.header(PAYLOAD_HASH)
                .or(() -> lifetime.map(presigned -> "UNSIGNED-PAYLOAD"))
                .orElseThrow(
                        () -> new S3Exception(S3Error.INVALID_REQUEST, "the header " + PAYLOAD_HASH + " is missing"));
    }
}
