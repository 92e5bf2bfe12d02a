package io.dbfs.common;

import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Changes of local files that survive a power loss. */
public final class DurableFiles {
    private static final Logger LOG = LoggerFactory.getLogger(DurableFiles.class);
    private static final FileAttribute<Set<PosixFilePermission>> OWNER_ALONE =
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));

    private static final String DEVICE = "unix:dev";
    private static final String UID = "unix:uid";
    private static final String GID = "unix:gid";

    private DurableFiles() {}

    /** fsync(2) of a file's bytes, or of a directory's entries. */
    public static void sync(Path path) throws IOException {
        try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }

    /**
     * Creates a directory and its missing parents, and makes its path and its entries durable. It also syncs an existing directory,
     * which an administrator or a killed process may have left unsynced. This takes several flushes, so it is not for frequent use.
     */
    public static Path createDirectories(Path directory, FileAttribute<?>... attributes) throws IOException {
        if (!Files.isDirectory(directory)) {
            Files.createDirectories(directory, attributes);
        }
        syncWithAncestors(directory);
        return directory;
    }

    /** Syncs a file or directory and the directories above it on the same filesystem, except those that this user cannot read. */
    public static void syncWithAncestors(Path path) throws IOException {
        if (isOnDbfs(path)) {
            // DBFS commits the path with the file, and an ancestor would report other programs' write errors.
            sync(path);
            return;
        }
        Object device = Files.getAttribute(path, DEVICE);
        for (Path next = path.toRealPath();
                next != null && device.equals(Files.getAttribute(next, DEVICE));
                next = next.getParent()) {
            try {
                sync(next);
            } catch (AccessDeniedException e) {
                LOG.debug("{} cannot be synced without read permission", next, e);
            }
        }
    }

    private static boolean isOnDbfs(Path path) {
        try {
            return Files.getFileStore(path).type().equals("fuse.dbfs");
        } catch (IOException e) {
            LOG.debug("the filesystem of {} is unknown, and is treated as local", path, e);
            return false;
        }
    }

    /** Deletes a file or an empty directory durably, and returns whether it existed. */
    public static boolean delete(Path path) throws IOException {
        boolean existed = Files.deleteIfExists(path);
        // An earlier attempt may have failed between the deletion and the sync.
        if (Files.isDirectory(path.resolveSibling("."))) {
            sync(path.resolveSibling("."));
        }
        return existed;
    }

    /** Creates or replaces a file: after a crash it has the old text or the new one. Uses the name with {@code .new} appended. */
    public static void write(Path file, String text) throws IOException {
        Path unfinished = unfinished(file);
        Files.writeString(unfinished, text);
        finish(unfinished, file);
    }

    /** As {@link #write}, with mode 0600: for keys, which no other user may read at any time. */
    public static void writeSecret(Path file, String text) throws IOException {
        Path unfinished = unfinished(file);
        Files.deleteIfExists(unfinished);
        Files.createFile(unfinished, OWNER_ALONE);
        Files.writeString(unfinished, text);
        finish(unfinished, file);
    }

    /**
     * As {@link #write}, for a file that several processes may replace at the same time. If root writes it, it is given to the
     * owner of its directory, and no symbolic link that this owner has placed there is followed.
     *
     * @param permissions as {@code ls} shows them; the umask applies
     */
    public static void replaceForOwner(Path file, String text, String permissions) throws IOException {
        Path directory = file.resolveSibling(".");
        Path unfinished = file.resolveSibling(file.getFileName() + "." + UUID.randomUUID() + ".new");
        try {
            try (FileChannel channel = FileChannel.open(
                    unfinished,
                    Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions)))) {
                Channels.newOutputStream(channel).write(text.getBytes(StandardCharsets.UTF_8));
                if (Files.getAttribute(unfinished, UID, LinkOption.NOFOLLOW_LINKS)
                        .equals(0)) {
                    copyAttribute(directory, unfinished, UID);
                    copyAttribute(directory, unfinished, GID);
                }
                channel.force(true);
            }
            Files.move(unfinished, file, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(unfinished);
        }
        sync(directory);
    }

    private static void copyAttribute(Path from, Path to, String attribute) throws IOException {
        Object value = Files.getAttribute(from, attribute);
        if (!value.equals(Files.getAttribute(to, attribute, LinkOption.NOFOLLOW_LINKS))) {
            Files.setAttribute(to, attribute, value, LinkOption.NOFOLLOW_LINKS);
        }
    }

    private static Path unfinished(Path file) {
        return file.resolveSibling(file.getFileName() + ".new");
    }

    private static void finish(Path unfinished, Path file) throws IOException {
        sync(unfinished);
        Files.move(unfinished, file, StandardCopyOption.ATOMIC_MOVE);
        sync(file.resolveSibling("."));
    }

    /** Gives an immutable, durable file a second name, or copies it if the filesystem refuses. The directory is not synced. */
    public static void linkOrCopy(Path file, Path target) throws IOException {
        try {
            Files.createLink(target, file);
        } catch (FileSystemException | UnsupportedOperationException refused) {
            Files.copy(file, target);
            sync(target);
        }
    }
}
