package io.dbfs.cli.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.PatternLayout;
import ch.qos.logback.classic.spi.LoggingEvent;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

final class EscapedLogsTest {
    @Test
    void aFileNameCannotForgeALogEntry() {
        Logger logger = (Logger) LoggerFactory.getLogger(EscapedLogsTest.class);
        PatternLayout layout = new PatternLayout();
        layout.setContext(logger.getLoggerContext());
        layout.setPattern("%msg%n%ex");
        layout.start();
        String name = "a\033[31m\nforged";

        List<String> lines = layout.doLayout(
                        new LoggingEvent("", logger, Level.WARN, "open {}", new IOException(name), new Object[] {name}))
                .lines()
                .toList();

        assertEquals("open a\\033[31m\\nforged", lines.get(0));
        assertTrue(
                lines.stream().skip(1).allMatch(line -> line.startsWith("  ") && !line.contains("\033")),
                lines.toString());
    }
}
