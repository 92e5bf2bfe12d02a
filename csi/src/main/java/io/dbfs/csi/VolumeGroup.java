package io.dbfs.csi;

import io.dbfs.common.Errno;
import io.dbfs.natives.LocalFile;
import io.dbfs.natives.LocalStatus;
import io.dbfs.natives.NativeException;
import io.grpc.Status;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The fsGroup of a pod. It is applied as the kubelet does with {@code fsGroupChangePolicy: OnRootMismatch}. */
record VolumeGroup(int gid) {
    private static final Logger LOG = LoggerFactory.getLogger(VolumeGroup.class);
    private static final int FILE_BITS = 0660;
    /** Includes set-group-ID, so that new files inherit the group. */
    private static final int DIRECTORY_BITS = 02770;
    /** Each level holds two descriptors. */
    private static final int DEPTH_MAX = 256;

    private static final byte[] SELF = {'.'};

    /**
     * Parses the field volume_mount_group, which may be empty.
     *
     * @throws io.grpc.StatusRuntimeException INVALID_ARGUMENT
     */
    static Optional<VolumeGroup> parse(String text) {
        if (text.isEmpty()) {
            return Optional.empty();
        }
        if (!text.matches("[0-9]{1,10}") || Long.parseLong(text) > Integer.MAX_VALUE) {
            throw CsiCalls.refusal(
                    Status.INVALID_ARGUMENT,
                    "volume_mount_group: " + text + " (expected: 0 to " + Integer.MAX_VALUE + ")");
        }
        return Optional.of(new VolumeGroup(Integer.parseInt(text)));
    }

    /**
     * Gives the group access to all files of a volume, unless its root shows that this was done before. Other pods may be changing
     * the volume, so the traversal uses descriptors and never follows a symbolic link.
     */
    void grant(Path volume) {
        try (LocalFile root = LocalFile.directory(volume.toString().getBytes(StandardCharsets.UTF_8))) {
            if (!isGranted(root.status())) {
                grantTree(root, volume, 0);
            }
        } catch (NativeException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Changes a directory after its entries, so that an interrupted traversal is repeated. */
    private void grantTree(LocalFile file, Path volume, int depth) throws NativeException {
        LocalStatus status = file.status();
        if (status.isDirectory() && depth == DEPTH_MAX) {
            LOG.warn("{}: files more than {} levels deep keep their group", volume, DEPTH_MAX);
        } else if (status.isDirectory()) {
            grantEntries(file, volume, depth + 1);
        }
        if (status.isLink() || isGranted(status)) {
            return;
        }
        // As in the kubelet, an immutable file or a squashed root user does not keep the pod from starting.
        if (file.trySetOwner(-1, gid)) {
            file.setMode(status.mode() | bitsOf(status));
        } else {
            LOG.warn(
                    "{}: not permitted to change the group of inode {}",
                    volume,
                    status.identity().inode());
        }
    }

    private void grantEntries(LocalFile directory, Path volume, int depth) throws NativeException {
        try (LocalFile listing = directory.openToRead(SELF, /* follows= */ false)) {
            for (List<byte[]> names = listing.nextNames(); !names.isEmpty(); names = listing.nextNames()) {
                for (byte[] name : names) {
                    try (LocalFile entry = directory.openEntry(name)) {
                        grantTree(entry, volume, depth);
                    } catch (NativeException e) {
                        // Another pod may have removed the entry.
                        if (e.errno() != Errno.ENOENT.code() && e.errno() != Errno.ESTALE.code()) {
                            throw e;
                        }
                    }
                }
            }
        }
    }

    private boolean isGranted(LocalStatus status) {
        return status.gid() == gid && (status.mode() & bitsOf(status)) == bitsOf(status);
    }

    private static int bitsOf(LocalStatus status) {
        return status.isDirectory() ? DIRECTORY_BITS : FILE_BITS;
    }
}
