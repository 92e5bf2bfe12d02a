package io.dbfs.daemon;

import io.dbfs.common.InodeId;
import io.dbfs.common.access.ExportedTree;

/** The properties of a tree that are fixed when the kernel mounts it. Only those of an export differ from {@link #WHOLE_TREE}. */
record MountTraits(InodeId root, boolean readOnly, boolean checksPermissions) {
    static final MountTraits WHOLE_TREE = of(ExportedTree.WHOLE);

    static MountTraits of(ExportedTree tree) {
        return new MountTraits(tree.root(), tree.readOnly(), tree.squash() == ExportedTree.Squash.ALL);
    }
}
