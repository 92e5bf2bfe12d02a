package io.dbfs.services.watch;

import com.google.protobuf.ByteString;
import io.dbfs.common.InodeId;
import io.dbfs.common.Name;
import io.dbfs.proto.Change;
import io.dbfs.proto.ChangeKind;

/** A name in a directory. */
record NameInDirectory(InodeId directory, Name name) {
    static NameInDirectory of(long directory, ByteString name) {
        return new NameInDirectory(new InodeId(directory), Name.of(name.toByteArray()));
    }

    /** Returns the name that a change creates or removes, or the new name of a rename. */
    static NameInDirectory of(Change change) {
        return of(change.getParent(), change.getName());
    }

    /** Returns the name that a rename or an unlink removes. */
    static NameInDirectory removedBy(Change change) {
        return change.getKind() == ChangeKind.RENAMED ? of(change.getOldParent(), change.getOldName()) : of(change);
    }
}
