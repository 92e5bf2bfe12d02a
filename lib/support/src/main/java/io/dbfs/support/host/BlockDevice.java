package io.dbfs.support.host;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A block device, as sysfs describes it. No method accesses the device itself.
 *
 * @param directory its directory in sysfs, with all links resolved
 */
public record BlockDevice(Path directory) {
    private static final Path BY_NUMBER = Path.of("/sys/dev/block");

    /** These drivers report a rotating disk, whatever is behind them. */
    private static final Pattern VIRTUAL = Pattern.compile("(vd|xvd|loop|nbd|rbd).*");

    private static final int BUSY_MILLIS_COLUMN = 9;

    /** Returns the device of an existing path. ZFS, Btrfs, overlays and network filesystems have none. */
    public static Optional<BlockDevice> of(Path path) throws IOException {
        Path link = BY_NUMBER.resolve(number(path));
        return Files.exists(link) ? Optional.of(new BlockDevice(link.toRealPath())) : Optional.empty();
    }

    /** Returns the device number of an existing path as {@code MAJOR:MINOR}. */
    public static String number(Path path) throws IOException {
        long device = (Long) Files.getAttribute(path, "unix:dev");
        return (((device >>> 8) & 0xfff) | ((device >>> 32) & ~0xfffL)) + ":"
                + ((device & 0xff) | ((device >>> 12) & 0xffffff00L));
    }

    public String name() {
        return "/dev/" + directory.getFileName();
    }

    /** Returns the disk of a partition, or the devices that a mapped device consists of. */
    public List<Path> below() throws IOException {
        if (Files.exists(directory.resolve("partition"))) {
            return List.of(directory.resolve("..").normalize());
        }
        if (!Files.isDirectory(directory.resolve("slaves"))) {
            return List.of();
        }
        try (Stream<Path> devices = Files.list(directory.resolve("slaves"))) {
            return devices.toList();
        }
    }

    /** Whether any of the physical disks of this device rotates. */
    public boolean rotates() throws IOException {
        List<Path> below = below();
        for (Path lower : below) {
            if (new BlockDevice(lower.toRealPath()).rotates()) {
                return true;
            }
        }
        Path flag = directory.resolve("queue/rotational");
        return below.isEmpty()
                && !VIRTUAL.matcher(directory.getFileName().toString()).matches()
                && Files.exists(flag)
                && Files.readString(flag).strip().equals("1");
    }

    /** Returns the total time in which the whole disk has had requests in progress. */
    long busyMillis() throws IOException {
        Path disk = Files.exists(directory.resolve("partition")) ? directory.resolve("..") : directory;
        return Long.parseLong(Files.readString(disk.resolve("stat")).strip().split(" +", -1)[BUSY_MILLIS_COLUMN]);
    }
}
