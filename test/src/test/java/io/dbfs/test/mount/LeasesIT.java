package io.dbfs.test.mount;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.test.harness.Await;
import io.dbfs.test.harness.DbfsCommand;
import io.dbfs.test.harness.Deployment;
import io.dbfs.test.harness.MountProcess;
import io.dbfs.test.harness.ServerProcess;
import io.dbfs.test.harness.Shell;
import io.dbfs.testing.Concurrently;
import io.dbfs.testing.Seeds;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Real programs on mounts with directory leases. {@code -Ddbfs.lease.rounds} sets the length of the long test. */
final class LeasesIT {
    @TempDir
    Path scratch;

    @BeforeEach
    void prepare() throws IOException {
        NumberedFiles.prepare(scratch);
    }

    /** One system for all, because its start costs more than they do. */
    @Test
    void otherMountsSeeWhatProgramsHaveDone() throws Exception {
        try (Deployment system = Deployment.start(scratch, 1, 2);
                MountProcess other = system.anotherMount("other", "sync")) {
            aCopiedRepositoryIsWhole(system.mount(), other.path());
            anArchiveIsSeenInOrderWhileItIsExtracted(system.mount(), other.path());
            new LeaseRound(system, other.path(), scratch, LeaseRound.Program.RENAMES)
                    .run(LeaseRound.Failure.MOUNT_KILLED, 300);
            aSynchronousMountLosesNothing(other, system.mount());
        }
    }

    private static void aCopiedRepositoryIsWhole(Path holder, Path other) {
        Shell.run(holder, """
                mkdir origin && cd origin
                for copy in a b c; do mkdir $copy; tar -C /usr/share -c common-licenses | tar -C $copy -x; done
                git init -q && git add . && git -c user.name=t -c user.email=t@t commit -qm all
                git clone -q . ../clone && cp -a ../clone ../copy && rm -rf ../clone
                """);
        Shell.run(other, """
                test ! -e clone && cd copy && git fsck && test -z "$(git status --porcelain)" && diff -r c/common-licenses /usr/share/common-licenses
                """);
    }

    private void anArchiveIsSeenInOrderWhileItIsExtracted(Path holder, Path other) throws IOException {
        Shell.run(holder, "git init -q extracted");
        CompletableFuture<String> tar =
                Concurrently.supply(() -> Shell.run(holder, "tar -C extracted -xf '" + scratch + "/origin.tar'"));
        do {
            for (String reader :
                    List.of("ls -R", "find .", "grep -rc 1 . || test $? = 1", "git status --porcelain -uall")) {
                NumberedFiles.requirePrefixes(Shell.run(other.resolve("extracted"), reader));
            }
        } while (!tar.isDone());
        assertEquals("", tar.join());
        assertEquals(NumberedFiles.COUNT, NumberedFiles.requirePrefix(other.resolve("extracted"), true));
    }

    private static void aSynchronousMountLosesNothing(MountProcess synchronous, Path other) {
        Shell.run(
                synchronous.path(),
                "mkdir closed; for i in {1..20}; do echo $i >closed/$i; done; touch closed/empty; kill -9 "
                        + synchronous.process().pid());
        Shell.run(other, "cat closed/{1..20} closed/empty | cmp - <(seq 20)");
    }

    @Test
    @Tag("long")
    void aMountIsNotUnmountedBeforeItsChangesAreDurable() throws Exception {
        try (Deployment system = Deployment.start(scratch, 1, 2);
                MountProcess holder = system.anotherMount("holder")) {
            ServerProcess node = system.followingNode();
            String helper =
                    "'%s' '%s'".formatted(Path.of("../scripts/umount.dbfs").toAbsolutePath(), holder.path());
            Shell.run(
                    holder.path(),
                    "mkdir new && cd new && echo 1 >first && sync . && kill -STOP " + node.pid() + " && echo 2 >last");

            DbfsCommand.Result refused = DbfsCommand.run("umount", holder.path().toString());
            Shell.run(scratch, "! " + helper + " 2>refusal && grep -q 'still mounted' refusal");
            node.resume();

            assertEquals(1, refused.status(), refused::toString);
            assertTrue(refused.err().contains("still mounted"), refused::toString);
            assertEquals(0, DbfsCommand.run("umount", holder.path().toString()).status());
            Shell.run(system.mount(), "grep -qx 2 new/last");
        }
    }

    @Test
    @Tag("long")
    @Timeout(value = 2, unit = TimeUnit.HOURS)
    void whateverFailsAPrefixRemainsWithAllThatWasSynced() throws Exception {
        long seed = Seeds.ofRun();
        System.out.println("seed " + seed);
        SplittableRandom random = new SplittableRandom(seed);
        LeaseRound.Program[] programs = LeaseRound.Program.values();
        LeaseRound.Failure[] failures = LeaseRound.Failure.values();
        try (Deployment system = Deployment.start(scratch, 3, 3);
                MountProcess other = system.anotherMount("other")) {
            // Their numbers have no common divisor, so each program meets each failure.
            for (int round = 0;
                    round < Integer.getInteger("dbfs.lease.rounds", 2 * programs.length * failures.length);
                    round++) {
                new LeaseRound(system, other.path(), scratch, programs[round % programs.length])
                        .run(failures[round % failures.length], random.nextInt(100, 600));
            }
            // The contents that killed mounts had stored ahead of their names are kept for a day.
            Await.until(
                    "all other contents are collected",
                    Duration.ofMinutes(10),
                    () -> system.status().getReleasesPending() == 0
                            && system.dbfs("fsck").status() == 0);
        }
    }
}
