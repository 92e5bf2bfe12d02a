package io.dbfs.s3.store;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.dbfs.common.Attributes;
import io.dbfs.common.Caller;
import io.dbfs.common.ContentsStamps;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.Name;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.common.fs.FileSystem.RenameMode;
import io.dbfs.common.fs.QuotaAccess;
import io.dbfs.proto.S3ObjectRecord;
import io.dbfs.s3.protocol.ByteRange;
import io.dbfs.s3.protocol.Validators;
import io.dbfs.services.file.DestinationRoom;
import io.dbfs.services.file.FileAccess;
import io.dbfs.services.path.References;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An object or part that is being written. Its file has no name in the bucket until it is complete and durable, and is deleted if it
 * is closed before that, or if the gateway dies. Used by one thread at a time.
 */
public final class StagedObject implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(StagedObject.class);
    private static final int MODE = 0666;
    /** Small enough to be copied between clusters within a few seconds. */
    private static final long COPY_STEP_BYTES = 64 << 20;

    private final ObjectTarget target;
    private final UserTree tree;
    private final FileSystem fileSystem;
    private final FileAccess file;
    /** Its name among the transfers, from which a rename can replace an object in one step. */
    private @Nullable Name waiting;

    private long sizeBytes;

    private StagedObject(ObjectTarget target, FileAccess file) {
        this.target = target;
        this.tree = target.bucket().tree();
        this.fileSystem = tree.fileSystem();
        this.file = file;
    }

    /**
     * Creates the file. Permissions, conditions and quotas are checked now, before the client sends the body, and again at the end.
     *
     * @param neighbour a file whose bytes will be cloned
     */
    public static StagedObject create(ObjectTarget target, long bytes, Optional<InodeId> neighbour) {
        StagedObject staged = createPrepaid(target, bytes, neighbour);
        try {
            QuotaAccess quotas = staged.fileSystem.quotas();
            if (quotas.exist()) {
                Attributes created = staged.file.attributes();
                quotas.requireOwnerRoom(created.uid(), created.gid(), bytes);
            }
            return staged;
        } catch (RuntimeException e) {
            staged.close();
            throw e;
        }
    }

    /** As {@link #create}, for bytes that the quotas of their owner include already. */
    static StagedObject createPrepaid(ObjectTarget target, long bytes, Optional<InodeId> neighbour) {
        FileSystem fileSystem = target.bucket().tree().fileSystem();
        return Races.retrying(() -> {
            KeyPlace place = target.requirePlace();
            // Missing parents are created only for a complete object. They inherit what the file inherits from this
            // one.
            InodeId directory = place.parent().inode();
            boolean isLimited =
                    !fileSystem.quotas().limitedDirectories(directory).isEmpty();
            if (isLimited) {
                DestinationRoom.of(
                                fileSystem,
                                target.bucket().path().resolve(target.key().names()),
                                directory,
                                place.object())
                        .require(bytes);
            }
            Supplier<FileAccess> creation = () -> createFile(target, directory, neighbour);
            // A replacement needs no room in a quota on inodes.
            StagedObject staged = new StagedObject(
                    target, place.object().isPresent() ? fileSystem.quotas().overdraw(creation) : creation.get());
            try {
                if (isLimited) {
                    // The directory's quota need not have room for two versions. The final rename checks it exactly.
                    staged.setAside();
                }
                return staged;
            } catch (RuntimeException e) {
                staged.close();
                throw e;
            }
        });
    }

    private static FileAccess createFile(ObjectTarget target, InodeId directory, Optional<InodeId> neighbour) {
        UserTree tree = target.bucket().tree();
        Caller owner = tree.creator(target.ownerOnly());
        return neighbour.isPresent()
                ? FileAccess.unnamedBeside(tree.fileSystem(), owner, directory, MODE, neighbour.get())
                : FileAccess.unnamed(tree.fileSystem(), owner, directory, MODE);
    }

    /** Appends bytes; blocks while the nodes are slower than the client. */
    public void append(ByteBuffer data) {
        int bytes = data.remaining();
        file.write(sizeBytes, data);
        sizeBytes += bytes;
    }

    /**
     * Appends a range of an object, without copying it if both are in one cluster.
     *
     * @param progress is called between the steps
     */
    public void append(StoredObject source, ByteRange range, Runnable progress) {
        for (long done = 0; done < range.length(); done += COPY_STEP_BYTES) {
            source.copyTo(
                    file,
                    sizeBytes + done,
                    new ByteRange(range.offset() + done, Math.min(COPY_STEP_BYTES, range.length() - done)));
            progress.run();
        }
        source.requireUnchanged();
        sizeBytes += range.length();
    }

    /** Appends a whole part, which only the endpoint can write. */
    void appendPart(InodeId part, long bytes) {
        try (FileAccess source = FileAccess.toRead(fileSystem, tree.user().caller(), part)) {
            file.copyFrom(source, 0, sizeBytes, bytes);
        }
        sizeBytes += bytes;
    }

    /**
     * Makes the object durable, and then visible under its key in one step.
     *
     * @param record its ETag and checksum
     * @return the ETag and the modification time
     */
    public Validators publish(S3ObjectRecord record, ObjectMetadata metadata) {
        metadata.toXattrs().forEach((name, value) -> tree.setXattr(file.inode(), name, value));
        Validators sealed = seal(record);
        Races.retry(() -> {
            KeyPlace place = target.requirePlace();
            InodeId directory = place.makeParents(tree).inode();
            if (target.condition().etags().isPresent()) {
                fileSystem
                        .objects()
                        .replace(
                                tree.user().caller(),
                                InodeId.TRANSFERS,
                                setAside(),
                                directory,
                                target.key().last(),
                                place.object().orElseThrow().inode());
                waiting = null;
            } else {
                name(directory, target.key().last(), place.object().isPresent());
            }
        });
        return sealed;
    }

    /** As {@link #publish}, under a name in the directory of a multipart upload. Fails with ENOENT if that is gone. */
    @CanIgnoreReturnValue
    Validators publishIn(InodeId upload, Name name, S3ObjectRecord record) {
        Validators sealed = seal(record);
        try {
            name(upload, name, false);
        } catch (FsException e) {
            if (e.errno() != Errno.EEXIST) {
                throw e;
            }
            name(upload, name, true);
        }
        return sealed;
    }

    private Validators seal(S3ObjectRecord record) {
        file.sync();
        tree.setXattr(
                file.inode(),
                ObjectRecords.XATTR,
                record.toBuilder()
                        .setInode(file.inode().value())
                        .setVersion(ContentsStamps.version(file.version()))
                        .setStamp(file.version())
                        .setSize(sizeBytes)
                        .build()
                        .toByteArray());
        return new Validators(
                record.getEtag(), Instant.EPOCH.plusNanos(file.attributes().mtimeNanos()));
    }

    /** Fails with EEXIST if the name exists but is not to be replaced. */
    private void name(InodeId directory, Name name, boolean replaces) {
        if (waiting == null && !replaces) {
            link(directory, name);
            return;
        }
        fileSystem.rename(
                tree.user().caller(),
                InodeId.TRANSFERS,
                setAside(),
                directory,
                name,
                replaces ? RenameMode.REPLACE : RenameMode.NO_REPLACE);
        waiting = null;
    }

    @CanIgnoreReturnValue
    private Name setAside() {
        if (waiting == null) {
            Name name = Name.of("upload-" + UUID.randomUUID());
            link(InodeId.TRANSFERS, name);
            waiting = name;
        }
        return waiting;
    }

    private void link(InodeId directory, Name name) {
        try (References references = new References(fileSystem)) {
            references.add(fileSystem.link(tree.user().caller(), file.inode(), directory, name));
        }
    }

    @Override
    public void close() {
        file.close();
        if (waiting != null) {
            try {
                fileSystem.unlink(tree.user().caller(), InodeId.TRANSFERS, waiting);
            } catch (FsException e) {
                LOG.warn("the incomplete upload {} will be deleted when it expires: {}", waiting, e.explanation());
            }
        }
    }
}
