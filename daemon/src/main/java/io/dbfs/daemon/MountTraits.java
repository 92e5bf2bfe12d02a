package io.dbfs.daemon;

import io.dbfs.common.InodeId;
import io.dbfs.common.access.ExportedTree;
import io.dbfs.common.takeover.KeptRecord;
import io.dbfs.common.takeover.KeptStore;
import io.dbfs.common.takeover.RecordKind;

/** The properties of a tree that are fixed when the kernel mounts it. Only those of an export differ from {@link #WHOLE_TREE}. */
record MountTraits(InodeId root, boolean readOnly, boolean checksPermissions) {
    static final MountTraits WHOLE_TREE = of(ExportedTree.WHOLE);

    private static final long READ_ONLY = 1;
    private static final long CHECKS_PERMISSIONS = 2;

    /** Reads the traits of the mount that a store belongs to. */
    static MountTraits inherit(KeptStore store) {
        KeptRecord record = store.newest(RecordKind.MOUNT).orElseThrow();
        MountTraits traits = new MountTraits(
                new InodeId(record.owner()), (record.key() & READ_ONLY) != 0, (record.key() & CHECKS_PERMISSIONS) != 0);
        traits.keep(store);
        return traits;
    }

    /** Adds a record that stays for the life of this daemon. */
    void keep(KeptStore store) {
        var _ = store.add(
                RecordKind.MOUNT,
                root.value(),
                (readOnly ? READ_ONLY : 0) | (checksPermissions ? CHECKS_PERMISSIONS : 0));
    }

    static MountTraits of(ExportedTree tree) {
        return new MountTraits(tree.root(), tree.readOnly(), tree.squash() == ExportedTree.Squash.ALL);
    }
}
