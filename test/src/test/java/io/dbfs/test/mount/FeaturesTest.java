package io.dbfs.test.mount;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.test.harness.DbfsCommand;
import io.dbfs.test.harness.DefaultSystem;
import io.dbfs.test.harness.Deployment;
import io.dbfs.test.harness.Descriptors;
import io.dbfs.test.harness.MountProcess;
import io.dbfs.test.harness.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** One short scenario for each major feature, from the command to the kernel, on the default system. */
@Timeout(300)
final class FeaturesTest {
    private final Deployment system = DefaultSystem.get();

    private Path directory;

    /** The path of {@link #directory} in DBFS. */
    private String path;

    @BeforeEach
    void createDirectory() throws IOException {
        directory = DefaultSystem.newDirectory();
        path = "/" + directory.getFileName();
    }

    @Test
    void aSnapshotKeepsChangedAndDeletedFilesAndRestoresThem() {
        assertTrue(dbfs("snapshot", "list").contains("hourly, keep 24"), "the schedule of dbfs init");
        String sums = Shell.run(directory, """
                mkdir tree && cd tree && echo small >small && head -c 3M /dev/urandom >large
                sha256sum small large
                """);

        dbfs("snapshot", "create", "scenario");
        Shell.run(directory, "rm tree/small; dd if=/dev/zero of=tree/large bs=4K seek=9 count=1 conv=notrunc");
        dbfs("snapshot", "restore", "scenario", path + "/tree", "--to", path + "/restored");

        assertEquals(sums, Shell.run(directory, "cd .snapshots/scenario/tree && sha256sum small large"));
        dbfs("snapshot", "delete", "scenario");
        assertEquals(sums, Shell.run(directory, "cd restored && sha256sum small large"));
        assertEquals("large\n", Shell.run(directory, "ls tree"));
    }

    @Test
    void aQuotaStopsAWriterUntilItIsRemoved() {
        dbfs("quota", "set", path, "--bytes", "2M");
        try {
            String refusal = Shell.run(directory, "fails dd if=/dev/zero of=file bs=1M count=3");
            assertTrue(refusal.contains("Disk quota exceeded"), refusal);
            assertEquals("2097152\n", Shell.run(directory, "stat -c %s file"));
        } finally {
            dbfs("quota", "remove", path);
        }

        assertEquals("3145728\n", Shell.run(directory, "head -c 3M /dev/zero >file && stat -c %s file"));
    }

    @Test
    void aRefusedWriteLeavesNothingInThePageCache() {
        dbfs("quota", "set", path, "--bytes", "40K");
        try (Descriptors program = Descriptors.in(directory)) {
            assertEquals("ok", program.ask("open file file"));
            assertEquals("ok", program.ask("write file 0 20000 a"));
            assertEquals("ok", program.ask("fsync file"));
            assertEquals("20000 a", program.ask("read file"));

            assertEquals("EDQUOT", program.ask("write file 0 65536 b"));
            assertEquals("20000 a", program.ask("read file"));

            assertEquals("EDQUOT", program.ask("write file 467 60000 c"));
            assertEquals("ok", program.ask("open again file"));
            assertEquals("20000 a", program.ask("read again"));
        } finally {
            dbfs("quota", "remove", path);
        }
    }

    @Test
    void anS3ClientAndAMountShareFilesAndPermissions(@TempDir Path home) throws IOException {
        dbfs("user", "add", "scenario", "--uid", "4321", "--gid", "4321");
        Path authority = home.resolve("ca.pem");
        Files.writeString(home.resolve("profile"), dbfs("user", "s3-key", "scenario", "--ca-file", authority + ""));
        String client = """
                value() { sed -n "s/^$1 *= *//p" '%s/profile'; }
                s3() {
                  curl -sS --globoff --noproxy '*' --cacert '%s' --aws-sigv4 aws:amz:us-east-1:s3 \\
                    -H x-amz-content-sha256:UNSIGNED-PAYLOAD "${@:2}" \\
                    --user "$(value aws_access_key_id):$(value aws_secret_access_key)" "$(value endpoint_url)%s/$1"
                }
                """.formatted(home, authority, path);
        Shell.run(directory, "chmod 0777 . && echo 'from the mount' >written && chmod 0644 written");

        assertEquals("from the mount\n", Shell.run(directory, client + "s3 written"));
        assertEquals("", Shell.run(directory, client + "s3 folder/put -X PUT --data-binary 'from S3'"));
        assertEquals("from S3 4321\n", Shell.run(directory, "cat folder/put; stat -c ' %u' folder/put"));
        String refusal = Shell.run(directory, client + "chmod 0600 written; s3 written");
        assertTrue(refusal.contains("AccessDenied"), refusal);
    }

    @Test
    void aProgramKeepsItsFilesItsLockAndItsUnflushedDataWhenTheDaemonIsKilled() throws IOException {
        try (MountProcess mount = system.anotherMount("killed", "commit_delay=1m")) {
            long daemon = mount.process().pid();

            String seen = Shell.run(mount.path().resolve(directory.getFileName()), """
                    exec 3>locked 4>deleted 5<deleted
                    flock 3 && rm deleted && mkdir made && echo -n before >&3 && echo -n before >&4
                    kill -KILL %d
                    echo ' and after' >&3 && echo ' and after' >&4
                    ! flock -n '%s/locked' true || echo 'the lock was lost'
                    cat <&5
                    """.formatted(daemon, directory));

            assertEquals("before and after\n", seen);
            assertNotEquals(daemon, mount.process().pid());
            assertEquals("locked\nmade\nbefore and after\n", Shell.run(directory, "ls; flock locked cat locked"));
        }
    }

    private String dbfs(String... arguments) {
        DbfsCommand.Result result = system.dbfs(arguments);
        assertEquals(0, result.status(), () -> result.out() + result.err());
        return result.out();
    }
}
