package io.dbfs.test.permissions;

import static io.dbfs.test.posix.libc.Constants.S_ISGID;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import io.dbfs.test.permissions.UserOperation.Action;
import io.dbfs.test.posix.libc.User;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A tree on a mount whose export maps root, or all users, to {@link #ANONYMOUS}. */
record SquashedTree(SystemCallTree mounted, boolean squashesAll) implements TreeAccess {
    static final User ANONYMOUS = User.BOB;

    @Override
    public String perform(UserOperation operation) {
        return mounted.perform(operation);
    }

    @Override
    public UserOperation onReference(UserOperation operation) {
        return squashesAll || operation.user().equals(User.ROOT) ? operation.by(ANONYMOUS) : operation;
    }

    @Override
    public boolean supports(UserOperation operation, Path reference) {
        Action action = operation.action();
        if (action == Action.LIST_WITH_ATTRIBUTES || (action == Action.LINK && !protectsHardLinks())) {
            return false;
        }
        if ((squashesAll || operation.user().equals(User.ROOT)) && hasMalformedOperands(operation, reference)) {
            return false;
        }
        if (!squashesAll) {
            return true;
        }
        // Such a mount has no ACL calls, and its kernel refuses some calls of users other than root before the daemon
        // sees them.
        return switch (action) {
            case SET_ACL, SET_DEFAULT_ACL -> false;
            case LINK, MKNOD -> operation.user().equals(User.ROOT);
            // The kernel also drops set-group-id from a new file if the real user is not in the directory's group.
            case CREATE -> operation.user().equals(User.ROOT) || (operation.mode() & S_ISGID) == 0;
            default -> true;
        };
    }

    /** The kernel reports these errors without asking the daemon, so they take precedence over a squashed user's EACCES. */
    private static boolean hasMalformedOperands(UserOperation operation, Path reference) {
        Path path = reference.resolve(operation.path());
        Path other = reference.resolve(operation.other());
        boolean isDirectory = Files.isDirectory(path, NOFOLLOW_LINKS);
        boolean isMissing = !Files.exists(path, NOFOLLOW_LINKS) || !Files.isDirectory(other.resolveSibling("."));
        return switch (operation.action()) {
            case RENAME ->
                isMissing
                        || (Files.exists(other, NOFOLLOW_LINKS)
                                && isDirectory != Files.isDirectory(other, NOFOLLOW_LINKS));
            case EXCHANGE -> isMissing;
            case LINK -> isDirectory;
            default -> false;
        };
    }

    private static boolean protectsHardLinks() {
        try {
            return Files.readAllLines(Path.of("/proc/sys/fs/protected_hardlinks"))
                    .contains("1");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
