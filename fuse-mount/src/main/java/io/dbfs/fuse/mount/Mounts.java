package io.dbfs.fuse.mount;

import io.dbfs.common.fs.FileSystem;
import io.dbfs.common.metrics.CallTimes;
import io.dbfs.common.takeover.KeptStore;
import io.dbfs.fuse.Adapter;
import io.dbfs.fuse.Mount;
import io.dbfs.fuse.MountException;
import io.dbfs.fuse.MountOptions;
import io.dbfs.fuse.MountTable;
import io.dbfs.fuse.jnr.JnrMounter;
import io.dbfs.fuse.kernel.KernelMounter;
import io.dbfs.fuse.libfuse.LibFuse;
import io.dbfs.fuse.libfuse.LibFuse3;
import io.dbfs.fuse.libfuse.Unmounter;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Mounts and unmounts filesystems. */
public final class Mounts {
    private static final Logger LOG = LoggerFactory.getLogger(Mounts.class);

    private Mounts() {}

    /** As {@link #mount(FileSystem, Path, MountOptions, CallTimes)}, without reporting the latency of operations. */
    public static Mount mount(FileSystem fileSystem, Path mountPoint, MountOptions options) {
        return mount(fileSystem, mountPoint, options, new CallTimes(System::nanoTime));
    }

    /**
     * Mounts a filesystem; programs can use it when this returns. This process must never access the mounted tree itself: the
     * call could deadlock.
     *
     * @param operations measures what programs do, by the name of the operation
     * @throws MountException if the mount fails
     */
    public static Mount mount(FileSystem fileSystem, Path mountPoint, MountOptions options, CallTimes operations) {
        return mount(fileSystem, mountPoint, options, operations, KeptStore.NONE);
    }

    /** As above, and records in a store what a successor needs to take the mount over, if the adapter allows that. */
    public static Mount mount(
            FileSystem fileSystem, Path mountPoint, MountOptions options, CallTimes operations, KeptStore store) {
        return mountOn(fileSystem, MountPoints.prepare(mountPoint, options), options, operations, store);
    }

    /**
     * Mounts a filesystem whose mount point programs must never write to. An empty mount point is {@link MountPointLock locked}. One
     * that contains files is covered, because a refusal would leave it open to further writes.
     *
     * @throws MountException if the mount fails
     */
    public static Mount mountPersistently(
            FileSystem fileSystem, Path mountPoint, MountOptions options, CallTimes operations, KeptStore store) {
        // Loaded first, to keep the time between a dead mount and its replacement short.
        var _ = options.adapter() == Adapter.JNR ? LibFuse.instance() : LibFuse3.load();
        Path directory = MountPoints.locate(mountPoint);
        MountPoints.clearDeadMount(directory);
        boolean empty = MountPoints.isEmptyDirectory(directory);
        MountPoints.requirePermission(directory, options);
        if (empty) {
            MountPointLock.lock(directory);
        } else {
            LOG.warn(
                    "mount point {} is not empty: the mount hides its files, and it stays writable while unmounted;"
                            + " unmount it and move the files away",
                    directory);
        }
        return mountOn(
                fileSystem,
                directory,
                empty || options.adapter() != Adapter.JNR ? options : options.overFiles(),
                operations,
                store);
    }

    private static Mount mountOn(
            FileSystem fileSystem, Path directory, MountOptions options, CallTimes operations, KeptStore store) {
        return switch (options.adapter()) {
            case KERNEL -> KernelMounter.mount(fileSystem, directory, options, operations, store);
            case JNR -> JnrMounter.mount(fileSystem, directory, options, operations);
        };
    }

    /**
     * Unmounts a directory that any process has mounted; the process that serves it notices and exits. Removes a dead
     * mount as well.
     *
     * @param lazily also if the mount is in use; programs keep their open files
     * @throws MountException if no FUSE filesystem is mounted there, if it is in use, or if unmounting is not permitted
     */
    public static void unmount(Path mountPoint, boolean lazily) {
        Path directory = MountPoints.locate(mountPoint);
        if (MountTable.read().fuseTypeAt(directory).isEmpty()) {
            throw new MountException("nothing is mounted at " + directory);
        }
        Unmounter unmounter = Unmounter.of(directory);
        if (lazily) {
            unmounter.detach();
        } else {
            unmounter.unmount();
        }
    }

    /**
     * Unmounts a directory without accessing it, and fails the calls that are waiting.
     *
     * @throws MountException if that is not permitted
     */
    public static void abort(Path mountPoint) {
        Unmounter.of(MountPoints.locate(mountPoint)).force();
    }
}
