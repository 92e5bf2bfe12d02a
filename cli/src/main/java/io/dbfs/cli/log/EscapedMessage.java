package io.dbfs.cli.log;

import ch.qos.logback.classic.pattern.ClassicConverter;
import ch.qos.logback.classic.spi.ILoggingEvent;
import io.dbfs.common.text.Quoting;

/** The word {@code %msg} of log patterns. Messages contain file names, which must neither forge lines nor control a terminal. */
public final class EscapedMessage extends ClassicConverter {
    @Override
    public String convert(ILoggingEvent event) {
        return Quoting.line(String.valueOf(event.getFormattedMessage()));
    }
}
