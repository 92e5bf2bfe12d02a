package io.dbfs.test.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;

/** A login that makes the requests of an open page, without the CPU load of a browser. Used by one thread at a time. */
final class PageFollower {
    private final String address;
    private final SSLSocketFactory sockets;
    private String cookie = "";

    PageFollower(String address, SSLSocketFactory sockets, String token) throws IOException {
        this.address = address;
        this.sockets = sockets;
        HttpsURLConnection login = request("session");
        login.setRequestProperty("Content-Type", "application/json");
        login.setDoOutput(true);
        login.getOutputStream().write(("{\"token\":\"" + token + "\"}").getBytes(UTF_8));
        expect("csrf_token", login);
        cookie = login.getHeaderField("Set-Cookie").split(";", 2)[0];
    }

    /** Reads a page's event stream for at least this long. */
    void follow(String page, Duration duration) throws IOException {
        long begin = System.nanoTime();
        while (System.nanoTime() - begin < duration.toNanos()) {
            long after = Instant.now().getEpochSecond();
            HttpsURLConnection stream = request(page);
            stream.setRequestProperty("Accept", "text/event-stream");
            expect("event: page", stream);
            // The overview also polls its charts, as often as a stream ends.
            if (page.equals("status")) {
                expect("recent", request("history?after=" + (after - after % 5)));
            }
        }
    }

    private HttpsURLConnection request(String path) throws IOException {
        HttpsURLConnection request = (HttpsURLConnection)
                URI.create("https://" + address + "/api/" + path).toURL().openConnection();
        request.setSSLSocketFactory(sockets);
        request.setHostnameVerifier((host, session) -> true);
        request.setRequestProperty("Cookie", cookie);
        return request;
    }

    private static void expect(String text, HttpsURLConnection request) throws IOException {
        try (InputStream reply = request.getInputStream()) {
            String body = new String(reply.readAllBytes(), UTF_8);
            assertTrue(body.contains(text), body);
        }
    }
}
