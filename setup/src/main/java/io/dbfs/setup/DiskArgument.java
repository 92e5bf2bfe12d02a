package io.dbfs.setup;

import io.dbfs.common.CommandFailure;
import io.dbfs.common.DiskClasses;
import io.dbfs.common.text.Quoting;
import io.dbfs.fuse.mount.MountPoints;
import io.dbfs.proto.DiskClass;
import io.dbfs.server.encryption.Disks;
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
                if (taken.startsWith(real) || real.startsWith(taken)) {
                    throw CommandFailure.usage(disk.path() + ": overlaps the data directory " + other
                            + " (expected: a directory on another disk)");
                }
            }
            HostServices.requireUsable(process, disk.path());
            used.add(disk.path());
        }
    }
}
