package io.dbfs.cli.log;

import ch.qos.logback.classic.pattern.ClassicConverter;
import ch.qos.logback.classic.spi.ILoggingEvent;
import io.dbfs.common.log.CurrentOperation;

/** The word {@code %operation} of log patterns: the operation that the logging thread works for, and a space; nothing if there is none. */
public final class OperationWord extends ClassicConverter {
    @Override
    public String convert(ILoggingEvent event) {
        String operation = CurrentOperation.text();
        return operation.isEmpty() ? "" : "operation " + operation + ": ";
    }
}
