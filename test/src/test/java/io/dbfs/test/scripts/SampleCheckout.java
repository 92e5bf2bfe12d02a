package io.dbfs.test.scripts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.test.harness.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import javax.tools.ToolProvider;

/**
 * A tiny project on which the real {@code scripts/lib/suite} runs real test JVMs. Its test classes are compiled when they
 * are added, and its {@code mvn} does nothing unless the file {@code build-error} exists.
 */
final class SampleCheckout {
    /** Kills a command as soon as a test or a step has created the file {@code blocked}. */
    static final String INTERRUPT =
            "touch ../block; %s & until [ -e ../blocked ]; do sleep 0.05; done; kill -KILL $!; rm ../block";

    private static final Path LIBRARY = Path.of("").toAbsolutePath().resolveSibling("scripts/lib");
    private static final String CLASS_PATH = System.getProperty("java.class.path");

    private final Path home;
    private final Path root;

    SampleCheckout(Path home) throws IOException {
        this.home = home;
        root = home.resolve("checkout");
        write("pom.xml", """
                <project xmlns="http://maven.apache.org/POM/4.0.0">
                  <modules><module>sample</module><module>test</module></modules>
                  <properties><surefire.argLine>-Xmx64m -XX:TieredStopAtLevel=1</surefire.argLine></properties>
                </project>
                """);
        for (String module : List.of("sample", "test")) {
            write(module + "/pom.xml", "<project/>");
            write(module + "/target/unchecked/test-classpath", CLASS_PATH);
        }
        write("testing/target/unchecked/test-classpath", CLASS_PATH);
        addScript("bin/mvn", "! cat ../build-error 2>/dev/null");
    }

    /** Adds a test class. Its members can call {@code flag(NAME)}, which tests for a file in {@link #home}. */
    void addClass(String name, String members) throws IOException {
        addClass(name, "", members);
    }

    void addClass(String name, String annotations, String members) throws IOException {
        compile("sample", name, annotations, members);
    }

    /** As {@link #addClass}, for a class that the suite takes for one that starts a system of several processes. */
    void addSystemClass(String name, String members) throws IOException {
        // The name is divided, because the suite also searches this file for it.
        compile("test", name, "", "io.dbfs.test.harness." + "Deployment system;\n" + members);
    }

    private void compile(String module, String name, String annotations, String members) throws IOException {
        Path source =
                write(module + "/src/test/java/sample/" + name + ".java", """
                package sample;
                import static org.junit.jupiter.api.Assertions.*;
                import java.nio.file.*;
                import org.junit.jupiter.api.*;
                %s class %s {
                  static boolean flag(String name) { return Files.exists(Path.of("../..", name)); }
                  %s
                }
                """.formatted(annotations, name, members));
        Path classes = root.resolve(module + "/target/unchecked/test-classes");
        String[] arguments = {"-proc:none", "-cp", CLASS_PATH, "-d", classes.toString(), source.toString()};
        assertEquals(0, ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments));
    }

    /** Adds a shell script, which runs in the root of the checkout. */
    void addScript(String name, String commands) throws IOException {
        Files.setPosixFilePermissions(
                write(name, "#!/bin/sh\n" + commands + "\n"), PosixFilePermissions.fromString("rwx------"));
    }

    Path write(String name, String text) throws IOException {
        Path file = root.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }

    /** Runs shell commands in the checkout. They can use {@code $suite test}, {@code $suite verify} and so on. */
    Output run(String commands) {
        Shell.Result result = Shell.tryRun(
                root, Duration.ofMinutes(3), """
                export PATH=$PWD/bin:$PATH PYTHONPATH='%s' JAVA_HOME='%s' DBFS_TEST_RESULTS='%s/results' DBFS_TEST_SEED=
                suite='python3 -B -m suite'
                %s
                """.formatted(LIBRARY, System.getProperty("java.home"), home, commands));
        return new Output(result.status(), result.output());
    }

    record Output(int status, String text) {
        /** Returns what a user sees of a long run. */
        String end() {
            List<String> lines = text.lines().toList();
            return String.join("\n", lines.subList(Math.max(0, lines.size() - 20), lines.size())) + "\n";
        }
    }

    static void assertEnd(int status, Output output, String... parts) {
        assertEquals(status, output.status(), output::text);
        for (String part : parts) {
            assertTrue(output.end().contains(part), () -> "no \"" + part + "\" at the end of:\n" + output.text());
        }
    }
}
