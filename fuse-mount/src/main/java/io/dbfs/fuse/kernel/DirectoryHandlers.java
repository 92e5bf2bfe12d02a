package io.dbfs.fuse.kernel;

import io.dbfs.common.FsException;
import io.dbfs.common.access.AccessRules;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.common.fs.HandleId;

/** Handles open directories. */
final class DirectoryHandlers {
    private static final int FUSE_FSYNC_FDATASYNC = 1;

    private final FileSystem fileSystem;
    private final AttributesWire wire;
    private final ChangedPermissions permissions;

    DirectoryHandlers(FileSystem fileSystem, AttributesWire wire, ChangedPermissions permissions) {
        this.fileSystem = fileSystem;
        this.wire = wire;
        this.permissions = permissions;
    }

    void register(Dispatcher dispatcher) {
        dispatcher
                .on(Opcode.OPENDIR, this::open)
                .on(Opcode.READDIR, (in, reply) -> read(in, reply, /* plus= */ false))
                .on(Opcode.READDIRPLUS, (in, reply) -> read(in, reply, /* plus= */ true))
                .on(Opcode.RELEASEDIR, this::release)
                .on(Opcode.FSYNCDIR, this::fsync);
    }

    private void open(Request in, Reply reply) {
        permissions.require(in.caller(), in.inode(), AccessRules.READ);
        HandleId handle = fileSystem.openDirectory(in.caller(), in.inode());
        if (!reply.u64(handle.value()).u64(0).send()) {
            fileSystem.releaseDirectory(in.inode(), handle);
        }
    }

    private void read(Request in, Reply reply, boolean plus) {
        HandleId handle = in.handle();
        long cookie = in.u64();
        int capacity = Math.min(in.u32(), RequestMemory.MAX_DATA_BYTES);
        EntryWriter sink = new EntryWriter(reply, wire, capacity, plus);
        try {
            fileSystem.readDirectory(in.caller(), in.inode(), handle, cookie, sink);
        } catch (FsException failure) {
            if (sink.isEmpty()) {
                throw failure;
            }
            // Return the entries so far; the failure will recur with the next request.
        }
        reply.send();
    }

    private void release(Request in, Reply reply) {
        fileSystem.releaseDirectory(in.inode(), in.handle());
        reply.send();
    }

    private void fsync(Request in, Reply reply) {
        HandleId handle = in.handle();
        fileSystem.fsyncDirectory(in.caller(), in.inode(), handle, (in.u32() & FUSE_FSYNC_FDATASYNC) != 0);
        reply.send();
    }
}
