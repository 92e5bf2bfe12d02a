package io.dbfs.cli.log;

import ch.qos.logback.classic.pattern.ThrowableProxyConverter;
import ch.qos.logback.classic.spi.ILoggingEvent;
import io.dbfs.common.text.Quoting;
import java.util.stream.Collectors;

/** The word {@code %ex} of log patterns. Every line of a stack trace is escaped and indented, so none can pass for a log entry. */
public final class EscapedTrace extends ThrowableProxyConverter {
    @Override
    public String convert(ILoggingEvent event) {
        return super.convert(event)
                .lines()
                .map(line -> "  " + Quoting.line(line.replace("\t", "  ")) + "\n")
                .collect(Collectors.joining());
    }
}
