package io.dbfs.csi;

import io.dbfs.common.Attributes;
import io.dbfs.common.Caller;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.InodeType;
import io.dbfs.common.Name;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.common.fs.FileSystem.RenameMode;
import io.dbfs.common.fs.FileSystem.XattrMode;
import io.dbfs.common.fs.HandleId;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/** A directory of the filesystem, accessed as root. Thread-safe. */
record Directory(FileSystem fileSystem, InodeId inode) {
    /**
     * Only root may enter, so that other users of a mount do not get the access that containers have to their volumes.
     */
    static final int PRIVATE = 0700;
    /** The prefix of a tree that is being deleted. No id begins with a dot. */
    static final String DELETED = ".deleted-";

    private static final int PAGE_ENTRIES = 1000;

    record Listed(Name name, InodeId inode, InodeType type, long cookie) {}

    /** @param next the position of the following page; 0 after the last one */
    record Page<T>(List<T> items, long next) {}

    /** Returns a subdirectory; empty if the name is missing or is not a directory. */
    Optional<Directory> child(String name) {
        return lookup(Name.of(name))
                .filter(found -> found.type() == InodeType.DIRECTORY)
                .map(found -> at(found.inode()));
    }

    private Directory at(InodeId other) {
        return new Directory(fileSystem, other);
    }

    Optional<Attributes> lookup(Name name) {
        try {
            Attributes found = fileSystem.lookup(Caller.ROOT, inode, name).attributes();
            fileSystem.forget(found.inode(), 1);
            return Optional.of(found);
        } catch (FsException e) {
            if (e.errno() != Errno.ENOENT) {
                throw e;
            }
            return Optional.empty();
        }
    }

    /** Returns a subdirectory, which is created if it is missing. */
    Directory makeChild(String name, int mode) {
        Attributes found = lookup(Name.of(name)).orElseGet(() -> makeOrFind(Name.of(name), mode));
        if (found.type() != InodeType.DIRECTORY) {
            throw new FsException(Errno.ENOTDIR, name + ": not a directory");
        }
        return at(found.inode());
    }

    private Attributes makeOrFind(Name name, int mode) {
        try {
            Attributes made =
                    fileSystem.makeDirectory(Caller.ROOT, inode, name, mode).attributes();
            fileSystem.forget(made.inode(), 1);
            return made;
        } catch (FsException e) {
            if (e.errno() != Errno.EEXIST) {
                throw e;
            }
            // Another process has created it concurrently.
            return lookup(name).orElseThrow(() -> e);
        }
    }

    /** Returns an extended attribute; empty if it is missing or the directory has just been deleted. */
    Optional<byte[]> xattr(String name) {
        try {
            return Optional.of(fileSystem.getXattr(Caller.ROOT, inode, name.getBytes(StandardCharsets.US_ASCII)));
        } catch (FsException e) {
            if (e.errno() == Errno.ENODATA || e.errno() == Errno.ENOENT) {
                return Optional.empty();
            }
            throw e;
        }
    }

    void setXattr(String name, byte[] value, XattrMode mode) {
        fileSystem.setXattr(Caller.ROOT, inode, name.getBytes(StandardCharsets.US_ASCII), value, mode);
    }

    /** Renames an entry; EEXIST if the new name exists. */
    void move(String name, Directory target, String newName) {
        fileSystem.rename(Caller.ROOT, inode, Name.of(name), target.inode, Name.of(newName), RenameMode.NO_REPLACE);
    }

    /** Makes the changes of the entries durable. */
    void sync() {
        HandleId handle = fileSystem.openDirectory(Caller.ROOT, inode);
        try {
            fileSystem.fsyncDirectory(Caller.ROOT, inode, handle, /* dataOnly= */ false);
        } finally {
            fileSystem.releaseDirectory(inode, handle);
        }
    }

    /** Deletes a subdirectory with its contents, if it exists. It loses its name first, so a partly deleted tree is never in use. */
    void discard(String name) {
        // An earlier call may have stopped halfway.
        removeTree(DELETED + name);
        if (child(name).isPresent()) {
            move(name, this, DELETED + name);
            removeTree(DELETED + name);
        }
    }

    /** Deletes a subdirectory with its contents, if it exists. */
    void removeTree(String name) {
        child(name).ifPresent(tree -> {
            tree.empty();
            fileSystem.removeDirectory(Caller.ROOT, inode, Name.of(name));
        });
    }

    /** A directory that is being emptied, with a page of what is left in it. */
    private record Level(Name name, InodeId directory, Iterator<Listed> entries) {}

    /**
     * Deletes all entries bottom-up. It uses no recursion, because containers can nest directories deeply enough to
     * overflow the stack.
     */
    private void empty() {
        Deque<Level> levels = new ArrayDeque<>();
        levels.push(level(Name.of(DELETED), inode));
        while (!levels.isEmpty()) {
            Level level = levels.element();
            if (level.entries.hasNext()) {
                Listed entry = level.entries.next();
                if (entry.type() == InodeType.DIRECTORY) {
                    levels.push(level(entry.name(), entry.inode()));
                } else {
                    fileSystem.unlink(Caller.ROOT, level.directory, entry.name());
                }
                continue;
            }
            levels.pop();
            Level rest = level(level.name, level.directory);
            if (rest.entries.hasNext()) {
                levels.push(rest);
            } else if (!levels.isEmpty()) {
                fileSystem.removeDirectory(Caller.ROOT, levels.element().directory, level.name);
            }
        }
    }

    private Level level(Name name, InodeId directory) {
        return new Level(name, directory, at(directory).entries(0, PAGE_ENTRIES).iterator());
    }

    /** Describes at most {@code max} subdirectories after a position, skipping those that have no description. */
    <T> Page<T> page(long from, int max, BiFunction<String, Directory, Optional<T>> describe) {
        List<T> items = new ArrayList<>();
        long position = from;
        for (List<Listed> part = entries(position, PAGE_ENTRIES);
                !part.isEmpty();
                part = entries(position, PAGE_ENTRIES)) {
            for (Listed entry : part) {
                Optional<T> item = entry.type() == InodeType.DIRECTORY
                        ? describe.apply(entry.name().toString(), at(entry.inode()))
                        : Optional.empty();
                if (item.isPresent() && items.size() == max) {
                    return new Page<>(items, position);
                }
                item.ifPresent(items::add);
                position = entry.cookie();
            }
        }
        return new Page<>(items, 0);
    }

    /** Returns at most {@code max} entries after a position, without "." and "..". */
    List<Listed> entries(long from, int max) {
        List<Listed> entries = new ArrayList<>();
        HandleId handle = fileSystem.openDirectory(Caller.ROOT, inode);
        try {
            fileSystem.readDirectory(Caller.ROOT, inode, handle, from, (name, entry, type, cookie, attributes) -> {
                if (entries.size() == max) {
                    return false;
                }
                if (!isDots(name)) {
                    entries.add(new Listed(Name.of(name), entry, type, cookie));
                }
                return true;
            });
        } finally {
            fileSystem.releaseDirectory(inode, handle);
        }
        return entries;
    }

    private static boolean isDots(byte[] name) {
        return name[0] == '.' && (name.length == 1 || (name.length == 2 && name[1] == '.'));
    }
}
