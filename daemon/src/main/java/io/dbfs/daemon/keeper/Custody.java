package io.dbfs.daemon.keeper;

import io.dbfs.daemon.keeper.KeeperSocket.Message;
import io.dbfs.daemon.keeper.KeeperSocket.Verb;
import io.dbfs.fuse.MountTable;
import io.dbfs.fuse.libfuse.KilledDaemons;
import io.dbfs.natives.ReadableFile;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The descriptors that a keeper holds for its mount. The kernel keeps the connection open for as long as any process
 * has its descriptor.
 */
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

    private void keepMemory(@Nullable ReadableFile file) {
        if (memory != null) {
            memory.close();
        }
        memory = file;
    }

    private void keepMount(@Nullable ReadableFile file, String newMountPoint, String newDevice) {
        if (connection != null) {
            connection.close();
        }
        connection = file;
        mountPoint = newMountPoint;
        device = newDevice;
    }

    /** Takes over the file of a {@link Verb#KEEP_MEMORY} or {@link Verb#KEEP_MOUNT}. */
    void keep(Message message) {
        if (message.verb() == Verb.KEEP_MEMORY) {
            keepMemory(message.file());
        } else {
            keepMount(message.file(), message.argument(0), message.argument(1));
        }
    }

    /** Sends copies of the descriptors to another process, which can {@link #keep} them. */
    void share(KeeperSocket peer) {
        if (hasMount()) {
            peer.offer(Verb.KEEP_MEMORY, memory);
            peer.offer(Verb.KEEP_MOUNT, connection, mountPoint, device);
        }
    }

    /** Whether the mount is still attached to its directory. */
    boolean isMounted() {
        return MountTable.read().deviceAt(Path.of(mountPoint)).equals(Optional.of(device));
    }

    /** Closes this process's descriptors. */
    void release() {
        keepMount(null, "", "");
        keepMemory(null);
    }

    /** Gives the mount up, so that programs get errors instead of waiting. A stuck daemon may still have the descriptor too. */
    void abandon() {
        boolean hasStuckDaemon = ProcessHandle.current().children().findAny().isPresent();
        if (hasMount() && hasStuckDaemon) {
            KilledDaemons.abort(device, Path.of(mountPoint));
        }
        release();
    }
}
