package io.dbfs.fuse.kernel;

import io.dbfs.common.Caller;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.Name;
import io.dbfs.common.access.AccessRules;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.common.fs.FileSystem.Created;
import io.dbfs.common.fs.FileSystem.FileRange;
import io.dbfs.common.fs.FileSystem.LockOwner;
import io.dbfs.common.fs.FileSystem.Opened;
import io.dbfs.common.fs.HandleId;
import io.dbfs.common.fs.KernelCache;
import io.dbfs.common.fs.Whence;
import io.dbfs.fuse.Privileges;
import java.util.Optional;
import java.util.OptionalInt;

/** Handles open files: open, read, write and release. */
final class FileHandlers {
    private static final int FUSE_FSYNC_FDATASYNC = 1;
    /** The data is written back from the page cache, with a handle chosen by the kernel. */
    private static final int FUSE_WRITE_CACHE = 1;

    private static final int FUSE_WRITE_KILL_SUIDGID = 1 << 2;
    private static final int FUSE_OPEN_KILL_SUIDGID = 1;
    private static final int O_ACCMODE = 3;
    private static final int O_RDONLY = 0;
    private static final int SEEK_DATA = 3;
    private static final int SEEK_HOLE = 4;
    private static final long COPY_BYTES_MAX = 0xffff_f000L;

    private final FileSystem fileSystem;
    private final AttributesWire wire;
    private final Privileges privileges;
    private final KernelCache cache;
    private final ChangedPermissions permissions;

    FileHandlers(
            FileSystem fileSystem,
            AttributesWire wire,
            Privileges privileges,
            KernelCache cache,
            ChangedPermissions permissions) {
        this.fileSystem = fileSystem;
        this.wire = wire;
        this.privileges = privileges;
        this.cache = cache;
        this.permissions = permissions;
    }

    void register(Dispatcher dispatcher) {
        dispatcher
                .on(Opcode.CREATE, this::create)
                .on(Opcode.TMPFILE, this::createUnnamed)
                .on(Opcode.OPEN, this::open)
                .on(Opcode.READ, this::read)
                .on(Opcode.WRITE, this::write)
                .on(Opcode.FLUSH, this::flush)
                .on(Opcode.FSYNC, this::fsync)
                .on(Opcode.RELEASE, this::release)
                .onTaken(Opcode.RELEASE, fileSystem::closing)
                .on(Opcode.FALLOCATE, this::allocate)
                .on(Opcode.LSEEK, this::seek)
                .on(Opcode.COPY_FILE_RANGE, this::copyRange)
                .on(Opcode.COPY_FILE_RANGE_64, this::copyLongRange);
    }

    private void create(Request in, Reply reply) {
        int flags = in.u32();
        int mode = in.u32();
        Caller caller = in.callerWithUmask();
        in.skip(4);
        Name name = in.name();
        send(reply, fileSystem.create(caller, in.inode(), name, mode, flags), flags);
    }

    /**
     * As CREATE; the name in the request is meaningless. Refused in directories without any permissions: overlayfs tries it in
     * its work directory, and if it succeeds, many kernels return ESTALE for files that were copied up this way
     * (fs/overlayfs/copy_up.c, ovl_copy_up_tmpfile). After a refusal overlayfs creates named files.
     */
    private void createUnnamed(Request in, Reply reply) {
        if (fileSystem.getAttributes(in.caller(), in.inode(), Optional.empty()).mode() == 0) {
            throw new FsException(Errno.EOPNOTSUPP);
        }
        int flags = in.u32();
        int mode = in.u32();
        send(reply, fileSystem.createUnnamed(in.callerWithUmask(), in.inode(), mode, flags), flags);
    }

    private void send(Reply reply, Created created, int flags) {
        wire.putEntry(reply, created.entry());
        if (!OpenWire.put(reply, created.opened(), !fileSystem.keepsLocks() && readsOnly(flags))
                .send()) {
            InodeId inode = created.entry().attributes().inode();
            fileSystem.release(inode, created.opened().handle());
            fileSystem.forget(inode, 1);
        }
    }

    private void open(Request in, Reply reply) {
        int flags = in.u32();
        boolean killsPrivileges = (in.u32() & FUSE_OPEN_KILL_SUIDGID) != 0;
        permissions.require(in.caller(), in.inode(), AccessRules.wantedByOpen(flags));
        if (killsPrivileges) {
            clearPrivileges(in.caller(), in.inode(), Optional.empty());
        }
        Opened opened = fileSystem.open(in.caller(), in.inode(), flags);
        if (!OpenWire.put(reply, opened, !fileSystem.keepsLocks() && readsOnly(flags))
                .send()) {
            // The open was interrupted: the kernel will not send a release.
            fileSystem.release(in.inode(), opened.handle());
        }
    }

    private static boolean readsOnly(int flags) {
        return (flags & O_ACCMODE) == O_RDONLY;
    }

    private void read(Request in, Reply reply) {
        HandleId handle = in.handle();
        long offset = in.u64();
        int size = in.u32();
        if (size < 0 || size > RequestMemory.MAX_DATA_BYTES) {
            throw new FsException(Errno.EINVAL, "read of " + Integer.toUnsignedString(size) + " bytes");
        }
        reply.filled(fileSystem.read(in.inode(), handle, offset, reply.payload(size)))
                .send();
        fileSystem.readAnswered(in.inode());
    }

    private void write(Request in, Reply reply) {
        HandleId handle = in.handle();
        long offset = in.u64();
        int size = in.u32();
        int writeFlags = in.u32();
        in.skip(8);
        int flags = in.u32();
        in.skip(4);
        if ((writeFlags & FUSE_WRITE_KILL_SUIDGID) != 0) {
            clearPrivileges(in.caller(), in.inode(), Optional.of(handle));
        }
        if ((writeFlags & FUSE_WRITE_CACHE) != 0) {
            fileSystem.writePages(in.caller(), in.inode(), handle, offset, in.data(size));
        } else {
            fileSystem.write(in.caller(), in.inode(), handle, offset, in.data(size), OptionalInt.of(flags));
        }
        reply.u32(size).u32(0).send();
    }

    /** Also invalidates the kernel's cached mode. */
    private void clearPrivileges(Caller caller, InodeId inode, Optional<HandleId> handle) {
        if (privileges.clear(caller, inode, handle)) {
            cache.invalidateAttributes(inode);
        }
    }

    /**
     * For these operations the kernel does not indicate whether to clear privileges. Root's operations keep them, as on a local
     * filesystem.
     */
    private void clearPrivilegesByUser(Caller caller, InodeId inode, HandleId handle) {
        if (caller.uid() != 0) {
            clearPrivileges(caller, inode, Optional.of(handle));
        }
    }

    private void flush(Request in, Reply reply) {
        HandleId handle = in.handle();
        in.skip(8);
        Runnable releaseLocks = fileSystem.closingOwner(new LockOwner(in.inode(), handle, in.u64()));
        reply.pending().allowAbandon();
        try {
            fileSystem.flush(in.inode(), handle);
        } finally {
            releaseLocks.run();
        }
        reply.send();
    }

    private void fsync(Request in, Reply reply) {
        HandleId handle = in.handle();
        fileSystem.fsync(in.inode(), handle, (in.u32() & FUSE_FSYNC_FDATASYNC) != 0);
        reply.send();
    }

    private void release(Request in, Reply reply) {
        fileSystem.release(in.inode(), in.handle());
        reply.send();
    }

    private void allocate(Request in, Reply reply) {
        HandleId handle = in.handle();
        long offset = in.u64();
        long length = in.u64();
        clearPrivilegesByUser(in.caller(), in.inode(), handle);
        fileSystem.allocate(in.caller(), in.inode(), handle, in.u32(), offset, length);
        reply.send();
    }

    private void seek(Request in, Reply reply) {
        HandleId handle = in.handle();
        long offset = in.u64();
        int code = in.u32();
        Whence whence = switch (code) {
            case SEEK_DATA -> Whence.SEEK_DATA;
            case SEEK_HOLE -> Whence.SEEK_HOLE;
            default -> throw new FsException(Errno.EINVAL, "lseek whence " + code);
        };
        reply.u64(fileSystem.seek(in.inode(), handle, offset, whence)).send();
    }

    /** The reply has only 32 bits for the length: copies as much as fits, in whole pages. */
    private void copyRange(Request in, Reply reply) {
        reply.u32((int) copied(in, COPY_BYTES_MAX)).u32(0).send();
    }

    private void copyLongRange(Request in, Reply reply) {
        reply.u64(copied(in, Long.MAX_VALUE)).send();
    }

    private long copied(Request in, long most) {
        FileRange source = new FileRange(in.inode(), in.handle(), in.u64());
        FileRange target = new FileRange(in.otherInode(), in.handle(), in.u64());
        long length = in.u64();
        clearPrivilegesByUser(in.caller(), target.inode(), target.handle());
        return fileSystem.copyRange(
                in.caller(), source, target, Long.compareUnsigned(length, most) < 0 ? length : most);
    }

    /** {@code struct fuse_open_out}. */
    private static final class OpenWire {
        private static final int FOPEN_DIRECT_IO = 1;
        private static final int FOPEN_KEEP_CACHE = 1 << 1;
        private static final int FOPEN_NOFLUSH = 1 << 5;
        private static final int FOPEN_PARALLEL_DIRECT_WRITES = 1 << 6;

        private OpenWire() {}

        /**
         * Writes {@code struct fuse_open_out}.
         *
         * @param skipFlush the kernel need not send FLUSH when a descriptor is closed: there are neither data nor locks
         */
        static Reply put(Reply reply, Opened opened, boolean skipFlush) {
            int flags = (opened.directIo() ? FOPEN_DIRECT_IO | FOPEN_PARALLEL_DIRECT_WRITES : 0)
                    | (opened.keepCache() ? FOPEN_KEEP_CACHE : 0)
                    | (skipFlush ? FOPEN_NOFLUSH : 0);
            return reply.u64(opened.handle().value()).u32(flags).u32(0);
        }
    }
}
