package io.dbfs.services.watch;

import com.google.protobuf.ByteString;
import io.dbfs.common.InodeId;
import io.dbfs.common.Name;
import io.dbfs.proto.Change;
import io.dbfs.proto.ChangeKind;

/** A name in a directory. */
record EntryName(InodeId directory, Name name) {
    static EntryName of(long directory, ByteString name) {
        return new EntryName(new InodeId(directory), Name.of(name.toByteArray()));
    }

    /** Returns the name that a change creates or removes, or the new name of a rename. */
    static EntryName of(Change change) {
        return of(change.getParent(), change.getName());
    }

    /** Returns the name that a rename or an unlink removes. */
    static EntryName removedBy(Change change) {
        return change.getKind() == ChangeKind.RENAMED ? of(change.getOldParent(), change.getOldName()) : of(change);
    }
}
