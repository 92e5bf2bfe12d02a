package io.dbfs.admin.check;

import io.dbfs.admin.json.JsonText;
import io.dbfs.admin.tree.TreeServers;
import io.dbfs.admin.tree.TreeWalk;
import io.dbfs.common.Progress;
import io.dbfs.proto.DirectoryEntry;
import io.dbfs.proto.DirectoryPart;
import io.dbfs.proto.Inode;
import io.dbfs.proto.InodeType;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Compares all names with the inodes that they refer to. Each entry and its inode are read atomically. Not thread-safe.
 */
final class NameCheck implements TreeWalk.Visitor<CheckedDirectory> {
    private final Set<Integer> clusters;
    private final Inconsistencies found;
    private final Progress.Step step;
    private final BiConsumer<Inode, Supplier<String>> files;
    /** Files with several names, until all are found. */
    private final Map<Long, LinkedFile> linked = new HashMap<>();

    private long names;

    /** @param names that are still to be found */
    record LinkedFile(Supplier<String> path, int names) {}

    /**
     * @param clusters ids of those that exist
     * @param files receives each regular file with its path
     */
    NameCheck(
            Set<Integer> clusters,
            Inconsistencies found,
            Progress.Step step,
            BiConsumer<Inode, Supplier<String>> files) {
        this.files = files;
        this.clusters = clusters;
        this.found = found;
        this.step = step;
    }

    void run(TreeServers servers, Inode root) {
        new TreeWalk<>(servers, this).run(root, new CheckedDirectory());
    }

    /**
     * Returns the files whose link count differs from the number of names found. Concurrent renames can also cause
     * this.
     */
    Map<Long, LinkedFile> suspects() {
        return linked;
    }

    /** Returns the number of names checked. */
    long names() {
        return names;
    }

    @Override
    public void visit(CheckedDirectory directory, DirectoryPart part) {
        if (!part.hasDirectory()) {
            return;
        }
        part.getEntriesList().forEach(entry -> check(directory, part.getDirectory(), entry));
        if (directory.isMiscounted(part)) {
            found.add(
                    directory.path(),
                    "has " + directory.entries() + " entries, but its recorded entry count is "
                            + part.getDirectory().getSize());
        }
        names += part.getEntriesCount();
        step.add(part.getEntriesCount());
    }

    private void check(CheckedDirectory directory, Inode parent, DirectoryEntry entry) {
        Supplier<String> path = directory.entry(JsonText.path(entry.getName()));
        if (!entry.hasInode()) {
            found.add(
                    path.get(),
                    "refers to inode " + Long.toUnsignedString(entry.getInodeId()) + ", which does not exist");
            return;
        }
        Inode inode = entry.getInode();
        if (inode.getType() != entry.getType()) {
            found.add(path.get(), "is a " + inode.getType() + ", but its directory entry says " + entry.getType());
        }
        if (inode.getLinkCount() == 0) {
            found.add(path.get(), "refers to an inode that was deleted");
        } else if (inode.getType() == InodeType.DIRECTORY) {
            if (inode.getParent() != parent.getId()) {
                found.add(
                        path.get(),
                        "is a directory whose recorded parent is a different directory, inode "
                                + Long.toUnsignedString(inode.getParent()));
            }
        } else if (inode.getLinkCount() > 1) {
            linked.compute(inode.getId(), (id, known) -> next(path, inode, known));
        } else if (inode.getCookie() != 0
                && (inode.getParent() != parent.getId() || inode.getCookie() != entry.getCookie())) {
            found.add(
                    path.get(),
                    "refers to an inode that is recorded under a different name, in directory "
                            + Long.toUnsignedString(inode.getParent()));
        }
        if (inode.getType() == InodeType.REGULAR && !clusters.contains(inode.getHomeCluster())) {
            found.add(path.get(), "has its contents in cluster " + inode.getHomeCluster() + ", which does not exist");
        } else if (inode.getType() == InodeType.REGULAR) {
            files.accept(inode, path);
        }
    }

    private static @Nullable LinkedFile next(Supplier<String> path, Inode inode, @Nullable LinkedFile known) {
        LinkedFile next = known == null
                ? new LinkedFile(path, inode.getLinkCount() - 1)
                : new LinkedFile(known.path(), known.names() - 1);
        return next.names() == 0 ? null : next;
    }

    @Override
    public CheckedDirectory enter(CheckedDirectory directory, DirectoryEntry subdirectory) {
        return new CheckedDirectory(directory, JsonText.path(subdirectory.getName()));
    }
}
