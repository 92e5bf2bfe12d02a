package io.dbfs.cli.log;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.encoder.Encoder;
import ch.qos.logback.core.encoder.EncoderBase;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/**
 * Prefixes each line, including those of stack traces, with its level for the systemd journal (sd-daemon(3)), so that
 * {@code journalctl -p err} shows only errors.
 */
public final class JournalLines extends EncoderBase<ILoggingEvent> {
    private static final String ERROR = "<3>";

    private final Encoder<ILoggingEvent> lines;

    JournalLines(Encoder<ILoggingEvent> lines) {
        this.lines = lines;
    }

    /**
     * Returns the prefix for an error that is printed without a logger. It is empty unless standard error is the
     * journal.
     */
    public static String errorPrefix() {
        return isStandardError() ? ERROR : "";
    }

    /** Whether standard error of this process is the journal. */
    static boolean isStandardError() {
        String journal = System.getenv("JOURNAL_STREAM");
        return journal != null && isFile(journal, Path.of("/proc/self/fd/2"));
    }

    /** Whether this is the file with a device and an inode number, as DEVICE:INODE. */
    static boolean isFile(String numbers, Path path) {
        try {
            Map<String, Object> file = Files.readAttributes(path, "unix:dev,ino");
            return numbers.equals(file.get("dev") + ":" + file.get("ino"));
        } catch (IOException e) {
            // The descriptor is closed.
            return false;
        }
    }

    @Override
    public byte[] headerBytes() {
        return lines.headerBytes();
    }

    @Override
    public byte[] encode(ILoggingEvent event) {
        String prefix = prefix(event.getLevel());
        String text = new String(lines.encode(event), StandardCharsets.UTF_8);
        StringBuilder prefixed = new StringBuilder();
        text.lines().forEach(line -> prefixed.append(prefix).append(line).append('\n'));
        return prefixed.toString().getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public byte[] footerBytes() {
        return lines.footerBytes();
    }

    private static String prefix(Level level) {
        return switch (level.toInt()) {
            case Level.ERROR_INT -> ERROR;
            case Level.WARN_INT -> "<4>";
            case Level.INFO_INT -> "<6>";
            default -> "<7>";
        };
    }
}
