package io.dbfs.fuse.libfuse;

import io.dbfs.fuse.MountTable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds daemons that were killed but cannot exit. A thread that is invalidating the kernel's cache can wait
 * uninterruptibly for a lock, whose holder waits for a reply that will never come. That thread keeps /dev/fuse open, so
 * the kernel does not close the connection, and every access to the mount blocks until the connection is aborted.
 *
 * <p>Before Linux 6.16, /proc does not show which connection a descriptor belongs to. Each daemon therefore keeps an
 * empty file open that is named after the device of its mount.
 */
public final class KilledDaemons {
    private static final Logger LOG = LoggerFactory.getLogger(KilledDaemons.class);

    private static final Path PROCESSES = Path.of("/proc");
    private static final Path CONNECTIONS = Path.of("/sys/fs/fuse/connections");
    /** The name of the shared memory that a keeper holds for as long as it starts successors. */
    public static final String KEPT_MEMORY = "dbfs-state";

    private static final String MARK = "dbfs-mount-";
    private static final Pattern MARK_LINK = Pattern.compile("/memfd:" + MARK + "(0:[0-9]+) \\(deleted\\)");

    private KilledDaemons() {}

    /** Identifies this process as the daemon of a mount until it is closed. */
    public record Mark(int descriptor) implements AutoCloseable {
        @Override
        public void close() {
            if (descriptor >= 0) {
                LibC.close(descriptor);
            }
        }
    }

    /** Marks this process as the daemon of the mount on a directory. */
    public static Mark mark(Path directory) {
        int descriptor = MountTable.read()
                .deviceAt(directory)
                .map(device -> LibC.createMemoryFile(MARK + device))
                .orElse(-1);
        if (descriptor < 0) {
            LOG.warn(
                    "mount {}: if this daemon is killed, its connection may have to be aborted with umount -f",
                    directory);
        }
        return new Mark(descriptor);
    }

    /** The devices ("major:minor") of the mounts whose daemons were killed, still have a thread, and get no successor. */
    public static Set<String> devices() {
        return list(PROCESSES).stream()
                .filter(process ->
                        Character.isDigit(process.getFileName().toString().charAt(0)))
                .filter(KilledDaemons::isOrphanedZombie)
                .flatMap(process -> list(process.resolve("task")).stream())
                .flatMap(thread -> list(thread.resolve("fd")).stream()
                        .flatMap(descriptor -> markedDevice(descriptor).stream())
                        .filter(device -> mayAbort(thread, device)))
                .collect(Collectors.toSet());
    }

    /** Any user can name a file like that, so the mark only counts for a mount of the same user. */
    private static boolean mayAbort(Path thread, String device) {
        try {
            Object user = Files.getAttribute(thread, "unix:uid");
            return user.equals(0) || user.equals(Files.getAttribute(connection(device), "unix:uid"));
        } catch (IOException gone) {
            return false;
        }
    }

    /** Fails all pending and future calls on a FUSE mount. Needs root or the user who mounted it, and a mounted fusectl. */
    public static void abort(String device) {
        try {
            Files.writeString(connection(device).resolve("abort"), "1", StandardOpenOption.WRITE);
        } catch (IOException e) {
            LOG.info("the connection of device {} cannot be aborted through {}: {}", device, CONNECTIONS, e.toString());
        }
    }

    /** As above for a mount that is in use. Root needs no fusectl, because a forced unmount aborts the connection even when it is refused. */
    public static void abort(String device, Path directory) {
        abort(device);
        if (!Files.exists(connection(device))
                && MountTable.read().deviceAt(directory).equals(Optional.of(device))) {
            var _ = LibC.unmount(directory.toString(), Unmounter.MNT_FORCE | Unmounter.UMOUNT_NOFOLLOW);
        }
    }

    private static Path connection(String device) {
        return CONNECTIONS.resolve(device.substring(device.indexOf(':') + 1));
    }

    /** Whether the main thread has exited, and the parent is no keeper whose next daemon will answer the requests. */
    private static boolean isOrphanedZombie(Path process) {
        try {
            String stat = Files.readString(process.resolve("stat"), StandardCharsets.ISO_8859_1);
            // The state and the parent follow the name, which may contain any characters.
            String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", 3);
            return fields[0].equals("Z")
                    && list(PROCESSES.resolve(fields[1]).resolve("fd")).stream().noneMatch(KilledDaemons::isKeptMemory);
        } catch (IOException gone) {
            return false;
        }
    }

    private static boolean isKeptMemory(Path descriptor) {
        try {
            return Files.readSymbolicLink(descriptor).toString().startsWith("/memfd:" + KEPT_MEMORY + " ");
        } catch (IOException gone) {
            return false;
        }
    }

    private static Optional<String> markedDevice(Path descriptor) {
        try {
            Matcher mark = MARK_LINK.matcher(Files.readSymbolicLink(descriptor).toString());
            return mark.matches() ? Optional.of(mark.group(1)) : Optional.empty();
        } catch (IOException closed) {
            return Optional.empty();
        }
    }

    /** Empty if the process has exited, or belongs to another user. */
    private static List<Path> list(Path directory) {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.toList();
        } catch (IOException | UncheckedIOException unreadable) {
            return List.of();
        }
    }
}
