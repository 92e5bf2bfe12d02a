package io.dbfs.test.permissions;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.dbfs.common.security.Role;
import io.dbfs.services.client.ClientAccess;
import io.dbfs.services.client.FilesClient;
import io.dbfs.test.harness.Await;
import io.dbfs.test.harness.DefaultSystem;
import io.dbfs.test.harness.Shell;
import io.dbfs.test.permissions.UserOperation.Action;
import io.dbfs.test.posix.libc.LibC;
import io.dbfs.test.posix.libc.User;
import io.dbfs.testing.Seeds;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/** Gateways and squashed mounts return the same errors and leave the same modes as ext4. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@EnabledIf(value = "io.dbfs.test.posix.libc.LibC#isRoot", disabledReason = "not root: cannot act as another user")
final class SamePermissionsTest {
    private static final int SHORT_OPERATIONS = 40;
    private static final int LONG_OPERATIONS = 200;
    private static final int LONG_ROUNDS = 10;
    /** By default, a cached name outlives the permission to search its directory by up to a second. */
    private static final String NO_NAME_CACHE = "entry_timeout=0";

    @TempDir
    Path scratch;

    private final Map<User, FilesClient> clients = new HashMap<>();

    @BeforeEach
    void openScratch() {
        Shell.run(scratch, "chmod 755 .");
    }

    @AfterEach
    void closeClients() {
        clients.values().forEach(FilesClient::close);
    }

    @Test
    void aGatewayBehavesAsExt4() throws IOException {
        compareGateway(1, SHORT_OPERATIONS);
    }

    @Test
    void aRootSquashedMountBehavesAsExt4() throws IOException {
        compareMount(false, 1, SHORT_OPERATIONS);
    }

    @Test
    @Tag("slow")
    void aGatewayBehavesAsExt4InLongRuns() throws IOException {
        compareGateway(LONG_ROUNDS, LONG_OPERATIONS);
    }

    @Test
    @Tag("slow")
    void aRootSquashedMountBehavesAsExt4InLongRuns() throws IOException {
        compareMount(false, LONG_ROUNDS, LONG_OPERATIONS);
    }

    @Test
    @Tag("slow")
    void anAllSquashedMountBehavesAsExt4InLongRuns() throws IOException {
        compareMount(true, LONG_ROUNDS, LONG_OPERATIONS);
    }

    @Test
    void aGatewayDoesNotFollowAnotherUsersLinkInAStickyDirectory() throws IOException {
        Path directory = DefaultSystem.newDirectory();
        Shell.run(
                directory,
                "chmod 1777 .; touch file; ln -s file link; ln -s . here; chown -h " + User.ALICE.uid() + " link here");
        TreeAccess gateway = gateway(directory);

        assertEquals(TreeAccess.OK, gateway.perform(read(User.ALICE, "link", false)));
        assertEquals("EACCES", gateway.perform(read(User.BOB, "link", false)));
        assertEquals("EACCES", gateway.perform(read(User.ROOT, "link", false)));
        assertEquals(TreeAccess.OK, gateway.perform(read(User.BOB, "here/file", false)));
    }

    @Test
    void accessByInodeEndsWhenAnAncestorIsClosedOrTheDirectoryIsMoved() throws IOException {
        Path directory = DefaultSystem.newDirectory();
        Shell.run(directory, "mkdir -p a/b/c; mkdir -m 700 closed; touch a/b/c/file");
        TreeAccess gateway = gateway(directory);
        UserOperation read = read(User.BOB, "a/b/c/file", true);

        assertEquals(TreeAccess.OK, gateway.perform(read));
        assertEquals(TreeAccess.OK, gateway.perform(byRoot(Action.CHMOD, "a", "", 0700)));
        assertEquals("EACCES", gateway.perform(read));
        assertEquals(TreeAccess.OK, gateway.perform(byRoot(Action.CHMOD, "a", "", 0755)));
        assertEquals(TreeAccess.OK, gateway.perform(read));
        assertEquals(TreeAccess.OK, gateway.perform(byRoot(Action.RENAME, "a/b", "closed/b", 0)));
        assertEquals("EACCES", gateway.perform(read(User.BOB, "closed/b/c/file", true)));
    }

    @Test
    void accessByInodeEndsWhenAMountClosesAnAncestor() throws IOException {
        Path directory = DefaultSystem.newDirectory();
        Shell.run(directory, "mkdir -p a/b/c; touch a/b/c/file");
        TreeAccess gateway = gateway(directory);
        UserOperation read = read(User.BOB, "a/b/c/file", true);
        assertEquals(TreeAccess.OK, gateway.perform(read));

        Shell.run(directory, "chmod 700 a");

        assertEquals("EACCES", gateway.perform(read));
    }

    @Test
    @Tag("slow")
    void repeatedAccessByInodeDoesNotProlongARightAfterAMountHasMovedAnAncestor() throws IOException {
        Path directory = DefaultSystem.newDirectory();
        Shell.run(directory, "mkdir -p a/b/c; mkdir -m 700 closed; touch a/b/c/file");
        TreeAccess gateway = gateway(directory);
        assertEquals(TreeAccess.OK, gateway.perform(read(User.BOB, "a/b/c/file", true)));

        Shell.run(directory, "mv a closed");

        Await.until(
                "the read is refused",
                Duration.ofMinutes(1),
                () -> gateway.perform(read(User.BOB, "closed/a/b/c/file", true)).equals("EACCES"));
    }

    @Test
    @Tag("slow")
    void squashedRootCannotUseACachedNameAfterAnotherMountHasClosedItsDirectory() throws IOException {
        try (ExportMount mount = ExportMount.start(scratch, "--root-squash")) {
            Shell.run(mount.exported(), "mkdir -m 755 open; touch open/file");
            Shell.run(
                    mount.path(),
                    "for round in 1 2 3; do chmod 755 '" + mount.exported() + "/open'; test -e open/file; chmod 700 '"
                            + mount.exported() + "/open'; test ! -e open/file; done");
        }
    }

    @Test
    @Tag("slow")
    void squashedRootCannotUseANameThatAnotherUserHasLookedUp() throws IOException {
        try (ExportMount mount = ExportMount.start(scratch, "--root-squash")) {
            Shell.run(mount.exported(), "mkdir -m 700 own; touch own/file; chown " + User.ALICE.uid() + " own");
            SystemCallTree tree = new SystemCallTree(mount.path());

            assertEquals(TreeAccess.OK, tree.perform(read(User.ALICE, "own/file", false)));
            assertEquals("EACCES", tree.perform(read(User.ROOT, "own/file", false)));
        }
    }

    private void compareGateway(int rounds, int operations) throws IOException {
        // Gateways apply no umask.
        compare(DefaultSystem.newDirectory(), 0, rounds, operations, this::gateway);
    }

    private void compareMount(boolean squashesAll, int rounds, int operations) throws IOException {
        try (ExportMount mount =
                ExportMount.start(scratch, squashesAll ? "--all-squash" : "--root-squash", NO_NAME_CACHE)) {
            compare(
                    mount.exported(),
                    022,
                    rounds,
                    operations,
                    top -> new SquashedTree(
                            new SystemCallTree(
                                    mount.path().resolve(mount.exported().relativize(top))),
                            squashesAll));
        }
    }

    private void compare(Path parent, int umask, int rounds, int operations, Function<Path, TreeAccess> access)
            throws IOException {
        assumeTrue(Files.getFileStore(scratch).type().equals("ext4"), "the temporary directory is not on ext4");
        LibC.separateUmask();
        int earlierUmask = LibC.umask(0);
        try {
            for (int round = 0; round < rounds; round++) {
                LibC.umask(0);
                Path reference = Files.createDirectory(scratch.resolve("round" + round));
                Path top = Files.createDirectory(parent.resolve("round" + round));
                LibC.umask(umask);
                new PermissionRound(Seeds.ofRound(round), reference, top).run(access.apply(top), operations);
            }
        } finally {
            LibC.umask(earlierUmask);
        }
    }

    private TreeAccess gateway(Path mounted) {
        return new GatewayTree(
                user -> clients.computeIfAbsent(user, SamePermissionsTest::connect),
                "/" + DefaultSystem.get().mount().relativize(mounted));
    }

    private static FilesClient connect(User user) {
        String ids = user.uid() + ":" + user.gid()
                + user.groups().stream().map(gid -> "," + gid).collect(Collectors.joining());
        try {
            return new FilesClient(
                    List.of(gatewayAddress()),
                    ClientAccess.of(ids, DefaultSystem.get().security().open(Role.MOUNT)),
                    Duration.ofMinutes(1));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String gatewayAddress() {
        return DefaultSystem.get().status().getClusters(0).getNodes(0).getAddress();
    }

    private static UserOperation read(User user, String path, boolean byInode) {
        return new UserOperation(Action.READ, user, path, "", 0, user, 0, byInode);
    }

    private static UserOperation byRoot(Action action, String path, String other, int mode) {
        return new UserOperation(action, User.ROOT, path, other, mode, User.ROOT, 0, false);
    }
}
