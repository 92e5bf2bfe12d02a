package io.dbfs.supernode.export;

import io.dbfs.common.InodeId;
import io.dbfs.names.state.IndexedNames.NamedInode;
import io.dbfs.names.state.NamesReader;
import io.dbfs.proto.Inode;
import io.dbfs.proto.InodeType;
import io.dbfs.proto.OrphanRecord;

/** Decides whether inodes are below a directory in one state. Each step up costs one cached inode read. */
final class ExportTree {
    /** Names of one file that are looked at: with more hard links, one that is below the directory may be missed. */
    private static final int NAMES_MAX = 100;

    private final NamesReader names;
    private final InodeId root;

    ExportTree(NamesReader names, InodeId root) {
        this.names = names;
        this.root = root;
    }

    /** Whether an inode exists and is the directory, or is below it: for a file, by any of its names. */
    boolean contains(InodeId id) {
        return names.inode(id).filter(this::contains).isPresent();
    }

    private boolean contains(Inode inode) {
        if (inode.getType() == InodeType.DIRECTORY) {
            return containsDirectory(inode.getId());
        }
        if (inode.getLinkCount() == 0) {
            return names.orphan(new InodeId(inode.getId()))
                    .map(OrphanRecord::getDirectory)
                    .filter(directory -> directory != 0 && containsDirectory(directory))
                    .isPresent();
        }
        return containsDirectory(inode.getParent())
                || (inode.getLinkCount() > 1
                        && names.index().names(inode, NAMES_MAX).stream()
                                .map(NamedInode::link)
                                .anyMatch(link -> containsDirectory(link.directory())));
    }

    private boolean containsDirectory(long directory) {
        long current = directory;
        while (current != root.value()) {
            // 0: a file of an earlier release that is not indexed yet.
            if (current == 0 || current == InodeId.ROOT.value()) {
                return false;
            }
            long above = names.inode(new InodeId(current)).map(Inode::getParent).orElse(0L);
            if (above == current) {
                return false;
            }
            current = above;
        }
        return true;
    }
}
