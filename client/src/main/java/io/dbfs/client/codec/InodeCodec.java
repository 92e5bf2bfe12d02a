package io.dbfs.client.codec;

import io.dbfs.client.model.ContentsAttributes;
import io.dbfs.client.model.Identity;
import io.dbfs.common.ClusterId;
import io.dbfs.common.ContentsStamps;
import io.dbfs.common.InodeFlags;
import io.dbfs.common.InodeId;
import io.dbfs.common.InodeType;
import io.dbfs.proto.FileAttributes;
import io.dbfs.proto.Inode;

/** Converts inodes and their attributes. */
public final class InodeCodec {
    private InodeCodec() {}

    /** Converts an inode of the supernode. */
    public static Identity identity(Inode inode) {
        int home = inode.getHomeCluster();
        return new Identity(
                new InodeId(inode.getId()),
                type(inode.getType()),
                inode.getMode(),
                inode.getUid(),
                inode.getGid(),
                inode.getLinkCount(),
                inode.getDevice(),
                inode.getSize(),
                inode.getAtimeNanos(),
                inode.getMtimeNanos(),
                inode.getCtimeNanos(),
                inode.getCtimeSteps(),
                inode.getBirthNanos(),
                home == 0 ? null : new ClusterId(home),
                inode.getHasXattrs(),
                inode.getHasCapability(),
                InodeFlags.knownOf(inode.getFlags()),
                inode.getParent() == 0 ? null : new InodeId(inode.getParent()),
                PolicyCodec.policy(
                        inode.getStorageClass().getReplicas(),
                        inode.getStorageClass().getDisks(),
                        inode.getStorageClass().getErasure()));
    }

    /** Converts a file's attributes from its cluster. */
    static ContentsAttributes contents(FileAttributes file) {
        return new ContentsAttributes(
                new InodeId(file.getInode()),
                file.getExists(),
                file.getSize(),
                file.getVersion(),
                file.hasStamp()
                        ? file.getStamp()
                        : ContentsStamps.implied(file.getVersion(), file.getMirroredVersion()),
                file.getAtimeNanos(),
                file.getMtimeNanos(),
                file.getCtimeNanos(),
                file.getAllocatedBytes(),
                file.getUnsyncedVersion(),
                InodeFlags.knownOf(file.getFlags()));
    }

    static InodeType type(io.dbfs.proto.InodeType type) {
        return switch (type) {
            case REGULAR -> InodeType.REGULAR;
            case DIRECTORY -> InodeType.DIRECTORY;
            case SYMLINK -> InodeType.SYMLINK;
            case FIFO -> InodeType.FIFO;
            case SOCKET -> InodeType.SOCKET;
            case CHARACTER_DEVICE -> InodeType.CHARACTER_DEVICE;
            case BLOCK_DEVICE -> InodeType.BLOCK_DEVICE;
            case INODE_TYPE_UNSPECIFIED, UNRECOGNIZED -> throw new IllegalArgumentException("inode type: " + type);
        };
    }

    static io.dbfs.proto.InodeType toProto(InodeType type) {
        return switch (type) {
            case REGULAR -> io.dbfs.proto.InodeType.REGULAR;
            case DIRECTORY -> io.dbfs.proto.InodeType.DIRECTORY;
            case SYMLINK -> io.dbfs.proto.InodeType.SYMLINK;
            case FIFO -> io.dbfs.proto.InodeType.FIFO;
            case SOCKET -> io.dbfs.proto.InodeType.SOCKET;
            case CHARACTER_DEVICE -> io.dbfs.proto.InodeType.CHARACTER_DEVICE;
            case BLOCK_DEVICE -> io.dbfs.proto.InodeType.BLOCK_DEVICE;
        };
    }
}
