package io.dbfs.s3.protocol;

import com.google.common.base.Utf8;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.HttpURI;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Request;

/**
 * A request, as far as it can be understood before its signature is verified.
 *
 * <p>The values of headers are bytes, each held in one character (ISO 8859-1), so that signatures and metadata get them unchanged.
 */
public final class S3Request {
    static final String AMZ = "x-amz-";

    /** The parameters that carry the signature of a presigned URL, in versions 4 and 2. */
    private static final Set<String> SIGNATURE_PARAMETERS = Set.of(
            "X-Amz-Algorithm",
            "X-Amz-Credential",
            "X-Amz-Date",
            "X-Amz-Expires",
            "X-Amz-SignedHeaders",
            "X-Amz-Signature",
            "AWSAccessKeyId",
            "Expires",
            "Signature");

    private final Request http;
    private final String path;
    private final Optional<String> hostBucket;
    private final String bucket;
    private final String key;
    private final Map<String, String> query;
    private final InputStream input;
    private final SortedMap<String, String> sentHeaders = new TreeMap<>();
    private final SortedMap<String, String> headers = new TreeMap<>();
    private final Map<String, String> parameters = new HashMap<>();

    /** @param domains the names of the endpoint; a host name below one of them names a bucket */
    public S3Request(Request http, List<String> domains) {
        this.http = http;
        this.input = Content.Source.asInputStream(http);
        String rawPath = http.getHttpURI().getPath();
        if (rawPath == null || !rawPath.startsWith("/")) {
            throw new S3Exception(S3Error.INVALID_URI, "the path must start with '/'");
        }
        path = UriText.decode(rawPath);
        query = UriText.decodeQuery(Objects.requireNonNullElse(http.getHttpURI().getQuery(), ""));
        hostBucket = bucketOfHost(Objects.requireNonNullElse(http.getHttpURI().getHost(), ""), domains);
        String resource = hostBucket.map(name -> name + path).orElse(path.substring(1));
        int slash = resource.indexOf('/');
        bucket = slash < 0 ? resource : resource.substring(0, slash);
        key = slash < 0 ? "" : resource.substring(slash + 1);

        for (HttpField field : http.getHeaders()) {
            sentHeaders.merge(
                    field.getLowerCaseName(),
                    Objects.requireNonNullElse(field.getValue(), ""),
                    (first, next) -> first + "," + next);
        }
        query.forEach(this::addParameter);
        headers.putAll(sentHeaders);
    }

    private static Optional<String> bucketOfHost(String host, List<String> domains) {
        String name = host.toLowerCase(Locale.ROOT);
        return domains.contains(name)
                ? Optional.empty()
                : domains.stream()
                        .filter(domain -> name.endsWith("." + domain))
                        .max(Comparator.comparingInt(String::length))
                        .map(domain -> name.substring(0, name.length() - domain.length() - 1));
    }

    /** Presigned URLs carry headers as parameters. */
    private void addParameter(String name, String value) {
        if (SIGNATURE_PARAMETERS.contains(name)) {
            return;
        }
        String header = name.toLowerCase(Locale.ROOT);
        if (header.startsWith(AMZ) || header.equals("content-type") || header.equals("content-md5")) {
            headers.put(header, asHeader(value));
        } else {
            parameters.put(name, value);
        }
    }

    /** Converts text to the value of a header. */
    public static String asHeader(String text) {
        return new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
    }

    /** Converts the value of a header to text; fails with InvalidArgument unless it is UTF-8. */
    public static String asText(String header) {
        byte[] bytes = header.getBytes(StandardCharsets.ISO_8859_1);
        if (!Utf8.isWellFormed(bytes)) {
            throw new S3Exception(S3Error.INVALID_ARGUMENT, "a key or tag in a header is not UTF-8");
        }
        return new String(bytes, StandardCharsets.UTF_8);
    }

    public String method() {
        return http.getMethod();
    }

    /** The decoded path, which lacks the bucket if the host names it. */
    public String path() {
        return path;
    }

    /** The path as it was sent, preceded by the bucket if the host names it. */
    String rawResource() {
        return hostBucket.map(name -> "/" + name).orElse("") + http.getHttpURI().getPath();
    }

    /** The URL without its query. */
    public String location() {
        return HttpURI.build(http.getHttpURI()).query(null).asString();
    }

    /** Empty in a request to the service itself. */
    public String bucket() {
        return bucket;
    }

    /** Empty in a request to a bucket. */
    public String key() {
        return key;
    }

    /** The whole query, for signatures. */
    public Map<String, String> query() {
        return query;
    }

    /** The query without the signature and without headers. */
    Map<String, String> parameters() {
        return parameters;
    }

    public Optional<String> parameter(String name) {
        return Optional.ofNullable(parameters.get(name));
    }

    /** Returns the size of a page: the parameter if it is given, but no more than {@code max}. */
    public int pageSize(String name, int max) {
        return (int) Math.min(
                max,
                parameter(name)
                        .map(text -> Numbers.parse(name, text, 0, Integer.MAX_VALUE))
                        .orElse((long) max));
    }

    /** The HTTP headers by their names in lower case, for signatures. */
    SortedMap<String, String> sentHeaders() {
        return sentHeaders;
    }

    /** As {@link #sentHeaders}, with those that a presigned URL carries. */
    public SortedMap<String, String> headers() {
        return headers;
    }

    /** Returns a header by its name in lower case. */
    public Optional<String> header(String name) {
        return Optional.ofNullable(headers.get(name));
    }

    /** s3cmd sends no User-Agent, and unlike the SDKs puts no spaces between the fields of its signature. */
    public boolean isFromS3cmd() {
        return header("user-agent").isEmpty()
                && header("authorization").orElse("").contains(",SignedHeaders=");
    }

    /** The body as it is sent. The first read answers {@code Expect: 100-continue}. */
    public InputStream input() {
        return input;
    }
}
