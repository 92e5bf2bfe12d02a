package io.dbfs.setup;

import io.dbfs.common.CommandFailure;
import io.dbfs.common.DiskClasses;
import io.dbfs.common.text.Quoting;
import io.dbfs.fuse.mount.MountPoints;
import io.dbfs.proto.DiskClass;
import io.dbfs.server.encryption.Disks;
import io.dbfs.support.host.BlockDevice;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A disk on the command line: {@code DIR}, {@code ssd:DIR} or {@code hdd:DIR}. */
public record DiskArgument(Path path, Optional<DiskClass> diskClass) {
    public static DiskArgument parse(String text) {
        int colon = text.indexOf(':');
        Optional<DiskClass> given = DiskClasses.parse(text.substring(0, Math.max(0, colon)));
        String directory = given.isPresent() ? text.substring(colon + 1) : text;
        if (directory.isEmpty() || directory.matches("\\w+:/.*")) {
            throw CommandFailure.usage("disk: " + Quoting.name(text) + " (expected: DIR, ssd:DIR or hdd:DIR)");
        }
        return new DiskArgument(Path.of(directory).toAbsolutePath().normalize(), given);
    }

    /** Fails unless these directories are empty, and separate from each other and from those in use. Changes nothing. */
    static void requireUsable(List<DiskArgument> disks, ServiceFile process, List<Path> inUse) throws IOException {
        List<Path> used = new ArrayList<>(inUse);
        for (DiskArgument disk : disks) {
            Path real = Disks.resolved(disk.path());
            if (MountPoints.ofDbfs(real).isPresent()) {
                throw CommandFailure.usage(
                        disk.path() + ": inside a DBFS mount (expected: a directory on a local disk)");
            }
            for (Path other : used) {
                Path taken = Files.exists(other) ? Disks.resolved(other) : other;
                if (taken.equals(real)) {
                    throw CommandFailure.usage(
                            disk.path() + ": already in use, or given twice (expected: a directory on another disk)");
                }
                if (taken.startsWith(real) || real.startsWith(taken)) {
                    throw CommandFailure.usage(disk.path() + ": overlaps the data directory " + other
                            + " (expected: a directory that neither contains it nor is inside it)");
                }
            }
            HostServices.requireUsable(process, disk.path());
            used.add(disk.path());
        }
    }

    /** Returns why this existing directory is probably not a separate disk, given the other directories that store chunks. */
    Optional<String> warning(List<Path> others) throws IOException {
        String device = BlockDevice.number(path);
        for (Path other : others) {
            if (Files.exists(other) && BlockDevice.number(other).equals(device)) {
                return Optional.of(path + " is on the same filesystem as " + other
                        + ", so one disk may get several replicas of a chunk");
            }
        }
        if (Files.getFileStore(path).type().equals("tmpfs")) {
            return Optional.of(path + " is in memory, so its chunks are lost at a reboot");
        }
        return BlockDevice.number(Path.of("/")).equals(device)
                ? Optional.of(path + " is on the root filesystem")
                : Optional.empty();
    }
}
