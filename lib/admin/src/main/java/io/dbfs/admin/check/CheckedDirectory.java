package io.dbfs.admin.check;

import io.dbfs.proto.DirectoryPart;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A directory whose entries are being counted. Not thread-safe. */
final class CheckedDirectory {
    /** Full paths would need memory in proportion to the square of the depth. */
    private final @Nullable CheckedDirectory parent;

    private final String name;
    private long changedNanos = -1;
    private long entries;

    /** Creates the root. */
    CheckedDirectory() {
        this(null, "");
    }

    CheckedDirectory(@Nullable CheckedDirectory parent, String name) {
        this.parent = parent;
        this.name = name;
    }

    /** Returns the path of an entry, which is built on demand and until then needs memory only for the name. */
    Supplier<String> entry(String entry) {
        return new CheckedDirectory(this, entry)::path;
    }

    String path() {
        Deque<String> names = new ArrayDeque<>();
        for (CheckedDirectory at = this; at.parent != null; at = at.parent) {
            names.push(at.name);
        }
        return "/" + String.join("/", names);
    }

    /**
     * Returns whether the directory's record has another number of entries. A directory that changes meanwhile cannot
     * be checked.
     */
    boolean isMiscounted(DirectoryPart part) {
        long changed = part.getDirectory().getCtimeNanos();
        if (changedNanos == -1) {
            changedNanos = changed;
        }
        entries += part.getEntriesCount();
        return part.getEnd()
                && changed == changedNanos
                && entries != part.getDirectory().getSize();
    }

    long entries() {
        return entries;
    }
}
