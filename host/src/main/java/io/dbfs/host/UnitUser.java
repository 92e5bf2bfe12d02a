package io.dbfs.host;

import io.dbfs.common.CommandFailure;
import io.dbfs.common.FileTrees;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.UserPrincipalLookupService;
import java.nio.file.attribute.UserPrincipalNotFoundException;

/** The user that systemd runs the servers as. */
public final class UnitUser {
    private static final String SERVICE_USER = "dbfs";
    /** Created by mkfs. */
    public static final String DISK_FOLDER = "lost+found";

    private UnitUser() {}

    /** Whether a directory belongs to this user, or would be created in one that does. */
    public static boolean owns(Path directory) throws IOException {
        Path present = directory.toAbsolutePath();
        while (Files.notExists(present)) {
            present = present.resolveSibling(".").normalize();
        }
        return Files.getOwner(present).getName().equals(SERVICE_USER);
    }

    /** Recursive: a server that root started by hand has left files owned by root. */
    public static void give(Path data) throws IOException {
        UserPrincipalLookupService users = FileSystems.getDefault().getUserPrincipalLookupService();
        try {
            FileTrees.forEach(data, path -> {
                PosixFileAttributeView view =
                        Files.getFileAttributeView(path, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS);
                PosixFileAttributes now = view.readAttributes();
                if (!path.endsWith(DISK_FOLDER) && !now.owner().getName().equals(SERVICE_USER)) {
                    view.setOwner(users.lookupPrincipalByName(SERVICE_USER));
                    view.setGroup(users.lookupPrincipalByGroupName(SERVICE_USER));
                }
            });
        } catch (UserPrincipalNotFoundException e) {
            throw CommandFailure.failed("the user " + SERVICE_USER + " does not exist; installing DBFS creates it");
        }
    }
}
