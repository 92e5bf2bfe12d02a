package io.dbfs.s3;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import software.amazon.awssdk.http.ContentStreamProvider;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4HttpSigner;
import software.amazon.awssdk.http.auth.spi.signer.SignRequest;
import software.amazon.awssdk.http.auth.spi.signer.SignedRequest;
import software.amazon.awssdk.identity.spi.AwsCredentialsIdentity;

/**
 * A request to the plain endpoint that the SDK has signed, and that a test can change before it is sent.
 *
 * @param target the path and query as they are sent
 * @param body its bytes, each in one character
 */
record RawRequest(String method, String target, Map<String, String> headers, String body) {
    private static final Pattern CODE = Pattern.compile("<Code>(\\w+)</Code>");

    /** Signs a request as Alice, with the hash of its body unless the options choose chunks. */
    static RawRequest signed(
            SdkHttpMethod method, URI url, String body, Consumer<SignRequest.Builder<AwsCredentialsIdentity>> options)
            throws IOException {
        SignedRequest signed = AwsV4HttpSigner.create()
                .sign(request -> options.accept(request.identity(S3System.shared().aliceKey)
                        .request(SdkHttpRequest.builder()
                                .method(method)
                                .uri(url)
                                .putHeader("Content-Length", Integer.toString(body.length()))
                                .build())
                        .payload(ContentStreamProvider.fromString(body, ISO_8859_1))
                        .putProperty(AwsV4HttpSigner.SERVICE_SIGNING_NAME, "s3")
                        .putProperty(AwsV4HttpSigner.REGION_NAME, "any-region")
                        .putProperty(AwsV4HttpSigner.DOUBLE_URL_ENCODE, false)
                        .putProperty(AwsV4HttpSigner.NORMALIZE_PATH, false)));
        Map<String, String> headers = new TreeMap<>();
        signed.request().forEachHeader((name, values) -> headers.put(name, String.join(",", values)));
        return new RawRequest(
                method.name(),
                targetOf(signed.request().getUri()),
                headers,
                new String(signed.payload().orElseThrow().newStream().readAllBytes(), ISO_8859_1));
    }

    /** A request without a signature in its headers. */
    static RawRequest to(String method, URI url, String body) {
        return new RawRequest(
                method,
                targetOf(url),
                Map.of("Host", url.getAuthority(), "Content-Length", Integer.toString(body.length())),
                body);
    }

    private static String targetOf(URI url) {
        return url.getRawPath() + (url.getRawQuery() == null ? "" : "?" + url.getRawQuery());
    }

    RawRequest withBody(String other) {
        return new RawRequest(method, target, headers, other);
    }

    RawRequest withHeader(String name, String value) {
        Map<String, String> more = new TreeMap<>(headers);
        more.put(name, value);
        return new RawRequest(method, target, more, body);
    }

    /** Formats the signature as s3cmd does. */
    RawRequest asS3cmd() {
        return withHeader(
                "Authorization", headers.getOrDefault("Authorization", "").replace(", ", ","));
    }

    /** Sends the request, and returns the code of an error, or else the body. */
    String send() throws IOException {
        String reply = exchange();
        Matcher code = CODE.matcher(reply);
        assertEquals(code.find(), !reply.startsWith("HTTP/1.1 2"), reply);
        return reply.startsWith("HTTP/1.1 2") ? reply.substring(reply.indexOf("\r\n\r\n") + 4) : code.group(1);
    }

    /** Sends the request, and returns the headers of the reply that have a prefix, without that prefix. */
    Map<String, String> replyHeaders(String prefix) throws IOException {
        return exchange()
                .lines()
                .takeWhile(line -> !line.isEmpty())
                .filter(line -> line.startsWith(prefix))
                .map(line -> line.substring(prefix.length()).split(": ", 2))
                .collect(Collectors.toMap(header -> header[0], header -> header[1]));
    }

    /** Uses loopback, whatever host the request names. */
    private String exchange() throws IOException {
        StringBuilder text = new StringBuilder(method + " " + target + " HTTP/1.1\r\nConnection: close\r\n");
        headers.forEach(
                (name, value) -> text.append(name).append(": ").append(value).append("\r\n"));
        try (Socket socket = new Socket(
                InetAddress.getLoopbackAddress(), S3System.shared().http.getPort())) {
            socket.getOutputStream().write((text + "\r\n" + body).getBytes(ISO_8859_1));
            if (body.length() < Integer.parseInt(headers.getOrDefault("Content-Length", "0"))) {
                socket.shutdownOutput();
            }
            return new String(socket.getInputStream().readAllBytes(), ISO_8859_1);
        }
    }
}
