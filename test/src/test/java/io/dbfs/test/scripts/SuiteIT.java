package io.dbfs.test.scripts;

import static io.dbfs.test.scripts.SampleCheckout.INTERRUPT;
import static io.dbfs.test.scripts.SampleCheckout.assertEnd;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.dbfs.daemon.process.User;
import io.dbfs.test.scripts.SampleCheckout.Output;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands scripts/test and scripts/explore, on a {@link SampleCheckout}. */
final class SuiteIT {
    @TempDir
    Path home;

    private SampleCheckout checkout;

    @BeforeEach
    void createCheckout() throws IOException {
        checkout = new SampleCheckout(home);
        checkout.addClass("GoodTest", "@Test void works() {}");
    }

    @Test
    void theGateOmitsSlowTestsAndCountsSkippedOnesByReason() throws IOException {
        checkout.addClass("MixedTest", """
                @Test @Tag("slow") void slow() {}
                @Test @Tag("long") void endless() { fail(); }
                @Test void needsRoot() { Assumptions.assumeTrue(false, "not root"); }
                """);
        checkout.addClass("ProcessIT", "@Test void works() {}");

        Output gate = checkout.run("$suite test");

        assertEnd(0, gate, " 1  not root\n", "some were skipped", "\n1 passed, 0 failed, 1 skipped\n");
        assertEnd(0, checkout.run("$suite test --all"), "\n3 passed, 0 failed, 1 skipped\n");
        assertEnd(0, checkout.run("$suite test"), "GoodTest: 1 passed");
        assertEnd(1, checkout.run("$suite test --only 'Mixed*#need*'"), "FAILED (no test ran)");
    }

    @Test
    void theEndNamesEveryFailureAndEveryJvmThatDied() throws IOException {
        checkout.addClass("AbortTest", "@Test void halts() { Runtime.getRuntime().halt(134); }");
        checkout.addClass("BadTest", "@Test void fails() { fail(\"first line\\nsecond line\"); }");
        checkout.addClass("ExitTest", "@Test void exits() { System.exit(0); }");
        checkout.addClass("FullTest", "@Test void fills() { assertNotNull(new long[100_000_000]); }");
        checkout.addClass("SetupTest", """
                @BeforeAll static void start() { throw new IllegalStateException("no server"); }
                @Test void never() {}
                """);

        assertEnd(
                1,
                checkout.run("$suite test --seed 7"),
                "FAILED AbortTest halts: the test JVM was killed by SIGABRT\n",
                "FAILED BadTest fails: first line\n",
                "FAILED ExitTest exits: the test JVM exited with status 0\n",
                "FAILED FullTest fills: the test JVM exited with status 3: Terminating due to java.lang.OutOfMemoryError",
                "FAILED SetupTest (setup or teardown): java.lang.IllegalStateException: no server\n",
                "To repeat it: scripts/test --seed 7 --only sample.AbortTest,sample.BadTest,",
                "\n1 passed, 5 failed, 0 skipped\n");
    }

    @Test
    void manyFailuresOfOneClassDoNotHideThoseOfAnother() throws IOException {
        checkout.addClass("BadTest", "@Test void fails() { fail(\"once\"); }");
        checkout.addClass("WorseTest", "@RepeatedTest(50) void fails() { fail(\"always\"); }");

        assertEnd(1, checkout.run("$suite test"), "FAILED BadTest fails: once\n", "50 of 50: always\n");
    }

    @Test
    void aFailedBuildShowsTheErrorsOfTheCompiler() throws IOException {
        Files.writeString(home.resolve("build-error"), "[ERROR] A.java:[1,2] no symbol\n" + "[INFO] more\n".repeat(50));

        assertEnd(1, checkout.run("$suite test"), "[ERROR] A.java:[1,2] no symbol\nFAILED: the build failed");
    }

    @Test
    void anOptionThatMavenDoesNotKnowIsWrongUsage() throws IOException {
        Files.writeString(
                home.resolve("build-error"), "Unable to parse command line options: Unrecognized option: --bogus\n");

        assertEnd(2, checkout.run("$suite test --bogus"), "--bogus: not an option of scripts/test or of Maven");
    }

    @Test
    void aRunThatBuildsOnlySomeModulesIsNotRecorded() {
        assertEnd(0, checkout.run("$suite test --all -pl sample"), "\n1 passed, 0 failed");
        assertEnd(1, checkout.run("$suite test --status"), "scripts/test --all  not run\n");

        assertEnd(0, checkout.run("$suite test --all --offline"), "\n1 passed, 0 failed");
        assertEnd(1, checkout.run("$suite test --status"), " included in --all\n", "--all  passed: 1 passed");
    }

    @Test
    void selectionsOfTheSameClassAddUp() throws IOException {
        checkout.addClass("ThreeTest", "@Test void a() {} @Test void b() {} @Test void c() {}");

        assertEnd(0, checkout.run("$suite test --only 'ThreeTest#a,ThreeTest#b'"), "\n2 passed");
        assertEnd(0, checkout.run("$suite test --only 'ThreeTest,ThreeTest#b'"), "\n3 passed");
    }

    @Test
    void anEmptySelectionFailsEvenWithATimeLimit() {
        assertEnd(1, checkout.run("$suite test --only 'GoodTest#no' --minutes 9"), "no test matches GoodTest#no;");
        assertEnd(1, checkout.run("$suite test --tag lnog --minutes 9"), "no test matches lnog;");
        assertEnd(2, checkout.run("$suite test --only GoodTets"), "such as GoodTest");
    }

    @Test
    void anInterruptedRunContinuesInAnotherCloneAndKeepsItsFailures() throws IOException {
        checkout.addClass("BadTest", "@Test void fails() { fail(\"wrong\"); }");
        checkout.addClass("LateTest", """
                @Test void waits() throws Exception {
                  if (flag("block")) {
                    while (!Files.readString(Path.of("../../output")).contains("GoodTest")) Thread.onSpinWait();
                    Files.createFile(Path.of("../../blocked"));
                    Thread.currentThread().join();
                  }
                }
                """);
        assertEnd(0, checkout.run(INTERRUPT.formatted("$suite test --all >../output")));
        assertEnd(1, checkout.run("$suite test --status"), "1 passed, 1 failed, 0 skipped; 1 classes not run");

        Output continued = checkout.run("cp -a . ../clone && cd ../clone && $suite test --all");

        assertEnd(1, continued, "LateTest: 1 passed", "FAILED BadTest fails: wrong", "\n2 passed, 1 failed");
        assertFalse(continued.text().contains("GoodTest"), continued::text);
    }

    @Test
    void failuresAreRepeatedAloneAlsoAfterAChangeAndStayVisible() throws IOException {
        checkout.addClass("FlakyTest", "@Test void varies() { assertTrue(flag(\"lucky\"), \"unlucky\"); }");
        assertEnd(1, checkout.run("$suite test --all"), "To repeat it: scripts/test --failed\n");
        checkout.write("notes", "another tree");
        assertEnd(1, checkout.run("$suite test --status"), "scripts/test --all  not run\n");

        assertEnd(1, checkout.run("$suite test --failed"), "\n0 passed, 1 failed, 0 skipped\n");
        assertEnd(0, checkout.run("touch ../lucky; $suite test --failed"), "\n1 passed, 0 failed, 0 skipped\n");
        assertEnd(0, checkout.run("$suite test --all"), "continuing", "\n2 passed, 0 failed, 0 skipped\n");

        assertEnd(1, checkout.run("$suite test --status"), "FlakyTest passed, but has also failed on this tree");
    }

    @Test
    void anIsolatedClassRunsBesideTheModulesAndBeforeTheOtherSystems() throws IOException {
        checkout.addClass("BusyIT", "@org.junit.jupiter.api.parallel.Isolated", """
                @Test void outlastsTheModules() throws Exception {
                  io.dbfs.test.harness.Await.until(
                      "the modules have finished",
                      java.time.Duration.ofMinutes(2),
                      () -> Files.readString(Path.of("../../output")).contains("GoodTest"));
                }
                """);
        checkout.addSystemClass("QuietIT", """
                @Test void isLast() throws Exception {
                  assertTrue(Files.readString(Path.of("../../output")).contains("BusyIT"));
                }
                """);

        assertEnd(0, checkout.run("$suite test --all >../output; cat ../output"), "\n3 passed, 0 failed, 0 skipped\n");
    }

    @Test
    void theCompleteSuiteRunsThreeSystemsAtEqualPriorityAfterTheModules() throws IOException {
        assumeTrue(User.isRoot(), "namespaces need root");
        for (String name : List.of("FirstIT", "SecondIT", "ThirdIT")) {
            checkout.addSystemClass(name, """
                    @Test void meetsTheOthers() throws Exception {
                      Files.write(Path.of("../..", "%s"), new ProcessBuilder("nice").start().getInputStream().readAllBytes());
                      io.dbfs.test.harness.Await.until(
                          "all run",
                          java.time.Duration.ofMinutes(2),
                          () -> flag("FirstIT") && flag("SecondIT") && flag("ThirdIT"));
                    }
                    """.formatted(name));
        }

        assertEnd(0, checkout.run("$suite test --all"), "\n4 passed, 0 failed, 0 skipped\n");
        assertEnd(0, checkout.run("cmp ../FirstIT ../SecondIT && cmp ../FirstIT ../ThirdIT"));
    }

    @Test
    void eachSystemHasItsOwnRunDirectoryMountTableAndPorts() throws IOException {
        assumeTrue(User.isRoot(), "namespaces need root");
        for (String name : List.of("FirstIT", "SecondIT")) {
            checkout.addClass(name, """
                    @Test void isAlone() throws Exception {
                      Files.createFile(Path.of("/run/dbfs/taken"));
                      String mount = "! grep dbfs-sample /proc/mounts && mount -t tmpfs dbfs-sample /mnt";
                      assertEquals(0, new ProcessBuilder("sh", "-c", mount).start().waitFor());
                      assertEquals(1, java.net.NetworkInterface.networkInterfaces().count());
                      System.out.println(Files.readSymbolicLink(Path.of("/proc/self/ns/net")));
                    }
                    """);
        }

        assertEnd(0, checkout.run("$suite test --all"), "\n3 passed, 0 failed, 0 skipped\n");
        assertEnd(0, checkout.run("! grep -F \"$(readlink /proc/self/ns/net)\" target/tests/logs/*"));
    }

    @Test
    void exploreStopsAPartThatOutlastsItsTime() throws IOException {
        checkout.addScript("scripts/system-tests/fuzz", "exec sleep infinity");
        checkout.addScript("scripts/system-tests/soak", "echo \"dbfs: differs with seed $2\"; exit 1");

        assertEnd(
                1, checkout.run("$suite explore --minutes 0.3 --seed 5 soak"), "status 1: dbfs: differs with seed 5\n");
        assertEnd(0, checkout.run("$suite explore --minutes 0.01 fuzz"), "time limit reached");
    }

    @Test
    void theThrasherMayOverrunWithoutShorteningTheLaterParts() throws IOException {
        checkout.addScript("scripts/system-tests/thrash", "touch ../late; until [ -e ../seen ]; do sleep 0.05; done");
        assertEnd(0, exploreWithOverrun(9), "\n2 passed, 0 failed");
        assertEquals("2 5\n", Files.readString(home.resolve("soak-arguments")));
    }

    @Test
    void theThrasherIsStoppedAfterItsGracePeriod() throws IOException {
        checkout.addScript("scripts/system-tests/thrash", "touch ../late; exec sleep infinity");
        assertEnd(0, exploreWithOverrun(11), "time limit reached", "\n1 passed, 0 failed, 1 unfinished");
        assertEquals("2 5\n", Files.readString(home.resolve("soak-arguments")));
    }

    /** The thrasher gets 10 of 18 minutes. */
    private Output exploreWithOverrun(int minutes) throws IOException {
        checkout.addScript("scripts/system-tests/soak", "echo $@ >../soak-arguments");
        return runWithClock(10 + minutes, "explore --minutes 18 --seed 5 thrasher soak");
    }

    /** The clock stands at 0 until the file {@code late} exists, and then at the given minute. */
    private Output runWithClock(int minute, String command) throws IOException {
        checkout.write("late.py", """
                import pathlib, runpy, subprocess, time
                def clock() -> float:
                    if not pathlib.Path("../late").exists():
                        return 0
                    pathlib.Path("../seen").touch()
                    return %d * 60
                time.monotonic = clock
                runpy.run_module("suite", run_name="__main__")
                """.formatted(minute));
        return checkout.run("python3 -B late.py " + command);
    }

    @Test
    void aClassThatTheTimeLimitInterruptsKeepsItsFailures() throws IOException {
        checkout.addClass("EndlessTest", "@TestMethodOrder(MethodOrderer.MethodName.class)", """
                @Test void fails() { fail("wrong"); }
                @Test void waits() throws Exception {
                  Files.createFile(Path.of("../../late"));
                  Thread.currentThread().join();
                }
                """);

        assertEnd(
                1,
                runWithClock(2, "test --only EndlessTest --minutes 1"),
                "FAILED EndlessTest fails: wrong\n",
                "\n0 passed, 1 failed, 0 skipped\n");
    }

    @Test
    void aPartInWhichNoClassFinishedHasNotPassed() throws IOException {
        checkout.addClass("EndlessTest", "@Test void waits() throws Exception { Thread.currentThread().join(); }");
        checkout.addScript("scripts/test", "exec python3 -B -m suite test --only EndlessTest --minutes 0.01");

        assertEnd(
                0,
                checkout.run("$suite explore --minutes 2 long"),
                "time limit reached",
                "\n0 passed, 0 failed, 1 unfinished");
    }

    @Test
    void aClosedOutputEndsTheCommandWithoutATraceback() {
        String closedPipe = "mkfifo ../pipe && exec 3<>../pipe 4>../pipe 3<&-";

        Output output = checkout.run(closedPipe + "; $suite test --status >&4");

        assertEquals(new Output(141, ""), output);
    }

    @Test
    void theCheckOfTheArgumentsNamesTheCauseAndTheRemedy() {
        Map.of(
                        "$suite --check test all", "all: not an option; use --all",
                        "$suite --check test --stauts", "--stauts: not an option; use --status",
                        "$suite --check test --only GoodTest BadTest", "use --only GoodTest,BadTest",
                        "$suite --check test --only GoodTest,", "GoodTest,: a class name is missing",
                        "$suite --check test --failed --shuffle", "cannot be combined with --shuffle",
                        "DBFS_TEST_SEED=5 $suite --check test --failed", "cannot be combined with DBFS_TEST_SEED",
                        "DBFS_TEST_SEED=x $suite --check test", "DBFS_TEST_SEED: x is not an integer",
                        "$suite --check test --minutes 1000000", "not a positive number below 1000000",
                        "$suite --check explore 10", "for example: scripts/explore --minutes 30")
                .forEach((command, message) -> assertEnd(2, checkout.run(command), message));
        assertEnd(0, checkout.run("$suite --check test --failed --offline --fail-fast --settings settings.xml"));
    }

    @Test
    void wrongUsageGetsOneLine() {
        for (String command : List.of(
                "test --only NoSuchTest",
                "--check test --only NoSuchTest",
                "test --seed x",
                "test GoodTest",
                "test --failed --seed 1",
                "test --status --all",
                "verify nothing",
                "verify --status",
                "explore",
                "explore --minutes 0",
                "explore --minutes 5 nothing")) {
            Output output = checkout.run("$suite " + command);
            assertEquals(2, output.status(), output::text);
            assertEquals(1, output.text().lines().count(), output::text);
        }
    }
}
