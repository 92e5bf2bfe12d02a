package io.dbfs.csi;

import io.dbfs.fuse.MountException;
import io.dbfs.fuse.MountTable;
import io.dbfs.fuse.libfuse.Unmounter;
import io.dbfs.fuse.mount.BindMount;
import io.dbfs.fuse.mount.MountPoints;
import io.grpc.Status;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Manages the volumes of this host's containers, which are bind mounts of directories in the host's mount. All state is
 * in the kernel's mount table, so nothing is lost when this process exits. Calls for the same target must not overlap.
 */
final class PublishedVolumes {
    private static final String NOT_SERVED = " is not mounted now; is its process running?";

    /** The maximum number of stacked mounts that one call removes. */
    private static final int STACKED_MAX = 16;

    private final Path mount;
    private final Path volumes;

    /**
     * @param mount where the host has mounted DBFS
     * @param directory path of the directory of volumes, from the mount's root
     */
    PublishedVolumes(Path mount, String directory) {
        this.mount = mount;
        this.volumes = mount.resolve(directory.replaceFirst("^/+", ""));
    }

    /** Whether the mount is there and its process runs. */
    boolean isReady() {
        return MountTable.read().fuseTypeAt(mount).isPresent() && !MountPoints.isDead(mount);
    }

    /**
     * Publishes a volume to a container. A stale bind mount from an earlier mount of this host is covered instead of
     * removed, because a running container only sees the new mount if it is stacked on the old one.
     *
     * @param group gets access to a writable volume when it is first published at this path, but not on repeated calls
     * @throws io.grpc.StatusRuntimeException UNAVAILABLE without a mount; NOT_FOUND; ALREADY_EXISTS if the target has
     *     another volume, or other options
     */
    void publish(String id, Path place, Set<String> options, Optional<VolumeGroup> group) {
        if (!isReady()) {
            throw CsiCalls.refusal(Status.UNAVAILABLE, mount + NOT_SERVED);
        }
        Path volume = volumes.resolve(id);
        if (!VolumeIds.isValid(id) || !Files.isDirectory(volume)) {
            throw CsiCalls.refusal(Status.NOT_FOUND, "no volume " + id);
        }
        Path target = located(place);
        MountTable table = MountTable.read();
        if (table.typeAt(target).isPresent()) {
            if (!MountPoints.isDead(target)) {
                requireSame(volume, target, options, table.optionsAt(target));
                return;
            }
        } else {
            if (!options.contains("ro")) {
                group.ifPresent(owner -> owner.grant(volume));
            }
            createDirectories(target);
        }
        BindMount.create(volume, target, options);
    }

    /** The path as in the kernel's mount table; its parent is created if it is missing. */
    private static Path located(Path place) {
        createDirectories(Objects.requireNonNull(place.getParent(), "the root directory"));
        return MountPoints.locate(place);
    }

    private static void createDirectories(Path directory) {
        try {
            var _ = Files.createDirectories(directory);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void requireSame(Path volume, Path target, Set<String> options, Set<String> actual) {
        try {
            if (Files.isSameFile(volume, target)
                    && actual.containsAll(options)
                    && actual.contains("ro") == options.contains("ro")) {
                return;
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        throw CsiCalls.refusal(
                Status.ALREADY_EXISTS, target + " has another volume, or this one with other options: " + actual);
    }

    /** Unmounts a container's volume and removes the mount point. */
    void unpublish(Path place) {
        if (Files.notExists(Objects.requireNonNull(place.getParent(), "the root directory"))) {
            return;
        }
        Path target = located(place);
        for (int stacked = 0; MountTable.read().typeAt(target).isPresent(); stacked++) {
            if (stacked == STACKED_MAX) {
                throw new MountException("cannot unmount " + target + ": it is still mounted");
            }
            Unmounter.of(target).detach();
        }
        try {
            Files.deleteIfExists(target);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Returns the path of a published volume, for querying its space.
     *
     * @throws io.grpc.StatusRuntimeException NOT_FOUND if no volume is there; UNAVAILABLE without a mount
     */
    Path requirePublished(Path place) {
        if (Files.notExists(Objects.requireNonNull(place.getParent(), "the root directory"))) {
            throw CsiCalls.refusal(Status.NOT_FOUND, "no volume at " + place);
        }
        Path target = located(place);
        if (MountTable.read().fuseTypeAt(target).isEmpty()) {
            throw CsiCalls.refusal(Status.NOT_FOUND, "no volume at " + target);
        }
        if (MountPoints.isDead(target)) {
            throw CsiCalls.refusal(Status.UNAVAILABLE, target + NOT_SERVED);
        }
        return target;
    }
}
