package io.dbfs.test.scripts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.test.harness.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The summary that scripts/test prints after a run, and its exit status. */
final class SummaryTest {
    private static final Path SCRIPT = Path.of("").toAbsolutePath().resolveSibling("scripts/lib/summarize_tests.py");
    private static final String PASSED = "<testcase classname='io.dbfs.GoodTest' name='works' time='0.1'/>";

    @TempDir
    Path scratch;

    @Test
    void allTestsPassedMeansThatNoneWasSkipped() throws IOException {
        assertSummary(0, "all tests passed: 1 passed, 0 failed, 0 skipped", summarize(0, PASSED));
    }

    @Test
    void skippedTestsAreCountedByReason() throws IOException {
        Shell.Result result = summarize(0, PASSED + """
                <testcase classname='io.dbfs.A' name='a' time='0'><skipped message='not root: skipped'/></testcase>
                <testcase classname='io.dbfs.A' name='b' time='0'><skipped type='org.opentest4j.TestAbortedException'
                  >org.opentest4j.TestAbortedException: Assumption failed: not root: skipped
                  at io.dbfs.A</skipped></testcase>
                """);
        assertSummary(0, " 2  not root: skipped\n", result);
        assertSummary(0, "1 passed, 0 failed, 2 skipped", result);
        assertFalse(result.output().contains("all tests passed"), result::output);
    }

    @Test
    void aFailurePrintsTheCommandThatRepeatsIt() throws IOException {
        String failed = "<testcase classname='io.dbfs.BadIT' name='fails' time='1'><failure/></testcase>";
        assertSummary(1, "To repeat it: scripts/test --all --seed 7 --only io.dbfs.BadIT\n", summarize(0, failed));
    }

    @Test
    void aFailedBuildFailsTheRun() throws IOException {
        Shell.Result result = summarize(1, PASSED);
        assertSummary(1, "FAILED (the build failed", result);
        assertSummary(1, "Errors of the build:\n[ERROR] the fork has crashed\n", result);
    }

    @Test
    void aRunWithoutTestsFails() throws IOException {
        assertSummary(1, "FAILED (no test ran)", summarize(0, ""));
    }

    @Test
    void theSlowestClassesOfALargeSuiteAreListed() throws IOException {
        String cases = IntStream.rangeClosed(1, 3000)
                .mapToObj(i -> "<testcase classname='io.dbfs.Test%d' name='a' time='%d.5'/>".formatted(i, i))
                .collect(Collectors.joining());
        assertSummary(0, "classes:\n 3000.5 s  io.dbfs.Test3000\n 2999.5 s  io.dbfs.Test2999\n", summarize(0, cases));
    }

    private Shell.Result summarize(int buildStatus, String cases) throws IOException {
        Path reports = Files.createDirectories(scratch.resolve("module/target/failsafe-reports"));
        Files.writeString(reports.resolve("TEST-all.xml"), "<testsuite>" + cases + "</testsuite>");
        Files.writeString(
                scratch.resolve("log"), "[ERROR] of a test\n[INFO] BUILD FAILURE\n[ERROR] the fork has crashed\n");
        return Shell.tryRun(
                scratch,
                Duration.ofMinutes(1),
                "python3 '%s' --build-status %d --build-log log --seconds 1 -- scripts/test --all --seed 7"
                        .formatted(SCRIPT, buildStatus));
    }

    private static void assertSummary(int status, String part, Shell.Result result) {
        assertEquals(status, result.status(), result::output);
        assertTrue(result.output().contains(part), result::output);
    }
}
