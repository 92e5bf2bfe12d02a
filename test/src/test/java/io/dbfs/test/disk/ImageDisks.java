package io.dbfs.test.disk;

import io.dbfs.test.harness.Shell;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;

/**
 * Disks that are ext4 images on loop devices. Unlike {@link MemoryDisks}, they support encryption and need little CPU time,
 * but they cannot be slow or broken. Requires root. Thread-safe.
 */
public final class ImageDisks implements FaultyDisks, AutoCloseable {
    private final Path parent;
    private final Set<String> mounted = new HashSet<>();

    /** The images and their mount points are in the given directory. */
    public ImageDisks(Path parent) {
        this.parent = parent;
    }

    /** Returns a command for EXT4_IOC_SHUTDOWN without a flush of the journal, which discards everything that is not durable. */
    public static String shutdown(String mountPoint) {
        return "python3 -c 'import fcntl, os, struct; fcntl.ioctl(os.open(\"" + mountPoint
                + "\", 0), 0x8004587d, struct.pack(\"I\", 2))'";
    }

    /** Mounts an empty disk, in place of an earlier one of this name, and returns its mount point. */
    public synchronized Path create(String name) {
        unmount(name);
        run(
                name,
                "rm -f $disk.image; truncate -s 2G $disk.image; mkdir -p $disk; PATH=$PATH:/usr/sbin mkfs.ext4 -q -m 0 -b 4096 -J size=4 -O encrypt $disk.image");
        mount(name);
        return parent.resolve(name);
    }

    /** Makes a copy of a disk that is not in use. */
    public synchronized void copy(String name) {
        whileUnmounted(name, "cp --sparse=always $disk.image $disk.copy");
    }

    /** Exchanges a disk that is not in use with its copy. */
    public synchronized void exchangeWithCopy(String name) {
        whileUnmounted(name, "mv $disk.image $disk.other; mv $disk.copy $disk.image; mv $disk.other $disk.copy");
    }

    @Override
    public synchronized void losePower(String name) {
        run(name, shutdown(name));
        unmount(name);
        mount(name);
    }

    @Override
    public synchronized void become(DiskState state, String name) {
        switch (state) {
            case GOOD -> run(name, "rm -f $disk/filler; sync $disk");
            // A failed fallocate keeps the blocks that it has allocated.
            case FULL -> run(name, "fails fallocate -l 2G $disk/filler");
            case SLOW, BROKEN -> throw new IllegalArgumentException("state: " + state + " (expected: GOOD or FULL)");
        }
    }

    private void whileUnmounted(String name, String script) {
        unmount(name);
        run(name, script);
        mount(name);
    }

    private void mount(String name) {
        run(name, "mount -o loop,barrier=0,noinit_itable $disk.image $disk");
        mounted.add(name);
    }

    private void unmount(String name) {
        if (mounted.remove(name)) {
            run(name, "umount $disk");
        }
    }

    private void run(String name, String script) {
        Shell.run(parent, "disk=" + name + "; " + script);
    }

    @Override
    public synchronized void close() {
        mounted.forEach(name -> run(name, "umount --lazy $disk"));
        mounted.clear();
    }
}
