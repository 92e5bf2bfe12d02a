package io.dbfs.daemon.keeper;

import io.dbfs.fuse.libfuse.KilledDaemons;
import io.dbfs.natives.ReadableFile;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** What a keeper holds of its mount. The kernel keeps the connection open for as long as any process has its descriptor. */
final class Custody {
    private @Nullable ReadableFile memory;
    private @Nullable ReadableFile connection;
    private String mountPoint = "";
    private String device = "";

    boolean hasMount() {
        return connection != null;
    }

    @Nullable
    ReadableFile memory() {
        return memory;
    }

    @Nullable
    ReadableFile connection() {
        return connection;
    }

    /** Empty unless it {@link #hasMount}. */
    String mountPoint() {
        return mountPoint;
    }

    void keepMemory(@Nullable ReadableFile file) {
        if (memory != null) {
            memory.close();
        }
        memory = file;
    }

    void keepMount(@Nullable ReadableFile file, String newMountPoint, String newDevice) {
        if (connection != null) {
            connection.close();
        }
        connection = file;
        mountPoint = newMountPoint;
        device = newDevice;
    }

    /** Gives the mount up, so that programs get errors instead of waiting. A stuck daemon may still have the descriptor too. */
    void abandon() {
        boolean hasStuckDaemon = ProcessHandle.current().children().findAny().isPresent();
        if (hasMount() && hasStuckDaemon) {
            KilledDaemons.abort(device, Path.of(mountPoint));
        }
        keepMount(null, "", "");
        keepMemory(null);
    }
}
