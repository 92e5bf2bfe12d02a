package io.dbfs.cluster.contents;

import io.dbfs.cluster.contents.state.ContentsLimits;
import io.dbfs.cluster.contents.state.ContentsState;
import io.dbfs.cluster.contents.state.Reclassification;
import io.dbfs.common.ContentsStamps;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeFlags;
import io.dbfs.common.InodeId;
import io.dbfs.common.StorageClasses;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.proto.Change;
import io.dbfs.proto.ChangeKind;
import io.dbfs.proto.ContentsOutcome;
import io.dbfs.proto.FileAttributes;
import io.dbfs.proto.FileAttributesOrBuilder;
import io.dbfs.proto.FileRecord;
import io.dbfs.proto.InodeType;

/** Helpers shared by the operations on one file. */
public final class Files {
    private Files() {}

    /** Returns a file's record for editing. A missing one is created with these times and counted. One without a class adopts the writer's. */
    static FileRecord.Builder openOrCreate(ContentsState state, InodeId inode, long atimeNanos, long mtimeNanos) {
        FileRecord.Builder file = state.file(inode).map(FileRecord::toBuilder).orElseGet(() -> {
            state.cluster().setFiles(state.cluster().getFiles() + 1);
            FileRecord.Builder created = FileRecord.newBuilder();
            created.getAttributesBuilder()
                    .setInode(inode.value())
                    .setExists(true)
                    .setAtimeNanos(atimeNanos)
                    .setMtimeNanos(mtimeNanos);
            return created;
        });
        if (!StorageClasses.isDefault(state.writerClass())
                && !file.getAttributesOrBuilder().hasStorageClass()) {
            Reclassification.setClass(state, file, state.writerClass());
        }
        return file;
    }

    /** The id as an inode; EINVAL for 0. */
    public static InodeId requireInode(long id) {
        if (id == 0) {
            throw new FsException(Errno.EINVAL, "inode: 0 (expected: not 0)");
        }
        return new InodeId(id);
    }

    static void requireSize(long size) {
        if (Long.compareUnsigned(size, ContentsLimits.FILE_SIZE_BYTES_MAX) > 0) {
            throw new FsException(
                    Errno.EFBIG,
                    "file size: " + Long.toUnsignedString(size) + " (expected: at most "
                            + ContentsLimits.FILE_SIZE_BYTES_MAX + ")");
        }
    }

    /** EPERM if the inode's flags forbid writes from {@code offset} on. */
    static void requireWrite(FileAttributesOrBuilder file, long offset) {
        new InodeFlags(file.getFlags()).requireWrite(offset, file.getSize());
    }

    /** Increments the version after a change of the contents. */
    static void changed(ContentsState state, FileAttributes.Builder attributes) {
        attributes
                .setVersion(attributes.getVersion() + 1)
                .clearMirroredVersion()
                .clearStamp();
        long epoch = state.cluster().getStampEpoch();
        if (epoch != 0) {
            attributes.setStamp(ContentsStamps.of(attributes.getVersion(), epoch));
        }
    }

    /** Updates ctime, which only goes back if it was set by a clock that was far ahead; {@code timeNanos} is the client's clock. */
    static void touch(ContentsState state, FileAttributes.Builder attributes, long timeNanos) {
        long before = attributes.getCtimeNanos();
        attributes.setCtimeNanos(
                state.changes().at().isFromWrongClock(before) ? timeNanos : Math.max(before, timeNanos));
    }

    /** Stores the record, publishes the change to the change log, and returns the attributes. */
    static ContentsOutcome.Builder save(ContentsState state, FileRecord.Builder file) {
        FileRecord saved = file.build();
        state.putFile(saved);
        FileAttributes attributes = saved.getAttributes();
        state.changes()
                .publish(Change.newBuilder()
                        .setKind(ChangeKind.WRITTEN)
                        .setInode(attributes.getInode())
                        .setType(InodeType.REGULAR)
                        .setSize(attributes.getSize())
                        .setVersion(attributes.getVersion()));
        return ContentsOutcome.newBuilder().setAttributes(attributes);
    }

    /** As {@link #save}, for an operation without extents, which creates a version only if it has {@code resized} the file. */
    static ContentsOutcome saveWithoutExtents(ContentsState state, FileRecord.Builder file, boolean resized) {
        ContentsOutcome.Builder outcome = save(state, file);
        // Outcomes are replicated state, which must equal that of older servers until finalization.
        if (state.changes().at().level() >= FeatureLevel.RELEASE_0_4) {
            outcome.setResized(resized);
        }
        return outcome.build();
    }
}
