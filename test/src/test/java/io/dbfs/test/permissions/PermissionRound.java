package io.dbfs.test.permissions;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.dbfs.test.harness.Await;
import io.dbfs.test.permissions.UserOperation.Action;
import io.dbfs.test.posix.libc.LibC;
import io.dbfs.test.posix.libc.User;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/** Builds the same random tree locally and in DBFS, performs the same random operations on both, and compares the results. */
final class PermissionRound {
    static final List<User> USERS = List.of(User.ROOT, User.ALICE, User.BOB, User.CAROL);

    private static final List<String> NAMES = List.of("a", "b", "c", "d");
    private static final List<Action> ACTIONS = List.of(Action.values());
    private static final List<Action> CREATIONS = List.of(
            Action.MKDIR,
            Action.MKDIR,
            Action.MKDIR,
            Action.CREATE,
            Action.CREATE,
            Action.CREATE,
            Action.SYMLINK,
            Action.MKNOD);
    private static final int ENTRIES = 20;
    private static final int STICKY_AND_WORLD_WRITABLE = 01002;

    private final long seed;
    private final SplittableRandom random;
    private final SystemCallTree reference;
    private final SystemCallTree mounted;
    private final List<String> history = new ArrayList<>();

    /** @param mounted the directory in DBFS, on an unrestricted mount */
    PermissionRound(long seed, Path reference, Path mounted) {
        this.seed = seed;
        this.random = new SplittableRandom(seed);
        this.reference = new SystemCallTree(reference);
        this.mounted = new SystemCallTree(mounted);
    }

    void run(TreeAccess access, int operations) throws IOException {
        populate();
        for (int done = 0; done < operations; ) {
            UserOperation operation = next(pick(ACTIONS));
            if (isComparable(operation) && access.supports(operation, reference.top())) {
                compare(access, operation);
                UserOperation stat = operation.with(Action.STAT, operation.path());
                if (access.supports(stat, reference.top())) {
                    compare(access, stat);
                }
                done++;
            }
        }
        Map<String, String> expected = reference.state();
        Await.until("the trees of seed " + seed + " are equal", Duration.ofSeconds(20), () -> {
            assertEquals(expected, mounted.state(), this::report);
            return true;
        });
    }

    private void populate() throws IOException {
        for (int i = 0; i < ENTRIES; i++) {
            UserOperation creation = next(pick(CREATIONS)).by(User.ROOT);
            if (prepare(creation)) {
                List<Action> changes = new ArrayList<>(List.of(Action.CHOWN));
                if (creation.action() != Action.SYMLINK) {
                    changes.add(pick(List.of(Action.SET_XATTR, Action.SET_ACL, Action.SET_DEFAULT_ACL)));
                    changes.add(Action.CHMOD);
                }
                for (Action change : changes) {
                    var _ = prepare(next(change).by(User.ROOT).with(change, creation.path()));
                }
            }
        }
    }

    private boolean prepare(UserOperation operation) {
        String expected = reference.perform(operation);
        history.add("setup: " + operation + " -> " + expected);
        assertEquals(expected, mounted.perform(operation), this::report);
        return expected.equals(TreeAccess.OK);
    }

    private void compare(TreeAccess access, UserOperation operation) {
        String expected = reference.perform(access.onReference(operation));
        history.add(operation + " -> " + expected);
        assertEquals(expected, access.perform(operation), this::report);
    }

    /** Excludes opening special files, and links whose treatment depends on the host's {@code fs.protected_symlinks}. */
    private boolean isComparable(UserOperation operation) {
        Path path = reference.top().resolve(operation.path());
        if (operation.action().opens()
                && Files.exists(path)
                && !Files.isRegularFile(path)
                && !Files.isDirectory(path)) {
            return false;
        }
        if (!Files.isSymbolicLink(path)) {
            return true;
        }
        int directoryMode = LibC.as(User.ROOT)
                .stat(path.resolveSibling(".").toString())
                .get()
                .permissions();
        return (directoryMode & STICKY_AND_WORLD_WRITABLE) != STICKY_AND_WORLD_WRITABLE;
    }

    private UserOperation next(Action action) throws IOException {
        List<String> paths = reference.paths();
        String path = action.creates() || paths.isEmpty() || random.nextInt(20) == 0 ? child(paths) : pick(paths);
        String other = paths.isEmpty() || random.nextInt(3) > 0 ? child(paths) : pick(paths);
        // Most permission bits are set, so that many operations get past the directories above their file.
        int mode = random.nextInt(010000) | random.nextInt(01000) | (random.nextInt() & 0777);
        return new UserOperation(
                action, pick(USERS), path, other, mode, pick(USERS), random.nextInt(01000), random.nextBoolean());
    }

    /** Returns a name in a directory or, rarely, below any entry. */
    private String child(List<String> paths) {
        List<String> parents = random.nextInt(20) == 0
                ? paths
                : paths.stream().filter(reference::hasDirectory).toList();
        int index = random.nextInt(parents.size() + 1);
        return (index == parents.size() ? "" : parents.get(index) + "/") + pick(NAMES);
    }

    private <T> T pick(List<T> values) {
        return values.get(random.nextInt(values.size()));
    }

    private String report() {
        return String.join("\n", history) + "\nseed of the round: " + seed + "\n";
    }
}
