package io.dbfs.test.history;

import java.util.List;

/** The calls of a history, with their arguments. A result is an errno's name, "ok", or what is said here. */
enum CallKind {
    /** Path: makes a file exclusively. The new inode's id. */
    CREATE(Group.NAMES, true, 1, 1),
    /** Path, type (directory, symlink or fifo). The new inode's id, a colon and the type. */
    MAKE(Group.NAMES, true, 2, 1),
    /** Path. The inode, as the call that made it has returned it. */
    LOOKUP(Group.NAMES, false, 1, 1),
    /** Inode of a file, new path. */
    LINK(Group.NAMES, true, 2, 2),
    /** Path. */
    RMDIR(Group.NAMES, true, 1, 1),
    /** Path. */
    UNLINK(Group.NAMES, true, 1, 1),
    /** Path, new path. */
    RENAME(Group.NAMES, true, 2, 2),
    /** Path, new path. */
    RENAME_NOREPLACE(Group.NAMES, true, 2, 2),
    /** Two paths. */
    EXCHANGE(Group.NAMES, true, 2, 2),
    /** Source inode, target inode, offset in each: clones one character, if the source has it. */
    CLONE(Group.CONTENTS, true, 4, 2),
    /** Inode: keeps the file open instead of the previous one, also when it loses its names. */
    OPEN(Group.CONTENTS, false, 1, 1),
    /** As {@link #READ}, of the open file. */
    READ_OPEN(Group.CONTENTS, false, 1, 1),
    /** As {@link #WRITE}, to the open file. */
    WRITE_OPEN(Group.CONTENTS, true, 3, 1),
    /** Inode, offset, text. */
    WRITE(Group.CONTENTS, true, 3, 1),
    /** Inode, text. */
    APPEND(Group.CONTENTS, true, 2, 1),
    /** Inode, size. */
    TRUNCATE(Group.CONTENTS, true, 2, 1),
    /** Inode. The whole text. */
    READ(Group.CONTENTS, false, 1, 1),
    /** Inode, owner: the whole file, exclusively, without waiting. */
    LOCK(Group.CONTENTS, true, 2, 1),
    /** Inode, owner, text: writes from the start on, under the owner's lock. */
    WRITE_LOCKED(Group.CONTENTS, true, 3, 1),
    /** Inode, owner. */
    UNLOCK(Group.CONTENTS, true, 2, 1),
    /** Inode, offset, text: extends a journal, and leaves the data in the mount's buffer. */
    JOURNAL_WRITE(Group.JOURNALS, true, 3, 1),
    /** Inode: commits as close does, without a sync. */
    JOURNAL_FLUSH(Group.JOURNALS, true, 1, 1),
    /** Inode. */
    JOURNAL_FSYNC(Group.JOURNALS, true, 1, 1),
    /** Inode. The whole text, after all faults. */
    JOURNAL_READ(Group.JOURNALS, false, 1, 1);

    /** Calls that are checked together: those of each Raft group, and those of {@link JournalCheck}. */
    enum Group {
        NAMES,
        CONTENTS,
        JOURNALS
    }

    private final Group group;
    private final boolean changes;
    private final int arguments;
    private final int objects;

    /** @param objects how many arguments, from the first, name what the call reads or changes */
    CallKind(Group group, boolean changes, int arguments, int objects) {
        this.group = group;
        this.changes = changes;
        this.arguments = arguments;
        this.objects = objects;
    }

    Group group() {
        return group;
    }

    /** Whether the call can change anything. */
    boolean changes() {
        return changes;
    }

    boolean makesInode() {
        return this == CREATE || this == MAKE;
    }

    int arguments() {
        return arguments;
    }

    /** Calls without a common object do not influence each other's results, but for {@link #LINK}: it needs any name of its file. */
    List<String> objects(List<String> given) {
        return given.subList(0, objects);
    }
}
