package io.dbfs.fuse;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.dbfs.common.AttributeChange;
import io.dbfs.common.Attributes;
import io.dbfs.common.Caller;
import io.dbfs.common.InodeId;
import io.dbfs.common.fs.ForwardingFileSystem;
import io.dbfs.common.fs.HandleId;
import io.dbfs.fuse.mount.Mounts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A real mount whose kernel keeps earlier permissions, because an invalidation overtakes every reply with the new ones. */
@Timeout(value = 60, unit = TimeUnit.SECONDS, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class DiscardedReplyTest {
    private static final int GROUP = 4242;

    @TempDir
    Path temporary;

    private final MemoryFileSystem memory = new MemoryFileSystem(TimeUnit.MINUTES.toNanos(10), false);
    private volatile long overtaken;
    private Path root;
    private Mount mount;

    @BeforeEach
    void mountMemory() throws IOException {
        assumeTrue(Files.exists(Path.of("/dev/fuse")), "no /dev/fuse here: nothing can be mounted");
        assumeTrue(Files.getAttribute(temporary, "unix:uid").equals(0), "only root can become another user");
        root = Files.createDirectory(temporary.resolve("mnt"));
        mount = Mounts.mount(new Overtaking(), root, MountOptions.DEFAULTS);
    }

    @AfterEach
    void unmount() {
        if (mount != null) {
            mount.close();
        }
    }

    @Test
    void revokedPermissionsDoNotOpenOrTruncateAFile() throws Exception {
        Path file = Files.writeString(root.resolve("file"), "secret");
        restrictRemotely(file, 0600);

        assertRefused("cat file");
        assertRefused("sh -c ': >file'");
        assertRefused("perl -e 'truncate \"file\", 0 or die $!'");
        assertEquals("secret", Files.readString(file));
    }

    @Test
    void revokedPermissionsDoNotListADirectory() throws Exception {
        restrictRemotely(Files.createDirectory(root.resolve("directory")), 0711);
        assertRefused("ls directory");
    }

    @Test
    void supplementaryGroupsAndCapabilitiesStillGrantAccess() throws Exception {
        restrictRemotely(Files.writeString(root.resolve("file"), "secret"), 0640);

        assertEquals("secret", asUser("--groups=7," + GROUP + " cat file"));
        assertEquals("secret", asUser("--clear-groups --inh-caps=+dac_override --ambient-caps=+dac_override cat file"));
    }

    private void restrictRemotely(Path path, int mode) throws IOException {
        Files.setAttribute(path, "unix:gid", GROUP);
        Files.setAttribute(path, "unix:mode", 0777);
        overtaken = (Long) Files.getAttribute(path, "unix:ino");
        InodeId inode = new InodeId(overtaken);
        memory.setAttributes(Caller.ROOT, inode, Optional.empty(), AttributeChange.NONE.withMode(mode));
        memory.kernelCache().invalidatePermissions(inode);
    }

    private void assertRefused(String command) throws Exception {
        String output = asUser("--clear-groups " + command);
        assertTrue(output.contains("Permission denied"), command + ": " + output);
    }

    private String asUser(String arguments) throws Exception {
        Process process = new ProcessBuilder(
                        "sh", "-c", "cd '" + root + "' && LC_ALL=C setpriv --reuid=1234 --regid=1234 " + arguments)
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        process.waitFor();
        return output;
    }

    private final class Overtaking extends ForwardingFileSystem {
        Overtaking() {
            super(memory);
        }

        @Override
        public Attributes getAttributes(Caller caller, InodeId inode, Optional<HandleId> handle) {
            if (inode.value() == overtaken) {
                memory.kernelCache().invalidateAttributes(inode);
            }
            return super.getAttributes(caller, inode, handle);
        }
    }
}
