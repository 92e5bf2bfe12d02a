package io.dbfs.s3.store;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.dbfs.common.Attributes;
import io.dbfs.common.ContentsStamps;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.Name;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.common.fs.FileSystem.RenameMode;
import io.dbfs.proto.S3ObjectRecord;
import io.dbfs.s3.protocol.ByteRange;
import io.dbfs.s3.protocol.Validators;
import io.dbfs.services.file.FileAccess;
import io.dbfs.services.file.StagedFile;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * An object or part that is being written. Its file has no name in the bucket until it is complete and durable, and is deleted if it
 * is closed before that, or if the gateway dies. Used by one thread at a time.
 */
public final class StagedObject implements AutoCloseable {
    /** Small enough to be copied between clusters within a few seconds. */
    private static final long COPY_STEP_BYTES = 64 << 20;

    private final ObjectTarget target;
    private final UserTree tree;
    private final FileSystem fileSystem;
    private final FileAccess file;
    private final CopyLimits limits;
    private final StagedFile staged;

    private long sizeBytes;

    StagedObject(ObjectTarget target, FileAccess file) {
        this.target = target;
        this.tree = target.bucket().tree();
        this.fileSystem = tree.fileSystem();
        this.file = file;
        this.limits = new CopyLimits(tree);
        this.staged = StagedFile.unnamed(fileSystem, tree.user().caller(), file.inode());
    }

    /** Closes the file if a step fails. */
    StagedObject prepared(Consumer<StagedObject> step) {
        try {
            step.accept(this);
            return this;
        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    void requireOwnerRoom(long bytes) {
        if (fileSystem.quotas().exist()) {
            Attributes created = file.attributes();
            fileSystem.quotas().requireOwnerRoom(created.uid(), created.gid(), bytes);
        }
    }

    InodeId inode() {
        return file.inode();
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
        source.addTo(limits);
        sizeBytes += range.length();
    }

    /** Appends a whole part, which only the endpoint can write. */
    void appendPart(MultipartUpload.Part part) {
        long bytes = part.record().getSize();
        try (FileAccess source = FileAccess.toRead(fileSystem, tree.user().caller(), part.inode())) {
            file.copyFrom(source, 0, sizeBytes, bytes);
            if (part.record().getRestricted()) {
                limits.addStored(source.attributes());
            }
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
            List<ObjectPermissions> sources = limits.forObject(place);
            if (place.object().isPresent() || !sources.isEmpty()) {
                setPermissions(place.object(), sources);
            }
            InodeId directory = place.makeParents(tree, limits).inode();
            Name name = target.key().last();
            if (target.condition().etags().isPresent()) {
                staged.publishInPlaceOf(
                        directory, name, place.object().orElseThrow().inode());
            } else {
                staged.publish(
                        directory, name, place.object().isPresent() ? RenameMode.REPLACE : RenameMode.NO_REPLACE);
            }
        });
        return sealed;
    }

    private void setPermissions(Optional<Attributes> replaced, List<ObjectPermissions> sources) {
        Attributes current = file.attributes();
        ObjectPermissions wanted = ObjectPermissions.of(tree, current);
        if (replaced.isPresent()) {
            wanted = wanted.replacing(ObjectPermissions.of(tree, replaced.get()), tree.user(), target.ownerOnly());
        }
        wanted.limitedByAll(sources, tree.user()).applyTo(tree, current, replaced);
    }

    /** As {@link #publish}, under a name in the directory of a multipart upload. Fails with ENOENT if that is gone. */
    @CanIgnoreReturnValue
    Validators publishIn(InodeId upload, Name name, S3ObjectRecord record) {
        if (!limits.isEmpty()) {
            limits.storeIn(file.attributes());
        }
        Validators sealed =
                seal(record.toBuilder().setRestricted(!limits.isEmpty()).build());
        try {
            staged.publish(upload, name, RenameMode.NO_REPLACE);
        } catch (FsException e) {
            if (e.errno() != Errno.EEXIST) {
                throw e;
            }
            staged.publish(upload, name, RenameMode.REPLACE);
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
                record.getEtag(),
                Instant.EPOCH.plusNanos(file.attributes().mtimeNanos()).truncatedTo(ChronoUnit.SECONDS));
    }

    void setAside() {
        staged.setAside();
    }

    @Override
    public void close() {
        file.close();
        staged.discard();
    }
}
