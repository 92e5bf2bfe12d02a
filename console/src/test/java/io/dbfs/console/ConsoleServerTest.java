package io.dbfs.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonParser;
import io.dbfs.common.security.TransportSecurity;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What browsers and others get of the console's server. */
@Timeout(120)
final class ConsoleServerTest {
    private static final String TOKEN = "right";
    private static final String DRAIN = "{\"action\":\"drain\",\"cluster\":\"first\",\"node\":\"disk1\"}";
    /** More than the buffers of a connection hold. */
    private static final int LARGE = 16 << 20;

    private final AtomicLong nanos = new AtomicLong();
    private final HttpClient client = HttpClient.newHttpClient();
    private RecordingAccount account = new RecordingAccount("");
    private ConsoleServer server;

    @BeforeEach
    void start() throws IOException {
        server = ConsoleServer.start("console", "127.0.0.1:0", TransportSecurity.off(), this::open, nanos::get);
    }

    private ConsoleAccount open(String token) {
        if (!token.equals(TOKEN)) {
            throw new ConsoleRefusal(403, "the token has expired");
        }
        return account;
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.port() + path))
                .timeout(Duration.ofSeconds(60));
    }

    private HttpResponse<String> send(HttpRequest.Builder request) throws IOException, InterruptedException {
        return client.send(request.build(), BodyHandlers.ofString());
    }

    private HttpRequest.Builder post(String path, String body) {
        return request(path).header("Content-Type", "application/json").POST(BodyPublishers.ofString(body));
    }

    /** What a browser keeps of a login. */
    private record Login(String cookie, String csrfToken) {
        HttpRequest.Builder in(HttpRequest.Builder request) {
            return request.header("Cookie", "other=1; " + cookie);
        }

        HttpRequest.Builder onPage(HttpRequest.Builder request) {
            return in(request).header("X-CSRF-Token", csrfToken);
        }
    }

    private Login logIn() throws IOException, InterruptedException {
        HttpResponse<String> reply = send(post("/api/session", "{\"token\":\"" + TOKEN + "\"}"));
        assertEquals(200, reply.statusCode(), reply.body());
        String cookie = reply.headers().firstValue("Set-Cookie").orElseThrow();
        assertTrue(cookie.matches("__Host-dbfs=[0-9a-f]{64}; Path=/; Secure; HttpOnly; SameSite=Strict"), cookie);
        return new Login(
                cookie.substring(0, cookie.indexOf(';')),
                JsonParser.parseString(reply.body())
                        .getAsJsonObject()
                        .get("csrf_token")
                        .getAsString());
    }

    @Test
    void whoHasLoggedInReadsPages() throws Exception {
        Login login = logIn();
        assertTrue(send(login.in(request("/api/status"))).body().contains("STATUS"));
        assertTrue(send(login.in(request("/api/nodes"))).body().contains("NODES"));
        assertTrue(send(login.in(request("/api/session"))).body().contains("alice"));
        assertEquals(404, send(login.in(request("/api/others"))).statusCode());
    }

    @Test
    void othersReadNothing() throws Exception {
        assertEquals("{\"name\":null}", send(request("/api/session")).body());
        assertEquals(401, send(request("/api/status")).statusCode());
        assertEquals(
                401,
                send(request("/api/nodes").header("Cookie", "__Host-dbfs=")).statusCode());
        assertEquals(401, send(post("/api/nodes", DRAIN)).statusCode());
        HttpResponse<String> refused = send(post("/api/session", "{\"token\":\"wrong\"}"));
        assertEquals(403, refused.statusCode());
        assertEquals("{\"error\":\"the token has expired\"}", refused.body());
        assertFalse(refused.headers().firstValue("Set-Cookie").isPresent());
    }

    @Test
    void aLoginExpires() throws Exception {
        Login login = logIn();
        nanos.addAndGet(ConsoleSessions.IDLE_MAX.toNanos());
        assertEquals(401, send(login.in(request("/api/status"))).statusCode());
        assertEquals(401, send(login.onPage(post("/api/nodes", DRAIN))).statusCode());
        assertEquals(List.of(), account.actions);
    }

    @Test
    void loggingOutGivesTheRightsBack() throws Exception {
        Login login = logIn();
        assertEquals(403, send(login.in(request("/api/session").DELETE())).statusCode());
        assertEquals(200, send(login.onPage(request("/api/session").DELETE())).statusCode());
        assertEquals(1, account.closes.get());
        assertEquals(401, send(login.in(request("/api/status"))).statusCode());
    }

    @Test
    void onlyTheConsolesOwnPagesChangeSomething() throws Exception {
        Login login = logIn();
        assertEquals(403, send(login.in(post("/api/nodes", DRAIN))).statusCode());
        assertEquals(
                403,
                send(login.in(post("/api/nodes", DRAIN)).header("X-CSRF-Token", "0"))
                        .statusCode());
        HttpRequest.Builder form = login.onPage(request("/api/nodes")).POST(BodyPublishers.ofString(DRAIN));
        assertEquals(400, send(form.header("Content-Type", "text/plain")).statusCode());
        assertEquals(List.of(), account.actions);
        assertEquals(200, send(login.onPage(post("/api/nodes", DRAIN))).statusCode());
        assertEquals(
                List.of(new PageAction(
                        ConsolePage.NODES,
                        "drain",
                        new PageArguments(Map.of("action", "drain", "cluster", "first", "node", "disk1")))),
                account.actions);
    }

    @Test
    void refusalsSayWhatIsWrong() throws Exception {
        Login login = logIn();
        assertRefused(login, DRAIN.replace("disk1", "last"), 409, "the others cannot hold its chunks");
        assertRefused(login, "[]", 400, "the request is not a JSON object");
        assertRefused(login, "{", 400, "the request is not a JSON object");
        assertRefused(login, "{\"action\":\"drain\"}", 400, "node: missing (expected: a string)");
        assertRefused(
                login, " ".repeat((16 << 10) + 1), 400, "the request is too long (expected: at most 16384 bytes)");
    }

    private void assertRefused(Login login, String body, int status, String message) throws Exception {
        HttpResponse<String> reply = send(login.onPage(post("/api/nodes", body)));
        assertEquals(status, reply.statusCode(), reply.body());
        assertEquals(
                message,
                JsonParser.parseString(reply.body())
                        .getAsJsonObject()
                        .get("error")
                        .getAsString());
    }

    @Test
    void aFileIsReadAndWrittenInParts() throws Exception {
        Login login = logIn();
        assertEquals(200, write(login, "offset=0&transfer=1", "some"));
        assertEquals(200, write(login, "offset=4&transfer=1&last=true", " text"));
        HttpResponse<String> part = send(login.in(request("/api/content?path=%2Fa%2520b&offset=5&length=5")));
        assertEquals("text.", part.body());
        assertEquals("/a%20b", part.headers().firstValue("X-File-Version").orElse(""));
        assertEquals("10", part.headers().firstValue("X-File-Size").orElse(""));
        assertEquals(
                400,
                send(login.in(request("/api/content?path=%2Fa&offset=0&length=4194305")))
                        .statusCode());
        assertEquals(400, write(login, "offset=0&transfer=1", "x".repeat((4 << 20) + 1)));
        assertEquals(
                403,
                send(login.in(request("/api/content?offset=0&transfer=1").PUT(BodyPublishers.ofString("x"))))
                        .statusCode());
    }

    @Test
    void slowUploadsDoNotBlockOthers() throws Exception {
        Login login = logIn();
        List<Socket> slow = new ArrayList<>();
        try {
            for (int i = 0; i < 8; i++) {
                Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.port());
                slow.add(socket);
                String head = "PUT /api/content?offset=0&transfer=1 HTTP/1.1\r\nHost: a\r\nContent-Length: 65536\r\n"
                        + "Expect: 100-continue\r\nCookie: " + login.cookie() + "\r\nX-CSRF-Token: " + login.csrfToken()
                        + "\r\n\r\n";
                socket.getOutputStream().write(head.getBytes(StandardCharsets.US_ASCII));
                // The server now waits for the body.
                assertEquals('H', socket.getInputStream().read());
            }
            assertEquals(200, write(login, "offset=0&transfer=2", "text"));
        } finally {
            for (Socket socket : slow) {
                socket.close();
            }
        }
    }

    private int write(Login login, String query, String text) throws Exception {
        return send(login.onPage(request("/api/content?" + query).PUT(BodyPublishers.ofString(text))))
                .statusCode();
    }

    @Test
    void whoFollowsAPageLearnsThatTheLoginHasEnded() throws Exception {
        HttpResponse<String> reply = send(request("/api/status").header("Accept", "text/event-stream"));
        assertEquals(200, reply.statusCode());
        assertEquals("event: logout\ndata: -\n\n", reply.body());
    }

    @Test
    void everyReplyKeepsOtherSitesOut() throws Exception {
        Login login = logIn();
        for (HttpRequest.Builder request : List.of(
                request("/"),
                request("/console.js"),
                request("/../ConsoleServer.class"),
                request("/api/status"),
                login.in(request("/api/status")))) {
            HttpResponse<String> reply = send(request);
            String policy =
                    reply.headers().firstValue("Content-Security-Policy").orElse("");
            assertTrue(policy.startsWith("default-src 'none'; script-src 'self'; "), policy);
            assertTrue(policy.endsWith("frame-ancestors 'none'"), policy);
            assertEquals(
                    "nosniff",
                    reply.headers().firstValue("X-Content-Type-Options").orElse(""));
            assertEquals("no-store", reply.headers().firstValue("Cache-Control").orElse(""));
        }
        assertTrue(send(request("/")).body().startsWith("<!doctype html>"));
        assertEquals(404, send(request("/../ConsoleServer.class")).statusCode());
        assertEquals(405, send(post("/", "{}")).statusCode());
    }

    @Test
    void changesComeAsEventsForAWhile() throws Exception {
        Login login = logIn();
        HttpRequest request = login.in(request("/api/status").header("Accept", "text/event-stream"))
                .build();
        HttpResponse<InputStream> reply = client.send(request, BodyHandlers.ofInputStream());
        assertEquals(
                "text/event-stream", reply.headers().firstValue("Content-Type").orElse(""));
        try (BufferedReader events = new BufferedReader(new InputStreamReader(reply.body(), StandardCharsets.UTF_8))) {
            List<String> lines = new ArrayList<>();
            for (int i = 0; i < 4; i++) {
                lines.add(events.readLine());
            }
            assertEquals(List.of("event: page", "data: {", "data: \"page\":\"STATUS\",\"filling\":\"\"}", ""), lines);
            nanos.addAndGet(Duration.ofSeconds(10).toNanos());
            assertTrue(events.lines().count() < 20, "the stream ends");
        }
    }

    @Test
    void browsersThatDoNotReadDelayNobody() throws Exception {
        account = new RecordingAccount("x".repeat(LARGE));
        Login login = logIn();
        List<Socket> slow = new ArrayList<>();
        try {
            for (int i = 0; i < PageStream.STREAMS_MAX; i++) {
                Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.port());
                slow.add(socket);
                socket.getOutputStream()
                        .write(("GET /api/status HTTP/1.1\r\nHost: a\r\nAccept: text/event-stream\r\nCookie: "
                                        + login.cookie() + "\r\n\r\n")
                                .getBytes(StandardCharsets.US_ASCII));
                // Its reply has begun, so it occupies a thread.
                assertEquals('H', socket.getInputStream().read());
            }
            assertEquals(200, send(request("/")).statusCode());
            assertEquals(200, send(login.in(request("/api/session"))).statusCode());
        } finally {
            for (Socket socket : slow) {
                socket.close();
            }
        }
    }
}
