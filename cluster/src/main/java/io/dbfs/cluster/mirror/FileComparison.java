package io.dbfs.cluster.mirror;

import io.dbfs.common.InodeId;
import io.dbfs.common.InternalInodes;
import io.dbfs.proto.FileAttributes;
import io.dbfs.proto.ListFilesReply;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Compares all files of the two clusters, one page at a time, and queues those that differ or have lost chunks here. Not thread-safe. */
final class FileComparison {
    private static final int PAGE_FILES = 1000;
    private static final long ALL = -1;

    private final MirroredCluster source;
    private final MirrorStore store;
    /** All files up to this inode are compared. */
    private long comparedTo;

    /** {@code done}: whether an earlier run has compared and copied everything. */
    FileComparison(MirroredCluster source, MirrorStore store, boolean done) {
        this.source = source;
        this.store = store;
        comparedTo = done ? ALL : 0;
    }

    boolean isDone() {
        return comparedTo == ALL;
    }

    boolean hasPassed(InodeId inode) {
        return Long.compareUnsigned(inode.value(), comparedTo) <= 0;
    }

    void nextPage(MirrorQueue queue, long nowNanos) {
        ListFilesReply page = source.files(comparedTo);
        long last =
                page.getEnd() ? ALL : page.getFiles(page.getFilesCount() - 1).getInode();
        queueUnlisted(page, last, queue, nowNanos);
        for (FileAttributes file : page.getFilesList()) {
            InodeId inode = new InodeId(file.getInode());
            if (!VersionRules.isCurrent(store.attributes(inode), file) || store.hasLostChunks(inode)) {
                queue.add(inode, file.getSize(), nowNanos);
            }
        }
        comparedTo = last;
    }

    /** Queues the files here that are missing in the page, up to the inode {@code last}. */
    private void queueUnlisted(ListFilesReply page, long last, MirrorQueue queue, long nowNanos) {
        Set<Long> there =
                page.getFilesList().stream().map(FileAttributes::getInode).collect(Collectors.toSet());
        long after = comparedTo;
        List<FileAttributes> here;
        do {
            here = store.files(after, PAGE_FILES);
            for (FileAttributes file : here) {
                after = file.getInode();
                if (Long.compareUnsigned(after, last) > 0 || InternalInodes.isInternal(after)) {
                    return;
                }
                if (!there.contains(after)) {
                    queue.add(new InodeId(after), 0, nowNanos);
                }
            }
        } while (here.size() == PAGE_FILES);
    }
}
