package io.dbfs.test.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.test.harness.Await;
import io.dbfs.test.harness.DbfsCommand.Result;
import io.dbfs.test.harness.Deployment;
import io.dbfs.test.harness.Shell;
import io.dbfs.test.posix.libc.LibC;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Restores content backups, with the restic that is on the PATH. */
@Timeout(900)
final class ContentRestoreIT {
    private static final String RESTORE = "backup contents restore ./vault --password-file password";

    @TempDir
    static Path scratch;

    private static String files;
    private static String portableFiles;
    private static String deepFiles;
    private static String settings;

    @BeforeAll
    @Timeout(900)
    static void backUpAndLoseASystem() throws IOException {
        Assumptions.assumeTrue(LibC.isRoot(), "needs root");
        try (Deployment lost = Deployment.startOnSeparateHosts(Files.createDirectory(scratch.resolve("lost")), 3)) {
            BackupSite site = new BackupSite(lost, scratch);
            BackupSite.tree("create", lost.mount());
            for (String command : List.of(
                    "quota set /projects --bytes 1GiB --inodes 500",
                    "quota set --user 1001 --bytes 2GiB",
                    "policy set /projects/deep --replicas 3 --class ssd --move-to hdd --after 7d --recursive",
                    "policy set /projects --replicas 1 --erasure off --yes",
                    "export create team --path /projects/deep --ro --from 10.0.0.0/8",
                    "user add app --uid 1001 --gid 1002",
                    "snapshot schedule --daily 9")) {
                site.dbfs(command);
            }
            String secret =
                    site.json("user s3-key app").getAsJsonObject().get("secret").getAsString();
            site.addTarget("vault", "");
            site.dbfs("backup run vault");
            site.onMount("echo more >> projects/size-100000");
            assertEquals(
                    1,
                    site.json("backup run vault")
                            .getAsJsonObject()
                            .get("files_read")
                            .getAsInt());
            String manifest = site.restic("vault", "dump --tag dbfs-settings latest /dbfs-settings.json");
            assertTrue(
                    manifest.contains("\"name\": \"app\"") && !manifest.contains(secret) && !manifest.contains("horse"),
                    manifest);
            Shell.run(scratch, "fails grep -rl 'correct horse' lost/supernode1* lost/security");
            files = BackupSite.tree("describe", lost.mount());
            portableFiles = BackupSite.tree("portable", lost.mount());
            deepFiles = BackupSite.tree("describe", lost.mount().resolve("projects/deep"));
            settings = settings(site);
        }
    }

    private static String settings(BackupSite site) throws IOException {
        StringBuilder text =
                new StringBuilder(site.dbfs("export list") + site.dbfs("snapshot schedule") + site.dbfs("quota list"));
        for (String path : List.of("/", "/projects", "/projects/empty", "/projects/deep", "/projects/deep/er")) {
            text.append(site.dbfs("policy show " + path));
        }
        return text
                + site.dbfs("user list --json")
                        .lines()
                        .filter(line -> line.matches(".*\"(name|uid|gid)\".*"))
                        .toList()
                        .toString();
    }

    @Test
    void aNewSystemGetsEveryFileAndSetting(@TempDir Path directory) throws IOException {
        try (Deployment system = Deployment.startOnSeparateHosts(directory, 3)) {
            BackupSite site = new BackupSite(system, scratch);
            Result result = site.attempt(RESTORE);
            assertEquals("0 ", result.status() + " " + result.err());
            system.remount();
            assertEquals(files, BackupSite.tree("describe", system.mount()));
            assertEquals(settings, settings(site));
            site.dbfs("user remove app");
            assertEquals(
                    0,
                    site.json(RESTORE + " --settings-only")
                            .getAsJsonObject()
                            .get("skipped_settings")
                            .getAsInt());
            assertEquals(settings, settings(site));
            // The files in /projects are older than its policy of one replica, and have kept two.
            Await.until(
                    "every file survives the loss of a node",
                    Duration.ofMinutes(1),
                    () -> Stream.of("main1", "main2", "main3").allMatch(node -> {
                        String forecast = system.dbfs("whatif", "--lose", node).out();
                        return forecast.contains("no file is lost");
                    }));
            site.fails(RESTORE, "/ is not empty");
            site.dbfs("fsck");
        }
    }

    @Test
    void plainResticRestoresTheSameFiles(@TempDir Path directory) {
        Shell.run(scratch, "restic --no-cache -p password -r vault restore latest --target " + directory);
        assertEquals(portableFiles, BackupSite.tree("portable", directory.resolve("dbfs")));
    }

    @Test
    void singlePathsAreRestoredAndImpossibleSettingsAreNamed(@TempDir Path directory) throws IOException {
        try (Deployment system = Deployment.startWithoutTls(directory, 1, 3)) {
            BackupSite site = new BackupSite(system, scratch);
            Result deep = site.attempt(RESTORE + " --path /projects/deep");
            assertTrue(
                    deep.status() == 0
                            && deep.err().contains("3 replicas need 3 hosts")
                            && deep.err().contains("the export team: this system has no TLS"),
                    deep::toString);
            assertEquals(deepFiles, BackupSite.tree("describe", system.mount().resolve("projects/deep")));
            assertEquals("1001 755\ndeep\n", site.onMount("stat -c '%u %a' projects; ls -A projects"));

            String first = site.backups("vault --password-file password").get(0);
            site.onMount("mkdir shared; chmod g+s shared; setfacl -d -m u:7:rwx shared");
            site.dbfs(RESTORE + " --path /projects/size-100000 --to /shared/old --backup " + first);
            site.dbfs(RESTORE + " --path /projects/deep/er/[a]*?\\ --to /shared/glob");
            site.fails(RESTORE + " --path /odd/socket", "restore or create /odd");
            site.fails(RESTORE + " --path /projects --to copy", "--to: copy");
            site.dbfs(RESTORE + " --path /odd/socket --to /shared/socket");
            site.fails(RESTORE + " --path /projects/size-1 --to /shared/old", "/shared/old already exists");
            site.fails(RESTORE + " --path /projects/typo --to /shared/new", "is not in backup");
            assertEquals(
                    "glob f 10\nold f 100000\nsocket s 0\n",
                    site.onMount("find shared -mindepth 1 -printf '%f %y %s\\n' | sort; getfacl -sn shared/glob"));
        }
    }
}
