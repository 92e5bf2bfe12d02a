package io.dbfs.console;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.testing.FuzzInputs;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Test;

/** The lines of the input are a method, a URI, a header and a body, which a logged-in browser sends. The API answers or refuses; any other
 * exception would become an internal error. */
public final class ConsoleRequestFuzzTest {
    private static final String API = "/api/";

    @Test
    void storedInputsPass() throws IOException {
        FuzzInputs.replay(getClass(), ConsoleRequestFuzzTest::fuzzerTestOneInput);
    }

    public static void fuzzerTestOneInput(byte[] input) throws IOException {
        String[] lines = new String(input, StandardCharsets.ISO_8859_1).split("\n", 4);
        if (lines.length < 4) {
            return;
        }
        MemoryExchange exchange;
        try {
            exchange = new MemoryExchange(
                    lines[0], new URI(API + lines[1]), lines[3].getBytes(StandardCharsets.ISO_8859_1));
            String[] header = lines[2].split(": ", 2);
            exchange.getRequestHeaders().add(header[0], header[header.length - 1]);
        } catch (URISyntaxException | IllegalArgumentException rejectedByTheHttpServer) {
            return;
        }
        SharedPages pages = new SharedPages(() -> 0);
        try (ConsoleSessions sessions = new ConsoleSessions(() -> 0)) {
            PageStream streams = new PageStream(pages, leapingClock());
            ConsoleSession session = sessions.begin(new Account());
            exchange.getRequestHeaders().add("Cookie", "__Host-dbfs=" + session.id());
            exchange.getRequestHeaders().add("X-CSRF-Token", session.csrfToken());
            new ConsoleApi(token -> new Account(), sessions, pages, streams)
                    .serve(exchange, exchange.getRequestURI().getPath().substring(API.length()));
            assertTrue(exchange.getResponseCode() == WebReply.OK, "status " + exchange.getResponseCode());
        } catch (ConsoleRefusal refusal) {
            assertTrue(exchange.getResponseCode() < 0, "refused after the reply had begun");
        }
    }

    /** Ends an event stream after its first event. */
    private static LongSupplier leapingClock() {
        AtomicLong nanos = new AtomicLong();
        return () -> nanos.addAndGet(Duration.ofHours(1).toNanos());
    }

    private static final class Account implements ConsoleAccount {
        @Override
        public String name() {
            return "alice";
        }

        @Override
        public boolean administers() {
            return true;
        }

        @Override
        public boolean isRevoked() {
            return false;
        }

        @Override
        public String read(PageQuery query) {
            return "{}";
        }

        @Override
        public String execute(PageAction pageAction) {
            return "{}";
        }

        @Override
        public FilePart readFile(String path, long offset, int length) {
            assertTrue(offset >= 0 && length > 0);
            return new FilePart(new byte[1], "1", 1);
        }

        @Override
        public void writeFile(String transfer, long offset, byte[] bytes, boolean last) {
            assertTrue(offset >= 0);
        }

        @Override
        public void close() {}
    }
}
