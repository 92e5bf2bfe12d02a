package io.dbfs.test.permissions;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.test.harness.DbfsCommand;
import io.dbfs.test.harness.DefaultSystem;
import io.dbfs.test.harness.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/** A path inside the mount of an export must not be taken for the same path below the root of the system. */
@EnabledIf(value = "io.dbfs.test.posix.libc.LibC#isRoot", disabledReason = "not root: cannot create bind mounts")
final class ExportPathsIT {
    @TempDir
    Path scratch;

    @Test
    void fileCommandsRefuseSuchAPathAndLeaveTheOtherFileAlone() throws IOException {
        // The mount is checked by a user other than root.
        Shell.run(scratch, "chmod 755 .");
        Path outside = Files.writeString(DefaultSystem.newDirectory().resolve("file"), "outside");
        Path relative = DefaultSystem.get().mount().relativize(outside);
        String local = Files.writeString(scratch.resolve("local"), "local").toString();
        try (ExportMount mount = ExportMount.start(scratch, "--root-squash")) {
            Shell.run(mount.exported(), "install -D /dev/null " + relative);
            String inside = mount.path().resolve(relative).toString();

            assertRefused("rm", inside);
            assertRefused("put", local, inside);
            assertRefused("get", inside, local);
            assertRefused("ls", inside);
            assertRefused("tag", inside, "a=b");
            Shell.run(scratch, "mkdir bound && mount --bind " + mount.path().resolve(relative.getName(0)) + " bound");
            try {
                assertRefused("rm", scratch.resolve("bound/file").toString());
            } finally {
                Shell.run(scratch, "umount bound");
            }
        }
        assertEquals("outside", Files.readString(outside));
        assertEquals(0, dbfs("rm", outside.toString()).status(), "a path inside an unrestricted mount");
    }

    private static void assertRefused(String... arguments) {
        DbfsCommand.Result result = dbfs(arguments);
        assertNotEquals(0, result.status(), () -> List.of(arguments).toString());
        assertTrue(result.err().contains("its mount is limited to an export"), result.err());
    }

    private static DbfsCommand.Result dbfs(String... arguments) {
        String gateway = DefaultSystem.get().status().getClusters(0).getNodes(0).getAddress();
        return DefaultSystem.get()
                .dbfs(Stream.concat(Stream.of(arguments), Stream.of("--at", gateway))
                        .toArray(String[]::new));
    }
}
