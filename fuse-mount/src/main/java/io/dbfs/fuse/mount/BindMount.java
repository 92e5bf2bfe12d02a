package io.dbfs.fuse.mount;

import io.dbfs.common.Errno;
import io.dbfs.fuse.MountException;
import io.dbfs.fuse.MountTable;
import io.dbfs.fuse.libfuse.LibC;
import io.dbfs.fuse.libfuse.Unmounter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;

/** Creates bind mounts (MS_BIND of mount(2)), which requires root. */
public final class BindMount {
    private static final long MS_REMOUNT = 32;
    private static final long MS_BIND = 4096;
    /** The flags that a bind mount can add to those of its source. */
    private static final Map<String, Long> FLAGS = Map.of("ro", 1L, "nosuid", 2L, "nodev", 4L, "noexec", 8L);

    private BindMount() {}

    /** The options that {@link #create} takes: "ro", "nosuid", "nodev" and "noexec". */
    public static Set<String> options() {
        return FLAGS.keySet();
    }

    /**
     * Creates a bind mount. It has these options and those of the source's mount from the moment it appears.
     *
     * @throws MountException if the kernel refuses
     */
    public static void create(Path source, Path target, Set<String> options) {
        if (options.isEmpty()) {
            bind(source, target);
            return;
        }
        // Options are set by a second system call. A process that exits between the two calls must not leave a mount
        // without them.
        try {
            Path prepared = Files.createTempDirectory("dbfs-bind");
            try {
                bind(source, prepared);
                try {
                    restrict(prepared, options);
                    bind(prepared, target);
                } finally {
                    Unmounter.of(prepared).detach();
                }
            } finally {
                Files.delete(prepared);
            }
        } catch (IOException e) {
            throw new MountException("cannot bind " + source + " to " + target + ": " + e.getMessage(), e);
        }
    }

    private static void bind(Path source, Path target) {
        requireDone(LibC.mount(source.toString(), target.toString(), MS_BIND), source, target);
    }

    /** Adds options to a mount. The existing options are repeated, because the kernel would otherwise drop them. */
    private static void restrict(Path mount, Set<String> options) {
        Set<String> inherited = MountTable.read().optionsAt(mount);
        long flags = FLAGS.entrySet().stream()
                .filter(flag -> options.contains(flag.getKey()) || inherited.contains(flag.getKey()))
                .mapToLong(Map.Entry::getValue)
                .sum();
        requireDone(LibC.mount("none", mount.toString(), MS_REMOUNT | MS_BIND | flags), mount, mount);
    }

    private static void requireDone(int result, Path source, Path target) {
        if (result != 0) {
            throw new MountException("cannot bind " + source + " to " + target + ": "
                    + Errno.ofCode(-result).map(Errno::name).orElse("errno " + -result));
        }
    }
}
