package io.dbfs.cli.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.LoggingEvent;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.dbfs.common.log.CurrentOperation;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class JsonLinesTest {
    private final LoggerContext context = new LoggerContext();
    private final JsonLines lines = new JsonLines();

    private JsonObject line(String message, @Nullable Throwable failure) {
        lines.start();
        LoggingEvent event =
                new LoggingEvent("", context.getLogger("io.dbfs.Some"), Level.WARN, message, failure, new Object[] {7});
        event.setInstant(Instant.EPOCH);
        String text = new String(lines.encode(event), StandardCharsets.UTF_8);
        assertEquals(text.length() - 1, text.indexOf('\n'), "an event is one line: " + text);
        return JsonParser.parseString(text).getAsJsonObject();
    }

    @Test
    void anEventIsOneLineWhateverItsMessageIs() {
        JsonObject line = line("disk {} says \"no\"\nand ends", null);
        assertEquals("1970-01-01T00:00:00Z", line.get("time").getAsString());
        assertEquals("WARN", line.get("level").getAsString());
        assertEquals("io.dbfs.Some", line.get("logger").getAsString());
        assertEquals("disk 7 says \"no\"\nand ends", line.get("message").getAsString());
        assertFalse(line.has("operation") || line.has("exception"), line::toString);
    }

    @Test
    void itHasTheOperationAndTheStackTrace() {
        CurrentOperation.run(0xab, () -> {
            JsonObject line = line("failed", new IllegalStateException("why"));
            assertEquals("00000000000000ab", line.get("operation").getAsString());
            assertTrue(line.get("exception").getAsString().contains("IllegalStateException: why"), line::toString);
        });
    }
}
