package io.dbfs.cluster.contents;

import io.dbfs.cluster.contents.state.ContentsState;
import io.dbfs.cluster.contents.state.ExtentMap;
import io.dbfs.common.InodeFlags;
import io.dbfs.common.InodeId;
import io.dbfs.proto.ContentsOutcome;
import io.dbfs.proto.FileAttributes;
import io.dbfs.proto.FileRecord;
import io.dbfs.proto.SetContentsOperation;

/** truncate, utimensat, and chattr. */
final class SetContents {
    private SetContents() {}

    static ContentsOutcome apply(ContentsState state, SetContentsOperation operation) {
        InodeId inode = Files.requireInode(operation.getInode());
        FileRecord.Builder file =
                Files.openOrCreate(state, inode, operation.getInitialAtimeNanos(), operation.getInitialMtimeNanos());
        FileAttributes.Builder attributes = file.getAttributesBuilder();
        long sizeBefore = attributes.getSize();
        setFlags(attributes, operation);
        if (operation.hasSize()) {
            Files.requireSize(operation.getSize());
            resize(state, file, operation.getSize());
            attributes.setMtimeNanos(operation.getTimeNanos());
        }
        setTimes(attributes, operation);
        Files.touch(state, attributes, operation.getTimeNanos());
        return Files.saveWithoutExtents(state, file, attributes.getSize() != sizeBefore);
    }

    /** Sets the flags, or checks that they permit the other changes. Setting times to now is permitted wherever a write is. */
    private static void setFlags(FileAttributes.Builder attributes, SetContentsOperation operation) {
        InodeFlags flags = new InodeFlags(attributes.getFlags());
        if (operation.hasFlags()) {
            attributes.setFlags(new InodeFlags(operation.getFlags()).bits());
        } else if (operation.hasSize() || operation.hasAtimeNanos() || operation.hasMtimeNanos()) {
            flags.requireNone();
        } else {
            flags.requireMutable();
        }
    }

    /** Shrinking deletes the data, so that a later extension reads as zeros; growing leaves a hole. */
    private static void resize(ContentsState state, FileRecord.Builder file, long size) {
        FileAttributes.Builder attributes = file.getAttributesBuilder();
        if (size == attributes.getSize()) {
            return;
        }
        if (size < attributes.getSize()) {
            new ExtentMap(state, file).cut(size, attributes.getSize());
        }
        attributes.setSize(size);
        Files.changed(state, attributes);
        if (size == 0) {
            Durability.reached(attributes, attributes.getVersion());
        }
    }

    private static void setTimes(FileAttributes.Builder attributes, SetContentsOperation operation) {
        if (operation.hasAtimeNanos()) {
            attributes.setAtimeNanos(operation.getAtimeNanos());
        }
        if (operation.hasMtimeNanos()) {
            attributes.setMtimeNanos(operation.getMtimeNanos());
        }
        if (operation.getAtimeNow()) {
            attributes.setAtimeNanos(operation.getTimeNanos());
        }
        if (operation.getMtimeNow()) {
            attributes.setMtimeNanos(operation.getTimeNanos());
        }
    }
}
