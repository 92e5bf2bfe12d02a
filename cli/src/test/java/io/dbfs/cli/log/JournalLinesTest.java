package io.dbfs.cli.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.encoder.EncoderBase;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class JournalLinesTest {
    private final JournalLines lines = new JournalLines(new Messages());

    private String encode(Level level, String message) {
        LoggingEvent event = new LoggingEvent(
                "", new LoggerContext().getLogger("io.dbfs.Some"), level, message, null, new Object[0]);
        return new String(lines.encode(event), StandardCharsets.UTF_8);
    }

    @Test
    void everyLineHasTheLevelOfItsEvent() {
        assertEquals("<3>disk failed\n<3>  at Disk\n", encode(Level.ERROR, "disk failed\n  at Disk"));
        assertEquals("<4>w\n", encode(Level.WARN, "w"));
        assertEquals("<6>i\n", encode(Level.INFO, "i"));
        assertEquals("<7>d\n", encode(Level.DEBUG, "d"));
        assertEquals("<7>t\n", encode(Level.TRACE, "t"));
    }

    @Test
    void theJournalIsKnownByDeviceAndInode(@TempDir Path folder) throws IOException {
        Path file = Files.createFile(folder.resolve("f"));
        String numbers = Files.getAttribute(file, "unix:dev") + ":" + Files.getAttribute(file, "unix:ino");
        assertTrue(JournalLines.isFile(numbers, file));
        assertFalse(JournalLines.isFile(numbers, folder));
        assertFalse(JournalLines.isFile(numbers, folder.resolve("none")));
    }

    /** Events as their messages alone. */
    private static final class Messages extends EncoderBase<ILoggingEvent> {
        @Override
        public byte[] headerBytes() {
            return new byte[0];
        }

        @Override
        public byte[] encode(ILoggingEvent event) {
            return (event.getFormattedMessage() + "\n").getBytes(StandardCharsets.UTF_8);
        }

        @Override
        public byte[] footerBytes() {
            return new byte[0];
        }
    }
}
