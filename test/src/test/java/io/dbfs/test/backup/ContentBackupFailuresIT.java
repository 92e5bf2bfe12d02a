package io.dbfs.test.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.common.security.Credentials;
import io.dbfs.common.security.Role;
import io.dbfs.test.harness.Await;
import io.dbfs.test.harness.DbfsCommand.Result;
import io.dbfs.test.harness.Deployment;
import io.dbfs.test.harness.MetricsClient;
import io.dbfs.test.harness.ResticKey;
import io.dbfs.test.harness.ServerProcess;
import io.dbfs.test.harness.Shell;
import io.dbfs.test.harness.SmallDisks;
import io.dbfs.test.posix.libc.LibC;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Content backups with retention, exclusions and failures, with the restic that is on the PATH. Each test has its own target and directory. */
@Timeout(900)
final class ContentBackupFailuresIT {
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    @TempDir
    static Path scratch;

    private static BackupSite site;

    @BeforeAll
    @Timeout(900)
    static void start() throws IOException {
        site = new BackupSite(Deployment.start(Files.createDirectory(scratch.resolve("system")), 3, 3), scratch);
    }

    @AfterAll
    static void stop() {
        site.system().close();
    }

    private static void prepare(String name, String options) throws IOException {
        site.onMount("mkdir " + name + "; head -c 100000 /dev/urandom > " + name + "/first");
        site.addTarget(name, "--path /" + name + " " + options);
    }

    private static String backUp(String name) throws IOException {
        return site.json("backup run " + name).getAsJsonObject().get("id").getAsString();
    }

    private static void assertNothingIsLeft(String name) {
        assertEquals(0, site.system().status().getSnapshots().getCount());
        assertFalse(site.target(name).hasRunning());
        assertEquals("", Shell.run(scratch, "ls " + name + "/locks; fails grep -F " + scratch + "/run /proc/mounts"));
    }

    private static void assertRestorable(String name) throws IOException {
        site.dbfs("backup contents restore " + name + " --path /" + name + " --to /" + name + ".restored");
        site.onMount("diff -r " + name + " " + name + ".restored; fails compgen -G '.dbfs-restore-*'");
    }

    private static void awaitFinding(String text) {
        Await.until(
                "dbfs health reports " + text,
                PATIENCE,
                () -> site.attempt("health").out().contains(text));
    }

    @Test
    void theScheduleRunsOnceAndRetentionSparesOtherSnapshots() throws IOException, GeneralSecurityException {
        prepare(
                "kept",
                "--every 366d --keep-last 2 --keep-daily 0 --keep-weekly 0 --keep-monthly 0 --exclude *.tmp --exclude run --exclude a/**/b/c?");
        site.onMount(
                "cd kept; mkdir -p a/b/c1 run; touch x.tmp a/y.tmp a/b/c1/f a/b/c22 run/f; mkfifo p.tmp; ln p.tmp q.tmp");
        site.restic("kept", "backup password");
        List<BackupSite.Running> hosts =
                List.of(site.start("backup run kept --if-due"), site.start("backup run kept --if-due"));
        for (BackupSite.Running host : hosts) {
            Result result = host.await();
            assertEquals(0, result.status(), result::err);
        }
        assertEquals(1, site.target("kept").getRuns());
        assertFalse(site.target("kept").hasDueMillis());

        assertEquals(List.of(backUp("kept"), backUp("kept --compare")), site.backups("kept"));
        assertEquals(5, site.restic("kept", "list snapshots").lines().count());
        site.onMount("cd kept; rm -r *.tmp a/y.tmp a/b/c1 run");
        assertRestorable("kept");
        assertNothingIsLeft("kept");
        assertTrue(site.dbfs("status").contains("Content backups to kept: last good backup"));
        MetricsClient metrics =
                new MetricsClient(Credentials.load(site.system().security().of(Role.ADMIN)));
        List<String> samples = new ArrayList<>();
        for (String address : site.system().metrics()) {
            metrics.fetch(address)
                    .lines()
                    .filter(line -> line.matches("dbfs_content_backup_last_success_timestamp_seconds.*\"kept\".*"))
                    .forEach(samples::add);
        }
        assertEquals(
                List.of(site.target("kept").getLastSuccess().getTimeMillis() / 1000.0),
                samples.stream()
                        .map(line -> Double.valueOf(line.replaceFirst(".* ", "")))
                        .toList());
        site.dbfs("backup target set kept --keep-all");
        assertTrue(site.dbfs("backup target set kept --keep-last 10").contains("the last 10, 7 daily"));
    }

    @Test
    void anInterruptedOrKilledRunLeavesNothingAndTheNextOneContinues() throws IOException {
        prepare("killed", "");
        String first = backUp("killed");
        site.onMount("head -c 20000000 /dev/urandom > killed/large");
        site.dbfs("backup target set killed --limit-upload 64KiB");

        BackupSite.Running interrupted = startAndAwaitUpload("killed");
        ServerProcess leader = site.system().leadingSupernode();
        leader.kill();
        site.system().restart();
        assertTrue(site.target("killed").hasRunning());
        interrupted.process().destroy();
        BackupSite.assertFailure(interrupted.await(), "interrupted by a signal");
        assertNothingIsLeft("killed");

        BackupSite.Running killed = startAndAwaitUpload("killed");
        List<ProcessHandle> restic = killed.process().descendants().toList();
        killed.process().destroyForcibly();
        Await.until(
                "restic has exited",
                PATIENCE,
                () -> restic.stream()
                        .allMatch(process -> process.info().command().isEmpty()));
        awaitFinding("the backup process was killed");
        assertEquals(0, site.system().status().getSnapshots().getCount());

        site.dbfs("backup target set killed --limit-upload 0");
        assertEquals(List.of(first, backUp("killed")), site.backups("killed"));
        assertNothingIsLeft("killed");
        assertEquals(0, site.target("killed").getFailures());
        assertRestorable("killed");
    }

    private static BackupSite.Running startAndAwaitUpload(String name) throws IOException {
        String unfinished = "find " + name + "/data -name '*-tmp-*'";
        Shell.run(scratch, unfinished + " -delete");
        BackupSite.Running running = site.start("backup run " + name);
        Await.until(
                "restic uploads",
                PATIENCE,
                () -> !Shell.run(scratch, unfinished).isEmpty());
        return running;
    }

    @Test
    void aFullTargetKeepsItsBackups() throws IOException {
        SmallDisks disk = SmallDisks.mount(scratch, 8, List.of("full"));
        try (disk) {
            prepare("full", "");
            String first = backUp("full");
            site.onMount("head -c 30000000 /dev/urandom > full/large");
            site.fails("backup run full", "no space is left");
            assertNothingIsLeft("full");
            awaitFinding("no space is left");

            // restic 0.14 hangs if two slow uploads fail while the last pack waits for them.
            site.onMount("head -c 45000000 /dev/urandom > full/large");
            site.dbfs("backup target set full --limit-upload 1MiB");
            site.fails("backup run full", "no space is left");
            assertNothingIsLeft("full");

            site.onMount("rm full/large");
            site.dbfs("backup contents prune full");
            assertEquals(List.of(first, backUp("full")), site.backups("full"));
            assertRestorable("full");
        }
    }

    @Test
    void aMissingRepositoryAWrongPasswordAndDamageAreReported() throws IOException {
        prepare("broken", "");
        backUp("broken");
        Files.move(scratch.resolve("broken"), scratch.resolve("away"));
        site.fails("backup run broken", "there is no repository");
        assertFalse(Files.exists(scratch.resolve("broken")));
        Files.move(scratch.resolve("away"), scratch.resolve("broken"));

        Files.writeString(scratch.resolve("changed"), "battery staple");
        site.fails("backup target add again ./broken", "give its password");
        site.restic("broken", "key passwd --new-password-file changed");
        site.fails("backup run broken", "the password is wrong");
        assertNothingIsLeft("broken");
        ResticKey.weaken(scratch.resolve("broken"), scratch.resolve("changed"));
        site.dbfs("backup target set broken --password-file changed");
        assertEquals(
                1,
                site.json("backup contents verify broken")
                        .getAsJsonObject()
                        .get("complete")
                        .getAsInt());

        Shell.run(
                scratch,
                "pack=$(find broken/data -type f -size +90k); chmod u+w $pack; dd if=/dev/zero of=$pack bs=1 seek=500 count=16 conv=notrunc");
        site.fails("backup contents verify broken", "it is damaged");
        site.fails("backup contents restore broken --path /broken/first --to /broken/second", "partial files stay in");
        assertEquals("first\n", site.onMount("ls broken"));
        site.onMount("echo intact > broken/other");
        site.fails("backup run broken --compare", "it is damaged");
        site.fails("backup run broken", "it is damaged");
        String salvage = "backup contents restore broken --path /broken --to /rest --ignore-errors";
        if (LibC.isRoot()) {
            // The flag stops the first attempt after restic has finished.
            site.onMount("mkdir rest; chattr +a rest");
            assertNotEquals(0, site.attempt(salvage).status());
            site.onMount("test -L rest/.dbfs-restore-*/complete; chattr -a rest");
        }
        String output = site.fails(salvage, "missing or damaged");
        assertTrue(output.contains("damaged or missing: /broken/first"), output);
        assertEquals("intact\n", site.onMount("cat rest/other"));
        if (LibC.isRoot()) {
            // A command that is killed while it removes its staging directory may leave only the record of completion.
            String remainder = salvage.replace("/rest ", "/remainder ");
            site.onMount("mkdir remainder; chattr +a remainder");
            assertNotEquals(0, site.attempt(remainder).status());
            site.onMount("rm -r remainder/.dbfs-restore-*/errors; chattr -a remainder");
            site.fails(remainder, "missing or damaged");
        }
    }

    @Test
    void unreadableFilesAreNamedAndTheirBackupIsNotGood() throws IOException {
        prepare("lossy", "--keep-last 1 --keep-daily 0 --keep-weekly 0 --keep-monthly 0");
        String good = backUp("lossy");
        site.onMount("seq -f 'doomed %g' 200000 > lossy/lost; echo new > lossy/second; sync lossy");
        Shell.run(scratch, "grep -rlF --include='*.chunk' 'doomed 1' system/main?/chunks | xargs rm");

        site.fails("backup run lossy", "these paths are unreadable: /lossy/lost;");
        assertEquals(good, site.target("lossy").getLastSuccess().getId());
        assertNothingIsLeft("lossy");
        List<String> backups = site.backups("lossy");
        assertEquals(good, backups.get(0));
        String output = site.fails(
                "backup contents restore lossy --path /lossy --to /salvaged --backup " + backups.get(1),
                "missing or damaged");
        assertTrue(output.contains("not in the backup: /lossy/lost"), output);
        assertEquals("first\nsecond\n", site.onMount("ls salvaged; rm lossy/lost lossy/second"));
        assertRestorable("lossy");
    }

    @Test
    void aRestoreThatRunsOutOfSpaceFailsAndCanBeRepeated() throws IOException {
        prepare("repeated", "");
        site.onMount("head -c 30000000 /dev/urandom > repeated/large; mkdir tight");
        backUp("repeated");
        site.dbfs("quota set /tight --bytes 1MiB");
        String restore = "backup contents restore repeated --path /repeated --to /tight";
        String refused = site.fails(restore, "EDQUOT");
        assertFalse(refused.contains("damaged"), refused);
        assertEquals("", site.onMount("ls tight"));
        site.dbfs("quota remove /tight");
        site.dbfs(restore);
        site.onMount("diff -r repeated tight");
    }

    @Test
    void aKilledRestoreIsRepeated() throws IOException {
        prepare("resumed", "");
        site.onMount("cd resumed; seq 3000 | xargs touch");
        backUp("resumed");
        BackupSite.Running restore =
                site.start("backup contents restore resumed --path /resumed --to /resumed.restored");
        Await.until(
                "restic writes",
                PATIENCE,
                () -> !site.onMount("echo; test -d .dbfs-restore-*/tree/resumed")
                        .isEmpty());
        restore.process().destroyForcibly().onExit().join();
        site.onMount("test ! -e resumed.restored");
        assertRestorable("resumed");
    }

    @Test
    void pathsThatAreTooLongAreNamedAndDoNotPreventARestore() throws IOException {
        prepare("deep", "");
        site.onMount("cd deep; for level in {1..85}; do name=$(printf %050d $level); mkdir $name; cd -P $name; done");
        assertTrue(site.fails("backup run deep", "it is incomplete").contains("its path is longer"));
        site.fails(
                "backup contents restore deep --path /deep --to /shallow --backup "
                        + site.backups("deep").get(0),
                "missing or damaged");
        site.onMount("cmp deep/first shallow/first; rm -r deep shallow");
    }
}
