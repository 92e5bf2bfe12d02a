package io.dbfs.services.file;

import com.google.protobuf.ByteString;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeType;
import io.dbfs.files.FileInfo;
import io.dbfs.files.FileType;
import io.dbfs.files.Preserved;
import io.dbfs.services.path.FilePath;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/** Translates between the services' messages and the values behind them. */
public final class Messages {
    private static final int DIGEST_BYTES = 32;
    private static final int PERMISSIONS = 07777;

    private Messages() {}

    /**
     * A destination, checked.
     *
     * @throws FsException EINVAL for an invalid path, mode or digest
     */
    public static Destination of(io.dbfs.files.Destination message) {
        if (!message.getSha256().isEmpty() && message.getSha256().size() != DIGEST_BYTES) {
            throw new FsException(
                    Errno.EINVAL,
                    "sha256 of " + message.getSha256().size() + " bytes (expected: " + DIGEST_BYTES + ")");
        }
        RequestFields.requireWithinFile("size", message.getSize(), 0);
        return new Destination(
                FilePath.parse(message.getPath(), message.getParent()),
                !message.getNoReplace(),
                message.getMakeDirectories(),
                message.hasMode() ? OptionalInt.of(mode(message.getMode())) : OptionalInt.empty(),
                message.hasMtimeNanos() ? OptionalLong.of(message.getMtimeNanos()) : OptionalLong.empty(),
                message.hasSize() ? OptionalLong.of(message.getSize()) : OptionalLong.empty(),
                message.getSha256().isEmpty() ? Optional.empty() : Optional.of(message.getSha256()),
                message.getKeepAttributes(),
                message.hasPreserved() ? Optional.of(of(message.getPreserved())) : Optional.empty());
    }

    /** Returns the attributes to preserve; EINVAL for an invalid mode or id. */
    public static CopiedAttributes of(Preserved message) {
        if (message.getUid() == -1 || message.getGid() == -1) {
            throw new FsException(Errno.EINVAL, "user or group id: 4294967295 (expected: a smaller number)");
        }
        return new CopiedAttributes(mode(message.getMode()), message.getUid(), message.getGid());
    }

    /** Returns the permission bits of a request; EINVAL if other bits are set. */
    public static int mode(int mode) {
        if ((mode & ~PERMISSIONS) != 0) {
            throw new FsException(Errno.EINVAL, "mode: 0" + Integer.toOctalString(mode) + " (expected: <= 07777)");
        }
        return mode;
    }

    public static io.dbfs.files.Destination of(Destination destination) {
        io.dbfs.files.Destination.Builder message = io.dbfs.files.Destination.newBuilder()
                .setPath(destination.path().toBytes())
                .setNoReplace(!destination.replaces())
                .setMakeDirectories(destination.makesDirectories())
                .setSha256(destination.sha256().orElse(ByteString.EMPTY));
        message.setKeepAttributes(destination.keepsAttributes());
        destination
                .path()
                .anchor()
                .ifPresent(anchor -> message.setParent(anchor.directory().value()));
        destination
                .preserved()
                .ifPresent(source -> message.setPreserved(Preserved.newBuilder()
                        .setMode(source.mode())
                        .setUid(source.uid())
                        .setGid(source.gid())));
        destination.mode().ifPresent(message::setMode);
        destination.mtimeNanos().ifPresent(message::setMtimeNanos);
        destination.sizeBytes().ifPresent(message::setSize);
        return message.build();
    }

    public static FileInfo of(FileEntry entry) {
        return FileInfo.newBuilder()
                .setPath(entry.path().toBytes())
                .setType(type(entry.attributes().type()))
                .setInode(entry.attributes().inode().value())
                .setSize(entry.attributes().sizeBytes())
                .setMode(entry.attributes().mode())
                .setUid(entry.attributes().uid())
                .setGid(entry.attributes().gid())
                .setLinks(entry.attributes().linkCount())
                .setMtimeNanos(entry.attributes().mtimeNanos())
                .setCtimeNanos(entry.attributes().ctimeNanos())
                .setTarget(entry.target())
                .putAllTags(entry.tags())
                .setCursor(entry.cursor())
                .build();
    }

    public static io.dbfs.files.Transfer of(TransferState transfer) {
        return io.dbfs.files.Transfer.newBuilder()
                .setId(transfer.id())
                .setDestination(of(transfer.destination()))
                .setInode(transfer.inode().value())
                .setUid(transfer.uid())
                .setCommittedBytes(transfer.committedBytes())
                .setBegunNanos(transfer.begunNanos())
                .setExpiresNanos(transfer.expiresNanos())
                .build();
    }

    private static FileType type(InodeType type) {
        return switch (type) {
            case REGULAR -> FileType.REGULAR;
            case DIRECTORY -> FileType.DIRECTORY;
            case SYMLINK -> FileType.SYMLINK;
            case FIFO, SOCKET, CHARACTER_DEVICE, BLOCK_DEVICE -> FileType.OTHER;
        };
    }
}
