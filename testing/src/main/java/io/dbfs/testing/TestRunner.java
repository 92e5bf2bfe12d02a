package io.dbfs.testing;

import java.util.Arrays;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.Launcher;
import org.junit.platform.launcher.LauncherDiscoveryRequest;
import org.junit.platform.launcher.PostDiscoveryFilter;
import org.junit.platform.launcher.TagFilter;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/**
 * The main class of the JVMs that {@code scripts/test} starts. It runs test classes in the given order and reports their
 * results as {@link TestEvents}.
 *
 * <p>The first argument is a JUnit tag expression. Each further argument is the name of a class, optionally followed by
 * {@code #} and a regular expression that selects methods.
 */
public final class TestRunner {
    private TestRunner() {}

    public static void main(String[] arguments) {
        int status = 0;
        try {
            TestEvents events = new TestEvents();
            Launcher launcher = LauncherFactory.create();
            for (String selection : Arrays.copyOfRange(arguments, 1, arguments.length)) {
                events.classStarted(selection);
                launcher.execute(request(arguments[0], selection), events);
                events.classFinished();
            }
        } catch (RuntimeException | Error e) {
            // JUnit passes on what it considers unrecoverable, such as an OutOfMemoryError.
            Thread.currentThread().getUncaughtExceptionHandler().uncaughtException(Thread.currentThread(), e);
            status = 1;
        }
        // Threads that a test has left behind must not keep the JVM alive.
        System.exit(status);
    }

    private static LauncherDiscoveryRequest request(String tags, String selection) {
        String[] parts = selection.split("#", 2);
        LauncherDiscoveryRequestBuilder request = LauncherDiscoveryRequestBuilder.request()
                .selectors(DiscoverySelectors.selectClass(parts[0]))
                .filters(TagFilter.includeTags(tags));
        if (parts.length > 1) {
            request.filters((PostDiscoveryFilter) test -> FilterResult.includedIf(isMethod(test, parts[1])));
        }
        return request.build();
    }

    private static boolean isMethod(TestDescriptor test, String pattern) {
        return test.getSource().orElse(null) instanceof MethodSource method
                && method.getMethodName().matches(pattern);
    }
}
