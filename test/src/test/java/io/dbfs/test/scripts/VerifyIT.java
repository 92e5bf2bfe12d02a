package io.dbfs.test.scripts;

import static io.dbfs.test.scripts.SampleCheckout.INTERRUPT;
import static io.dbfs.test.scripts.SampleCheckout.assertEnd;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The command scripts/verify, on a {@link SampleCheckout}. */
final class VerifyIT {
    @TempDir
    Path home;

    private SampleCheckout checkout;

    @BeforeEach
    void createCheckout() throws IOException {
        checkout = new SampleCheckout(home);
        checkout.addClass("GoodTest", "@Test void works() {}");
    }

    @Test
    void verifyContinuesRepeatsFailuresAndIsPartOfTheStatus() throws IOException {
        addSteps();
        checkout.addScript(
                "scripts/system-tests/kubernetes-test",
                "test ! -e ../block || { touch ../blocked; exec sleep 60; }; echo 'dbfs: no kubelet'; exit 77");
        checkout.addScript("scripts/system-tests/sdks", "test -e ../lucky || { echo 'dbfs: no wheel'; exit 1; }");
        assertEnd(0, checkout.run(INTERRUPT.formatted("$suite verify")));
        assertEnd(1, checkout.run("$suite test --status"), "passed: ", "FAILED: sdks\n", "run: kubernetes helm\n");

        assertEnd(
                1,
                checkout.run("$suite verify"),
                "skipped (no kubelet)",
                "FAILED sdks (scripts/system-tests/sdks): status 1: dbfs: no wheel\n");
        assertEnd(0, checkout.run("touch ../lucky; $suite verify --failed"), "\n1 passed, 0 failed");
        assertEquals("1\n", checkout.run("grep -c s3 ../ran").text());
    }

    @Test
    void verifyRunsNoStepIfTheBuildFails() throws IOException {
        addSteps();
        checkout.addScript("scripts/lib/archive-classes", "echo 'dbfs: the build failed'; exit 1");

        assertEnd(1, checkout.run("$suite verify"), "FAILED build ", "dbfs: the build failed\n");
        assertEnd(0, checkout.run("test ! -e ../ran"));
    }

    @Test
    void verifyOverlapsStepsUnlessBothUseThePortsOfTheHost() throws IOException {
        assumeTrue(checkout.run("unshare --net --pid --fork true").status() == 0, "not root: cannot create namespaces");
        addSteps();
        checkout.addScript(
                "scripts/system-tests/s3",
                "timeout 60 sh -c 'until [ -e ../ran ]; do sleep 0.05; done' && echo s3 >>../ran");

        assertEnd(0, checkout.run("$suite verify s3 sdks nfs"), "\n3 passed, 0 failed");
        assertEquals("nfs\ns3\nsdks\n", checkout.run("cat ../ran").text());
    }

    @Test
    void verifyRunsTheQuickStartBesideTheUpgrade() throws IOException {
        assumeTrue(checkout.run("unshare --net --pid --fork true").status() == 0, "not root: cannot create namespaces");
        addSteps();
        checkout.addScript(
                "scripts/system-tests/upgrade",
                "timeout 60 sh -c 'until grep -q systemd-test ../ran; do sleep 0.05; done' && echo $1 >>../ran");

        assertEnd(0, checkout.run("$suite verify nfs upgrade quickstart"), "\n3 passed, 0 failed");
        assertEquals(
                "nfs\nsystemd-test\n0.1.0\n0.2.0\n0.3.0\n",
                checkout.run("cat ../ran").text());
    }

    @Test
    void theStepsOfVerifyShareADirectoryUntilTheRunEnds() throws IOException {
        addSteps();
        checkout.addScript("scripts/system-tests/s3", "touch \"$DBFS_VERIFY_SHARED/package\"");
        checkout.addScript("scripts/system-tests/sdks", "ls \"$DBFS_VERIFY_SHARED/package\" >../shared");

        assertEnd(0, checkout.run("$suite verify s3 sdks"), "\n2 passed, 0 failed");
        assertEnd(0, checkout.run("test ! -e \"$(cat ../shared)\""));
    }

    @Test
    void verifyRemovesTheSharedDirectoryOfAKilledRunButNotOfARunningOne() throws IOException {
        addSteps();
        checkout.run("mkdir -p target/verify/shared.other/package");

        assertEnd(
                0,
                checkout.run("flock --shared target/verify/lock $suite verify nfs && ls target/verify/shared.other"));
        assertEnd(0, checkout.run("$suite verify nfs && test ! -e target/verify/shared.other"));
    }

    @Test
    void verifyOfBackupsIncludesTheLossOfASite() throws IOException {
        addSteps();

        assertEnd(0, checkout.run("$suite verify backups"), "\n2 passed, 0 failed");
        assertEquals("backups\nsystemd-test\n", checkout.run("sort ../ran").text());
    }

    /** Each step only notes that it has run. */
    private void addSteps() throws IOException {
        String scripts = "s3 backups sdks programs nfs samba migration hosts upgrade packages-test machines"
                + " systemd-test container-test";
        for (String name : scripts.split(" ", -1)) {
            checkout.addScript("scripts/system-tests/" + name, "echo " + name + " >>../ran");
        }
        checkout.addScript("scripts/test", "true");
        checkout.addScript("scripts/lib/archive-classes", "true");
    }
}
