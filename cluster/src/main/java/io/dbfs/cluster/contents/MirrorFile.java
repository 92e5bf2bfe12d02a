package io.dbfs.cluster.contents;

import io.dbfs.cluster.contents.state.ContentsLimits;
import io.dbfs.cluster.contents.state.ContentsState;
import io.dbfs.cluster.contents.state.ExtentMap;
import io.dbfs.cluster.contents.state.Reclassification;
import io.dbfs.common.ContentsStamps;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.MirrorVersions;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.proto.ClusterDuty;
import io.dbfs.proto.Extent;
import io.dbfs.proto.FileAttributes;
import io.dbfs.proto.FileRange;
import io.dbfs.proto.FileRecord;
import io.dbfs.proto.MirrorContents;

/** Atomically replaces a file in a mirror with the version from the other cluster. */
public final class MirrorFile {
    private MirrorFile() {}

    /** Whether {@code copy} is an unchanged copy of the contents that {@code source} describes. */
    public static boolean isCopyOf(FileAttributes copy, FileAttributes source) {
        return copy.getExists() == source.getExists()
                && (!copy.getExists()
                        || (copy.getVersion() == source.getVersion() + MirrorVersions.STEP
                                && copy.getMirroredVersion() == source.getVersion()));
    }

    /** Returns the {@linkplain ContentsStamps stamp} of a file's contents. */
    public static long stamp(FileAttributes file) {
        return file.hasStamp() ? file.getStamp() : ContentsStamps.implied(file.getVersion(), file.getMirroredVersion());
    }

    static void apply(ContentsState state, MirrorContents command) {
        requireCopying(state, command.getEpoch());
        FileAttributes source = command.getSource();
        InodeId inode = Files.requireInode(source.getInode());
        if (!source.getExists()) {
            Drop.release(state, inode);
            return;
        }
        NewExtents.accept(state, inode, command.getNewChunksList(), command.getExtentsList(), 0);
        FileRecord.Builder file = Files.openOrCreate(state, inode, source.getAtimeNanos(), source.getMtimeNanos());
        FileAttributes.Builder attributes = file.getAttributesBuilder();
        if (command.getKeptCount() > 0 && attributes.getVersion() != command.getBaseVersion()) {
            throw new FsException(
                    Errno.ESTALE,
                    "the copy has version " + attributes.getVersion() + " (expected: " + command.getBaseVersion()
                            + ")");
        }
        if (source.hasStorageClass() && state.knowsClasses()) {
            Reclassification.setClass(state, file, source.getStorageClass());
        }
        long version = source.getVersion() + MirrorVersions.STEP;
        ExtentMap map = new ExtentMap(state, file);
        long position = 0;
        for (FileRange kept : command.getKeptList()) {
            map.cut(position, kept.getOffset());
            position = kept.getOffset() + kept.getLength();
        }
        map.cut(position, ContentsLimits.FILE_SIZE_BYTES_MAX);
        for (Extent extent : command.getExtentsList()) {
            map.write(extent, version);
        }
        attributes
                .setSize(source.getSize())
                .setVersion(version)
                .setMirroredVersion(source.getVersion())
                .setAtimeNanos(source.getAtimeNanos())
                .setMtimeNanos(source.getMtimeNanos())
                .setCtimeNanos(source.getCtimeNanos())
                .setFlags(source.getFlags())
                .clearUnsyncedVersion()
                .clearStamp();
        if (state.changes().at().level() >= FeatureLevel.RELEASE_0_4) {
            attributes.clearAppends().addAllAppends(source.getAppendsList());
        }
        if (command.hasStamp()) {
            attributes.setStamp(command.getStamp());
        }
        if (command.getRecordsOrigin()) {
            attributes.setOriginVersion(source.getVersion());
        }
        state.putFile(file.build());
    }

    /** ESTALE if the cluster has another duty by now: a copy must not replace what clients have written since. */
    static void requireCopying(ContentsState state, long epoch) {
        ClusterDuty duty = state.cluster().getDuty();
        if (duty.getCopies().isEmpty() || duty.getEpoch() != epoch) {
            throw new FsException(Errno.ESTALE, "epoch " + epoch + " of the mirror has ended");
        }
    }
}
