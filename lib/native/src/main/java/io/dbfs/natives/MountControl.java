package io.dbfs.natives;

import java.nio.file.Path;

/** Requests to the daemon of a DBFS mount, which are sent with ioctl(2) on any of its files. */
public final class MountControl {
    /** Empties the mount's caches. It is {@code _IO(0xdb, 1)}, and has no argument. */
    public static final int EVICT_CACHES = 0xdb01;

    private static final int O_NONBLOCK = 04000;
    private static final int O_CLOEXEC = 02000000;

    private MountControl() {}

    /** Sends {@link #EVICT_CACHES} to the mount that has this file or directory. */
    public static void evictCaches(Path path) throws NativeException {
        try (Descriptor opened =
                Descriptor.of("open " + path, SystemCalls.C.open(path.toString(), O_NONBLOCK | O_CLOEXEC))) {
            opened.call("ioctl on " + path, number -> SystemCalls.C.ioctl(number, EVICT_CACHES, new byte[0]));
        }
    }
}
