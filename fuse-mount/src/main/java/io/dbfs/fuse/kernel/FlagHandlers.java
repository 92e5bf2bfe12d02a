package io.dbfs.fuse.kernel;

import io.dbfs.common.Caller;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeFlags;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.natives.MountControl;
import io.dbfs.natives.ProcessUser;

/**
 * Handles ioctl(2): inode flags (ioctl_iflags(2)) and {@link MountControl}; everything else is ENOTTY. The kernel checks that the
 * caller is the owner, and has CAP_LINUX_IMMUTABLE for these flags.
 */
final class FlagHandlers {
    /** This command of {@code linux/fs.h} and the next one take an int. */
    private static final int FS_IOC_GETFLAGS = 0x80086601;

    private static final int FS_IOC_SETFLAGS = 0x40086602;

    /** This command and the next one take a {@code struct fsxattr}, which uses different bits. */
    private static final int FS_IOC_FSGETXATTR = 0x801c581f;

    private static final int FS_IOC_FSSETXATTR = 0x401c5820;
    private static final int FS_XFLAG_IMMUTABLE = 0x8;
    private static final int FS_XFLAG_APPEND = 0x10;

    /** FUSE 7.34 comes with Linux 5.14; before 5.13 the kernel checked no permissions. */
    private static final int CHECKED_SINCE_MINOR = 34;

    private final FileSystem fileSystem;
    private final SessionHandlers session;

    FlagHandlers(FileSystem fileSystem, SessionHandlers session) {
        this.fileSystem = fileSystem;
        this.session = session;
    }

    void register(Dispatcher dispatcher) {
        dispatcher.on(Opcode.IOCTL, this::control);
    }

    /** Reads {@code struct fuse_ioctl_in} and its data; writes {@code struct fuse_ioctl_out} and the result. */
    private void control(Request in, Reply reply) {
        in.skip(Long.BYTES + Integer.BYTES);
        int command = in.u32();
        in.skip(Long.BYTES + Integer.BYTES);
        int outBytes = in.u32();
        if (command != MountControl.EVICT_CACHES && !session.speaks(CHECKED_SINCE_MINOR)) {
            throw new FsException(Errno.ENOTTY);
        }
        reply.zeros(4 * Integer.BYTES);
        int before = reply.payloadBytes();
        switch (command) {
            case FS_IOC_GETFLAGS -> reply.u32(fileSystem.getFlags(in.inode()).bits());
            case FS_IOC_FSGETXATTR -> reply.u32(toAttributes(fileSystem.getFlags(in.inode())));
            case FS_IOC_SETFLAGS -> fileSystem.setFlags(in.caller(), in.inode(), new InodeFlags(in.u32()));
            case FS_IOC_FSSETXATTR -> fileSystem.setFlags(in.caller(), in.inode(), ofAttributes(in));
            case MountControl.EVICT_CACHES -> evictCaches(in.caller());
            default -> throw new FsException(Errno.ENOTTY);
        }
        reply.zeros(Math.max(0, outBytes - (reply.payloadBytes() - before))).send();
    }

    /** The caches serve all users of the mount. */
    private void evictCaches(Caller caller) {
        if (caller.uid() != 0 && caller.uid() != ProcessUser.id()) {
            throw new FsException(Errno.EPERM, "only root and the owner of the mount may evict its caches");
        }
        fileSystem.evictCaches();
    }

    private static int toAttributes(InodeFlags flags) {
        return (flags.has(InodeFlags.IMMUTABLE) ? FS_XFLAG_IMMUTABLE : 0)
                | (flags.has(InodeFlags.APPEND_ONLY) ? FS_XFLAG_APPEND : 0);
    }

    /** The extent size hints and project ids that follow the bits are not supported. */
    private static InodeFlags ofAttributes(Request in) {
        int bits = in.u32();
        int extentBytes = in.u32();
        in.skip(Integer.BYTES);
        int project = in.u32();
        int copyExtentBytes = in.u32();
        if ((bits & ~(FS_XFLAG_IMMUTABLE | FS_XFLAG_APPEND)) != 0
                || extentBytes != 0
                || project != 0
                || copyExtentBytes != 0) {
            throw new FsException(Errno.EOPNOTSUPP, "struct fsxattr with more than immutable and append-only");
        }
        return new InodeFlags(((bits & FS_XFLAG_IMMUTABLE) != 0 ? InodeFlags.IMMUTABLE.bits() : 0)
                | ((bits & FS_XFLAG_APPEND) != 0 ? InodeFlags.APPEND_ONLY.bits() : 0));
    }
}
