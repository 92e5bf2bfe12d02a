package io.dbfs.test.history;

import io.dbfs.common.Caller;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.Name;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.common.fs.FileSystem.RenameMode;
import io.dbfs.common.fs.HandleId;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;

/**
 * Makes a program's calls on the names in the directory of a history and in the directories below it.
 *
 * <p>Each change is followed by an fsync of its directory. A change that the mount decided under a lease is therefore in
 * the log, in a batch of its own, before the call counts as answered.
 */
final class SharedNames {
    private static final String BELOW = "sub";

    /** The paths that all programs compete for. */
    static final List<String> PATHS = List.of("a", "b", BELOW + "/c", BELOW + "/d");
    /** Of {@link CallKind#MAKE}. */
    static final List<String> TYPES = List.of("directory", "symlink", "fifo");

    private static final int REGULAR_FILE = 0100644;
    private static final int FIFO = 010644;
    private static final int DIRECTORY_MODE = 0755;

    private final FileSystem fileSystem;
    private final InodeId top;
    private final Map<String, InodeId> below = new HashMap<>();

    /** Creates the directory if it is missing. */
    SharedNames(FileSystem fileSystem, String directory) {
        this.fileSystem = fileSystem;
        this.top = findOrMake(InodeId.ROOT, directory, "directory");
    }

    /** Creates the missing parent directories of the paths among a call's arguments. This is not part of the call. */
    void createParents(List<String> arguments) {
        arguments.stream()
                .filter(argument -> argument.contains("/"))
                .forEach(path -> below.computeIfAbsent(parentName(path), name -> findOrMake(top, name, "directory")));
    }

    /** The id of the file of this name, which is made if it is missing. */
    String file(String name) {
        return Long.toUnsignedString(findOrMake(top, name, "file").value());
    }

    static InodeId inode(String file) {
        return InodeId.of(Long.parseUnsignedLong(file));
    }

    /** Whether a result is the id of a regular file. */
    static boolean isFile(String result) {
        return result.matches("\\d+");
    }

    /** Returns the result as {@link CallKind} has it, or fails as the filesystem does. */
    String run(CallKind kind, List<String> arguments) {
        String path = arguments.get(kind == CallKind.LINK ? 1 : 0);
        return kind.changes() ? synced(parent(path), () -> call(kind, arguments)) : call(kind, arguments);
    }

    /** The directory is opened first, because only a descriptor that was open when a change was lost reports that. */
    private <T> T synced(InodeId directory, Supplier<T> change) {
        HandleId handle = fileSystem.openDirectory(Caller.ROOT, directory);
        try {
            T result = change.get();
            fileSystem.fsyncDirectory(Caller.ROOT, directory, handle, false);
            return result;
        } finally {
            fileSystem.releaseDirectory(directory, handle);
        }
    }

    private String call(CallKind kind, List<String> arguments) {
        String path = arguments.get(0);
        String last = arguments.get(arguments.size() - 1);
        switch (kind) {
            case CREATE, MAKE -> {
                return describe(make(parent(path), name(path), kind == CallKind.MAKE ? last : "file"));
            }
            case LOOKUP -> {
                return describe(fileSystem.lookup(Caller.ROOT, parent(path), name(path)));
            }
            case LINK -> fileSystem.link(Caller.ROOT, inode(arguments.get(0)), parent(last), name(last));
            case UNLINK -> fileSystem.unlink(Caller.ROOT, parent(path), name(path));
            case RMDIR -> fileSystem.removeDirectory(Caller.ROOT, parent(path), name(path));
            case RENAME -> rename(path, last, RenameMode.REPLACE);
            case RENAME_NOREPLACE -> rename(path, last, RenameMode.NO_REPLACE);
            case EXCHANGE -> rename(path, last, RenameMode.EXCHANGE);
            default -> throw new IllegalArgumentException("call: " + kind + " (expected: one on names)");
        }
        return ModelState.OK;
    }

    private InodeId findOrMake(InodeId parent, String name, String type) {
        try {
            return synced(parent, () -> make(parent, Name.of(name), type))
                    .attributes()
                    .inode();
        } catch (FsException failure) {
            if (failure.errno() != Errno.EEXIST) {
                throw failure;
            }
            return fileSystem
                    .lookup(Caller.ROOT, parent, Name.of(name))
                    .attributes()
                    .inode();
        }
    }

    private FileSystem.Entry make(InodeId parent, Name name, String type) {
        return switch (type) {
            case "directory" -> fileSystem.makeDirectory(Caller.ROOT, parent, name, DIRECTORY_MODE);
            case "symlink" -> fileSystem.makeSymlink(Caller.ROOT, parent, name, new byte[] {'a'});
            case "fifo" -> fileSystem.makeNode(Caller.ROOT, parent, name, FIFO, 0);
            default -> fileSystem.makeNode(Caller.ROOT, parent, name, REGULAR_FILE, 0);
        };
    }

    private void rename(String from, String to, RenameMode mode) {
        fileSystem.rename(Caller.ROOT, parent(from), name(from), parent(to), name(to), mode);
    }

    private InodeId parent(String path) {
        return path.contains("/") ? Objects.requireNonNull(below.get(parentName(path))) : top;
    }

    private static String parentName(String path) {
        return path.substring(0, path.indexOf('/'));
    }

    private static Name name(String path) {
        return Name.of(path.substring(path.indexOf('/') + 1));
    }

    private static String describe(FileSystem.Entry entry) {
        String type = entry.attributes().type().name().toLowerCase(Locale.ROOT);
        return Long.toUnsignedString(entry.attributes().inode().value()) + (TYPES.contains(type) ? ":" + type : "");
    }
}
