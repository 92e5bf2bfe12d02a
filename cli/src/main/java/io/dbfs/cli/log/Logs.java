package io.dbfs.cli.log;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.encoder.Encoder;
import ch.qos.logback.core.rolling.FixedWindowRollingPolicy;
import ch.qos.logback.core.rolling.RollingFileAppender;
import ch.qos.logback.core.rolling.SizeBasedTriggeringPolicy;
import ch.qos.logback.core.util.FileSize;
import io.dbfs.common.log.LogFormat;
import java.nio.file.Path;
import org.slf4j.LoggerFactory;

/** Log configuration. {@code logback.xml} logs warnings to standard error; commands may change that. */
public final class Logs {
    private static final String OURS = "io.dbfs";
    private static final String PATTERN =
            "%d{yyyy-MM-dd HH:mm:ss.SSS} %-5level [%thread] %logger{20} - %operation%msg%n%ex";
    private static final String FILE_SIZE = "16MB";
    private static final int OLD_FILES = 3;

    /**
     * A strong reference, since the JDK garbage-collects loggers with their settings. It prints a stack trace for each unknown
     * host name.
     */
    private static final java.util.logging.Logger CHANNELS =
            java.util.logging.Logger.getLogger("io.grpc.internal.ManagedChannelImpl");

    /** It recommends an incubating module of the JDK, which the search index does not need. */
    private static final java.util.logging.Logger VECTORIZATION =
            java.util.logging.Logger.getLogger("org.apache.lucene.internal.vectorization");

    private Logs() {}

    /** Silences library messages that the commands report themselves, or that do not apply to DBFS. */
    public static void quietLibraries() {
        CHANNELS.setLevel(java.util.logging.Level.SEVERE);
        VECTORIZATION.setLevel(java.util.logging.Level.SEVERE);
    }

    /** Configures a short-lived command to log warnings to the console, or everything with --verbose. */
    public static void ofTool(boolean verbose) {
        if (verbose) {
            level(Level.DEBUG);
        }
    }

    /** Configures a command that serves a private mount, and reports the failures of its calls itself. */
    public static void ofPrivateMount(boolean verbose) {
        level(verbose ? Level.DEBUG : Level.ERROR);
    }

    /** Configures a server in the foreground or under systemd to log to standard error. */
    public static void ofServer(boolean verbose, LogFormat format) {
        boolean journal = JournalLines.isStandardError();
        if (format == LogFormat.JSON || journal) {
            LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
            ConsoleAppender<ILoggingEvent> appender = new ConsoleAppender<>();
            appender.setContext(context);
            appender.setTarget("System.err");
            Encoder<ILoggingEvent> encoder = encoder(context, format);
            appender.setEncoder(journal ? new JournalLines(encoder) : encoder);
            replaceAppenders(context, appender);
        }
        ofServer(verbose);
    }

    private static void ofServer(boolean verbose) {
        level(verbose ? Level.DEBUG : Level.INFO);
    }

    /** Logs to a file of bounded size instead of standard error. */
    public static void toFile(Path file, boolean verbose, LogFormat format) {
        LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
        RollingFileAppender<ILoggingEvent> appender = new RollingFileAppender<>();
        appender.setContext(context);
        appender.setFile(file.toString());
        appender.setEncoder(encoder(context, format));
        appender.setTriggeringPolicy(trigger(context));
        appender.setRollingPolicy(rolling(context, file, appender));
        replaceAppenders(context, appender);
        ofServer(verbose);
    }

    private static void replaceAppenders(LoggerContext context, Appender<ILoggingEvent> appender) {
        appender.start();
        Logger root = context.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
        root.detachAndStopAllAppenders();
        root.addAppender(appender);
    }

    private static void level(Level level) {
        ((Logger) LoggerFactory.getLogger(OURS)).setLevel(level);
    }

    private static Encoder<ILoggingEvent> encoder(LoggerContext context, LogFormat format) {
        if (format == LogFormat.JSON) {
            JsonLines lines = new JsonLines();
            lines.setContext(context);
            lines.start();
            return lines;
        }
        PatternLayoutEncoder encoder = new PatternLayoutEncoder();
        encoder.setContext(context);
        encoder.setPattern(PATTERN);
        encoder.start();
        return encoder;
    }

    private static SizeBasedTriggeringPolicy<ILoggingEvent> trigger(LoggerContext context) {
        SizeBasedTriggeringPolicy<ILoggingEvent> trigger = new SizeBasedTriggeringPolicy<>();
        trigger.setContext(context);
        trigger.setMaxFileSize(FileSize.valueOf(FILE_SIZE));
        trigger.start();
        return trigger;
    }

    private static FixedWindowRollingPolicy rolling(
            LoggerContext context, Path file, RollingFileAppender<ILoggingEvent> appender) {
        FixedWindowRollingPolicy rolling = new FixedWindowRollingPolicy();
        rolling.setContext(context);
        rolling.setParent(appender);
        rolling.setFileNamePattern(file + ".%i");
        rolling.setMinIndex(1);
        rolling.setMaxIndex(OLD_FILES);
        rolling.start();
        return rolling;
    }
}
