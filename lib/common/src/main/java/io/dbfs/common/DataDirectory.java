package io.dbfs.common;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;

/**
 * Exclusive ownership of a data directory: only one process may open it, and only in the role and group that it was
 * created for. The lock is released when the process exits or is killed.
 */
public final class DataDirectory implements AutoCloseable {
    /** The newest format version that can be read. 3, 4 and 5: the group's feature level is 1, 2 and 3. */
    public static final int FORMAT_VERSION = 5;

    /**
     * The format version of new directories. 2: Raft logs are segments, inline bytes may be apart from extents. It stays until an
     * upgrade is finalized, so that the previous release can open the directory again.
     */
    private static final int FIRST_FORMAT_VERSION = 2;

    /** Exists in every data directory from its creation on. */
    public static final String LOCK_FILE = "LOCK";

    /** Names the role and the format of a data directory. */
    public static final String IDENTITY_FILE = "IDENTITY";
    /** Files allowed in a directory that is used for the first time: those of a new filesystem, and the log of this start. */
    private static final Set<String> ALLOWED_IN_NEW_DIRECTORY = Set.of("lost+found", "log");

    private final Path path;
    private final FileChannel lockChannel;
    private Identity identity;

    private DataDirectory(Path path, FileChannel lockChannel, Identity identity) {
        this.path = path;
        this.lockChannel = lockChannel;
        this.identity = identity;
    }

    /**
     * Opens a directory, creating it if it does not exist, and removes other users' permissions.
     *
     * @param role what the process is: "supernode", "node"
     * @param group the cluster's name, without line breaks
     * @throws DataDirectoryException when another process has it open, when it belongs to another role or group, when a newer
     *     version wrote it, or when it is new and holds other files; the message is one line for the person who started the
     *     process
     * @throws IOException when the disk fails or permission is denied
     */
    public static DataDirectory open(Path path, String role, String group) throws IOException {
        if (Files.isDirectory(path)) {
            requireOwn(path);
        }
        PrivateDirectory.prepare(path);
        FileChannel lockChannel = lock(path);
        try {
            Identity identity = checkIdentity(path, new Identity(FIRST_FORMAT_VERSION, role, group));
            return new DataDirectory(path, lockChannel, identity);
        } catch (IOException | RuntimeException failure) {
            lockChannel.close();
            throw failure;
        }
    }

    /** Removing permissions would lock the other users of a shared directory out. */
    public static void requireOwn(Path path) throws IOException {
        if (Files.exists(path.resolve(LOCK_FILE)) || Files.exists(path.resolve(IDENTITY_FILE))) {
            return;
        }
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(path)) {
            for (Path entry : entries) {
                if (!ALLOWED_IN_NEW_DIRECTORY.contains(entry.getFileName().toString())) {
                    throw new DataDirectoryException("data directory " + path
                            + " contains files of other programs, such as " + entry.getFileName()
                            + " (expected: an empty directory, or one that does not exist yet)");
                }
            }
        }
    }

    /** Fails unless a directory has its lock file. A write to an empty mount point would go to the filesystem underneath. */
    public static void requireMounted(Path path) throws IOException {
        try {
            path.getFileSystem().provider().checkAccess(path.resolve(LOCK_FILE));
        } catch (NoSuchFileException e) {
            throw new DataDirectoryException("the disk is not mounted, or its files were deleted: "
                    + path.resolve(LOCK_FILE) + " does not exist");
        }
    }

    /** Whether a directory was created for this role and group; false if it does not exist or cannot be read. */
    public static boolean isOf(Path path, String role, String group) {
        try {
            Identity found =
                    Identity.parse(path, Files.readString(path.resolve(IDENTITY_FILE), StandardCharsets.UTF_8));
            return found.role.equals(role) && found.group.equals(group);
        } catch (IOException e) {
            return false;
        }
    }

    public Path path() {
        return path;
    }

    /** A file or folder in the directory. */
    public Path resolve(String name) {
        return path.resolve(name);
    }

    /**
     * Makes releases that do not know a feature level refuse the directory, in which its group is about to use that level. Does
     * nothing at the level that the directory has.
     *
     * @throws UncheckedIOException if the disk fails
     */
    public synchronized void requireFeatureLevel(int level) {
        Identity required = new Identity(FIRST_FORMAT_VERSION + level, identity.role, identity.group);
        if (required.formatVersion <= identity.formatVersion) {
            return;
        }
        try {
            DurableFiles.write(path.resolve(IDENTITY_FILE), required.format());
            identity = required;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot mark " + path + " with feature level " + level, e);
        }
    }

    /** Releases the lock. */
    @Override
    public void close() throws IOException {
        lockChannel.close();
    }

    /** Takes the lock of a directory, which is released when the channel is closed. */
    @SuppressWarnings("try") // The lock is released with its channel.
    public static FileChannel lock(Path path) throws IOException {
        FileChannel channel =
                FileChannel.open(path.resolve(LOCK_FILE), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        try {
            FileLock lock = channel.tryLock();
            if (lock != null) {
                return channel;
            }
        } catch (OverlappingFileLockException heldByThisProcess) {
            channel.close();
            throw inUse(path);
        } catch (IOException failure) {
            channel.close();
            throw failure;
        }
        channel.close();
        throw inUse(path);
    }

    private static DataDirectoryException inUse(Path path) {
        return new DataDirectoryException(
                "data directory " + path + " is in use by another process; stop the server that uses it");
    }

    private static Identity checkIdentity(Path path, Identity expected) throws IOException {
        Path file = path.resolve(IDENTITY_FILE);
        if (!Files.exists(file)) {
            DurableFiles.write(file, expected.format());
            return expected;
        }
        Identity found = Identity.parse(path, Files.readString(file, StandardCharsets.UTF_8));
        if (found.formatVersion > FORMAT_VERSION) {
            throw new DataDirectoryException("data directory " + path + " was written by a newer version: format "
                    + found.formatVersion + " (expected: <= " + FORMAT_VERSION + ")");
        }
        if (!found.role.equals(expected.role) || !found.group.equals(expected.group)) {
            throw new DataDirectoryException("data directory " + path + " belongs to " + found.role + " of '"
                    + found.group + "' (expected: " + expected.role + " of '" + expected.group + "')");
        }
        if (found.formatVersion < expected.formatVersion) {
            // Older versions must refuse the directory from now on.
            DurableFiles.write(file, expected.format());
            return expected;
        }
        return found;
    }

    private record Identity(int formatVersion, String role, String group) {
        String format() {
            return "format " + formatVersion + "\nrole " + role + "\ngroup " + group + "\n";
        }

        static Identity parse(Path path, String text) throws DataDirectoryException {
            String[] lines = text.split("\n", -1);
            if (lines.length < 3) {
                throw damaged(path);
            }
            try {
                int formatVersion = Integer.parseInt(value(path, lines[0], "format "));
                return new Identity(formatVersion, value(path, lines[1], "role "), value(path, lines[2], "group "));
            } catch (NumberFormatException notANumber) {
                throw damaged(path);
            }
        }

        private static String value(Path path, String line, String key) throws DataDirectoryException {
            if (!line.startsWith(key)) {
                throw damaged(path);
            }
            return line.substring(key.length());
        }

        private static DataDirectoryException damaged(Path path) {
            return new DataDirectoryException("data directory " + path + " has a damaged " + IDENTITY_FILE
                    + " file (expected: the lines format, role and group)");
        }
    }
}
