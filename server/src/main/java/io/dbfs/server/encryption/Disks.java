package io.dbfs.server.encryption;

import io.dbfs.support.host.BlockDevice;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Finds the block devices below a path.
 *
 * @param blocks the directory /sys/dev/block
 */
public record Disks(Path blocks) {
    public static final Disks OF_HOST = new Disks(Path.of("/sys/dev/block"));

    /** Returns the path, or its nearest ancestor that exists. */
    static Path existing(Path path) {
        Path present = path.toAbsolutePath();
        while (Files.notExists(present)) {
            present = present.resolveSibling(".").normalize();
        }
        return present;
    }

    /** Resolves the symbolic links in the part of a path that exists. */
    public static Path resolved(Path path) {
        Path whole = path.toAbsolutePath().normalize();
        Path present = existing(whole);
        try {
            return present.toRealPath().resolve(present.relativize(whole));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static long device(Path path) throws IOException {
        return (Long) Files.getAttribute(existing(path), "unix:dev");
    }

    /** Returns the name of a path's device in {@link #blocks}. */
    static String number(Path path) throws IOException {
        return BlockDevice.number(existing(path));
    }

    /** The type of a filesystem, and its device or dataset. */
    record Filesystem(String type, String source) {}

    /** Finds the filesystem of a path by its device number. The JDK searches by path, and can return a filesystem that is mounted over. */
    static Filesystem filesystem(Path path) throws IOException {
        String number = number(path);
        return Files.readAllLines(Path.of("/proc/self/mountinfo"), StandardCharsets.ISO_8859_1).stream()
                .filter(line -> line.split(" ", -1)[2].equals(number))
                .map(line ->
                        line.substring(line.indexOf(" - ") + " - ".length()).split(" ", -1))
                .map(fields -> new Filesystem(fields[0], fields[1]))
                .findFirst()
                .orElse(new Filesystem("local", ""));
    }

    /** Returns whether a path is on dm-crypt or on an encrypted ZFS dataset. */
    public boolean isEncrypted(Path path) throws IOException {
        Path device = blocks.resolve(number(path));
        if (Files.exists(device)) {
            return isEncryptedDevice(device);
        }
        Filesystem filesystem = filesystem(path);
        return filesystem.type().equals("zfs") && isEncryptedDataset(filesystem.source());
    }

    private static boolean isEncryptedDevice(Path device) throws IOException {
        Path uuid = device.resolve("dm/uuid");
        // cryptsetup also uses this prefix for devices that only authenticate.
        if (Files.exists(uuid) && Files.readString(uuid).matches("(?s)CRYPT-(?!VERITY|INTEGRITY).*")) {
            return true;
        }
        List<Path> below = below(device);
        for (Path lower : below) {
            if (!isEncryptedDevice(lower)) {
                return false;
            }
        }
        return !below.isEmpty();
    }

    private static boolean isEncryptedDataset(String dataset) throws IOException {
        // Through env, so that a missing program is an answer and not a failure.
        Process zfs = new ProcessBuilder("env", "zfs", "get", "-H", "-o", "value", "encryption", dataset)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        try (BufferedReader output = zfs.inputReader(StandardCharsets.UTF_8)) {
            return String.valueOf(output.readLine()).startsWith("aes-");
        }
    }

    /** Returns whether the key file is stored on the same disks as the data. */
    boolean exposes(Path keyFile, Path data) throws IOException {
        return !isEncrypted(keyFile)
                && !Collections.disjoint(disks(blocks.resolve(number(keyFile))), disks(blocks.resolve(number(data))));
    }

    private static Set<Path> disks(Path device) throws IOException {
        if (Files.notExists(device)) {
            return Set.of(device);
        }
        Set<Path> disks = new HashSet<>();
        for (Path lower : below(device)) {
            disks.addAll(disks(lower));
        }
        return disks.isEmpty() ? Set.of(device.toRealPath()) : disks;
    }

    private static List<Path> below(Path device) throws IOException {
        return new BlockDevice(device.toRealPath()).below();
    }
}
