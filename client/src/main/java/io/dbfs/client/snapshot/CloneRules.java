package io.dbfs.client.snapshot;

import com.google.protobuf.ByteString;
import io.dbfs.common.Attributes;
import io.dbfs.common.Name;
import java.util.List;

/**
 * Controls a {@link TreeClone}. The defaults clone everything exactly as it was. Any method may throw to stop the
 * clone.
 */
public interface CloneRules {
    CloneRules EXACT = new CloneRules() {};

    /**
     * Decides whether an entry below the top is cloned. Called on the thread that clones.
     *
     * @param directory the names from the top to the entry's directory; valid only during the call
     */
    default boolean includes(List<Name> directory, Name name, Attributes source) {
        return true;
    }

    /** Returns the owner and mode of the clone of an inode. Called on any thread. */
    default Ownership ownership(Attributes source) {
        return new Ownership(source.uid(), source.gid(), source.mode());
    }

    /** Decides whether an extended attribute, which may be an ACL, is kept. Called on any thread. */
    default boolean keepsXattr(Attributes source, ByteString name) {
        return true;
    }

    /** Whether the immutable and append-only flags are kept. */
    default boolean keepsFlags() {
        return true;
    }

    /**
     * Called on the thread that clones, before each entry and several times per second while it waits. Throwing from here cancels the
     * clone.
     */
    default void progress(CloneTotals totals) {}

    /** An owner, a group and the twelve permission bits. */
    record Ownership(int uid, int gid, int mode) {}
}
