package io.dbfs.server.encryption;

import io.dbfs.common.DataDirectory;
import io.dbfs.common.DataDirectoryException;
import io.dbfs.common.DurableFiles;
import io.dbfs.common.PrivateDirectory;
import io.dbfs.host.UnitUser;
import io.dbfs.natives.Fscrypt;
import io.dbfs.supernode.backup.BackupPolicy;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Moves the files of a data directory into its encrypted subdirectory. A file is deleted only after its copy is durable, so the work can
 * be interrupted at any point, and it needs little free space.
 */
public final class Conversion {
    /**
     * Makes every release refuse the outer directory, which might otherwise pass for a new one. It must never change: a release that
     * continues the conversion of another one would take an unknown marker for the identity of the server.
     */
    private static final String MARKER = "format 4\nrole encrypted storage\ngroup any\n";

    private static final Set<String> STAY_OUTSIDE =
            Set.of(DataDirectory.LOCK_FILE, Vault.CONTENTS, UnitUser.DISK_FOLDER, "log");

    /** Later backups have their own encryption and stay outside, so that they are readable while the server is stopped. */
    private static final String OLD_BACKUPS = "backups-before-encryption";

    private static final int BATCH_FILES = 256;
    private static final long BATCH_BYTES = 64 << 20;

    private final Path data;
    private final BooleanSupplier cancelled;

    Conversion(Path data, BooleanSupplier cancelled) {
        this.data = data;
        this.cancelled = cancelled;
    }

    /** Returns why a directory, which need not exist, cannot be encrypted, with the remedy. */
    public static Optional<String> obstacle(Path data) throws IOException {
        if (!Fscrypt.isSupported(Disks.existing(data))) {
            return Optional.of(unsupported(data));
        }
        if (Files.notExists(data)) {
            return Optional.empty();
        }
        DataDirectory.requireOwn(data);
        // Chunks are the only part that can be elsewhere, and a scan of all of them would take too long.
        for (Path entry : entries(data)) {
            if (Files.isSymbolicLink(entry) || Disks.device(entry) != Disks.device(data)) {
                return Optional.of(entry
                        + " is a symbolic link or a mount point, and cannot be encrypted with the rest; drain the node,"
                        + " and add its disk again with: dbfs node add DIR");
            }
        }
        return Optional.empty();
    }

    /** Refuses a directory that has an {@link #obstacle}. */
    static void requirePossible(Path data) throws IOException {
        Optional<String> obstacle = obstacle(data);
        if (obstacle.isPresent()) {
            throw new DataDirectoryException(obstacle.get());
        }
    }

    static String unsupported(Path data) throws IOException {
        Disks.Filesystem store = Disks.filesystem(data);
        String cause = "the " + store.type() + " filesystem of " + data + " cannot encrypt directories; ";
        if (Disks.device(data) == Disks.device(Path.of("/"))) {
            return cause
                    + "it is the root filesystem, so put the data on another disk (--data DIR for dbfs init, join and up), formatted with: sudo mkfs.ext4 -O encrypt DEVICE"
                    + (store.type().equals("ext4")
                            ? "; some kernels also allow: sudo tune2fs -O encrypt " + store.source()
                            : "");
        }
        return switch (store.type()) {
            case "ext4" ->
                cause + "enable that with: sudo tune2fs -O encrypt " + store.source()
                        + " (unmount it first if the device is busy)";
            case "f2fs" -> cause + "unmount it, and enable that with: sudo fsck.f2fs -O encrypt " + store.source();
            default -> cause + "use a disk on dm-crypt, or format an empty one with: sudo mkfs.ext4 -O encrypt DEVICE";
        };
    }

    /** Returns whether a directory has no data yet. */
    static boolean isUnused(Path data) throws IOException {
        return Files.notExists(data) || entries(data).isEmpty();
    }

    private static List<Path> entries(Path data) throws IOException {
        try (Stream<Path> entries = Files.list(data)) {
            return entries.filter(entry -> {
                        String name = entry.getFileName().toString();
                        return !STAY_OUTSIDE.contains(name) && !name.startsWith(Vault.KEYS);
                    })
                    .sorted()
                    .toList();
        }
    }

    void run() throws IOException {
        Path contents = data.resolve(Vault.CONTENTS);
        Path identity = data.resolve(DataDirectory.IDENTITY_FILE);
        if (Files.notExists(identity) || !Files.readString(identity).equals(MARKER)) {
            if (Files.exists(identity)) {
                DurableFiles.write(contents.resolve(DataDirectory.IDENTITY_FILE), Files.readString(identity));
            }
            DurableFiles.write(identity, MARKER);
        }
        for (Path entry : entries(data)) {
            String name = entry.getFileName().toString();
            if (!entry.equals(identity)) {
                move(List.of(entry), file -> contents.resolve(name.equals(BackupPolicy.FOLDER) ? OLD_BACKUPS : name));
            }
        }
        DurableFiles.sync(data);
    }

    /** Moves entries of one directory. */
    private void move(List<Path> sources, UnaryOperator<Path> targets) throws IOException {
        List<Path> copied = new ArrayList<>();
        long bytes = 0;
        for (Path source : sources) {
            if (cancelled.getAsBoolean()) {
                throw new InterruptedIOException("the encryption of " + data + " continues at the next start");
            }
            if (Files.isSymbolicLink(source)) {
                throw new DataDirectoryException(
                        source
                                + " is a symbolic link, which cannot be encrypted; put its target in its place, and start the server again");
            }
            Path target = targets.apply(source);
            if (Files.isDirectory(source, LinkOption.NOFOLLOW_LINKS)) {
                moveDirectory(source, target);
                continue;
            }
            Files.copy(source, target, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.COPY_ATTRIBUTES);
            copied.add(source);
            bytes += Files.size(target);
            if (copied.size() >= BATCH_FILES || bytes >= BATCH_BYTES) {
                commit(copied, targets);
                bytes = 0;
            }
        }
        commit(copied, targets);
    }

    private void moveDirectory(Path source, Path target) throws IOException {
        PrivateDirectory.prepareChild(target);
        List<Path> children;
        try (Stream<Path> entries = Files.list(source)) {
            children = entries.toList();
        }
        move(children, child -> target.resolve(child.getFileName()));
        Files.delete(source);
    }

    private static void commit(List<Path> copied, UnaryOperator<Path> targets) throws IOException {
        for (Path source : copied) {
            DurableFiles.sync(targets.apply(source));
        }
        if (!copied.isEmpty()) {
            DurableFiles.sync(targets.apply(copied.get(0)).resolveSibling("."));
        }
        for (Path source : copied) {
            Files.delete(source);
        }
        copied.clear();
    }
}
