package io.dbfs.testing;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/**
 * Reports the progress of tests on standard output, where {@code scripts/lib/suite/jvm.py} reads it. An event is one
 * line of fields that are separated by tabs. It begins with a marker, because the tests write to the same stream.
 */
final class TestEvents implements TestExecutionListener {
    private static final String MARKER = "@@dbfs-test";

    /** Keeps an event below PIPE_BUF, so that the output of other threads and processes cannot split it. */
    private static final int FIELD_CHARACTERS_MAX = 500;

    private final OutputStream out = new FileOutputStream(FileDescriptor.out);

    void classStarted(String name) {
        report("class", name);
    }

    void classFinished() {
        report("end");
    }

    @Override
    public void executionStarted(TestIdentifier test) {
        if (test.isTest()) {
            report("started", name(test));
        }
    }

    @Override
    public void executionSkipped(TestIdentifier test, String reason) {
        report("skipped", name(test), reason);
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        Optional<Throwable> cause = result.getThrowable();
        switch (result.getStatus()) {
            case SUCCESSFUL -> {
                if (test.isTest()) {
                    report("passed", name(test));
                }
            }
            case ABORTED ->
                report("skipped", name(test), cause.map(Throwable::getMessage).orElse(""));
            case FAILED -> {
                cause.ifPresent(this::printTrace);
                report("failed", name(test), cause.map(TestEvents::message).orElse(""));
            }
        }
    }

    /** Returns the name of the method, followed by the arguments if the test is parameterized. */
    private static String name(TestIdentifier test) {
        if (test.getSource().orElse(null) instanceof MethodSource source) {
            String method = source.getMethodName();
            return test.getDisplayName().startsWith(method) ? method : method + " " + test.getDisplayName();
        }
        return test.isTest() ? test.getDisplayName() : "(setup or teardown)";
    }

    private static String message(Throwable failure) {
        String message = failure.getMessage();
        return failure instanceof AssertionError && message != null && !message.isBlank()
                ? message
                : failure.toString();
    }

    private void printTrace(Throwable failure) {
        StringWriter trace = new StringWriter();
        failure.printStackTrace(new PrintWriter(trace));
        write(trace.toString());
    }

    private void report(String... fields) {
        write(Arrays.stream(fields).map(TestEvents::field).collect(Collectors.joining("\t", MARKER + "\t", "\n")));
    }

    private static String field(String text) {
        String line = text.strip().lines().findFirst().orElse("").replace('\t', ' ');
        return line.substring(0, Math.min(line.length(), FIELD_CHARACTERS_MAX));
    }

    private void write(String text) {
        try {
            out.write(text.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
