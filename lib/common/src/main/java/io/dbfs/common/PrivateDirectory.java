package io.dbfs.common;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.EnumSet;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Directories that other users cannot enter. This protects everything below them, whatever its own mode: chunks and logs hold
 * data that the mounted filesystem may forbid other users to read.
 */
public final class PrivateDirectory {
    private static final Logger LOG = LoggerFactory.getLogger(PrivateDirectory.class);
    private static final Set<PosixFilePermission> OWNER_ALONE = PosixFilePermissions.fromString("rwx------");
    private static final FileAttribute<Set<PosixFilePermission>> CREATED =
            PosixFilePermissions.asFileAttribute(OWNER_ALONE);

    private PrivateDirectory() {}

    /** Prepares the parent directory of a file. */
    public static void prepareFor(Path file) throws IOException {
        Path parent = file.toAbsolutePath().getParent();
        if (parent != null) {
            prepare(parent);
        }
    }

    /**
     * Durably creates a directory with mode 0700, and its missing parents; removes the permissions of group and others from an existing
     * one. If another user owns it, only logs a warning.
     */
    public static void prepare(Path path) throws IOException {
        restrict(DurableFiles.createDirectories(path, CREATED));
    }

    /** As {@link #prepare}, with a single flush, for a directory whose parent is already durable. */
    public static void prepareChild(Path path) throws IOException {
        restrict(Files.createDirectories(path, CREATED));
        DurableFiles.sync(path.resolveSibling("."));
    }

    private static void restrict(Path path) throws IOException {
        Set<PosixFilePermission> found = Files.getPosixFilePermissions(path);
        Set<PosixFilePermission> kept = EnumSet.copyOf(OWNER_ALONE);
        kept.retainAll(found);
        if (kept.size() == found.size()) {
            return;
        }
        try {
            Files.setPosixFilePermissions(path, kept);
            LOG.info(
                    "{}: removed access for other users (permissions were {})",
                    path,
                    PosixFilePermissions.toString(found));
        } catch (FileSystemException e) {
            LOG.warn(
                    "{}: other users can read this directory, and only its owner, {}, can change that: chmod 700 {}",
                    path,
                    Files.getOwner(path),
                    path);
        }
    }
}
