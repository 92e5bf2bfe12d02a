package io.dbfs.test.history;

import io.dbfs.common.Errno;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A plain model of what the calls do to one group: which inode each path leads to, or what each file holds and who has locked it.
 * The parents of all paths are there from the start and stay; directories that calls make stay empty.
 */
final class ModelState {
    static final String OK = "ok";

    private final Map<String, String> values;

    ModelState() {
        this(new HashMap<>());
    }

    private ModelState(Map<String, String> values) {
        this.values = values;
    }

    ModelState copy() {
        return new ModelState(new HashMap<>(values));
    }

    /** Makes the call and returns the result that it should have. Ids of new inodes are the server's choice: those of the call. */
    String apply(RecordedCall call) {
        String object = call.arguments().get(0);
        return switch (call.kind()) {
            case CREATE, MAKE -> create(object, call.result(), typeSuffix(call));
            case LOOKUP -> values.getOrDefault(path(object), Errno.ENOENT.name());
            case LINK -> link(object, call.arguments().get(1));
            case UNLINK -> remove(object, false);
            case RMDIR -> remove(object, true);
            case RENAME, RENAME_NOREPLACE -> rename(object, call.arguments().get(1), call.kind() == CallKind.RENAME);
            case EXCHANGE -> exchange(object, call.arguments().get(1));
            case CLONE -> cloneCharacter(call.arguments());
            case OPEN -> OK;
            case JOURNAL_WRITE, JOURNAL_FLUSH, JOURNAL_FSYNC, JOURNAL_READ ->
                throw new IllegalArgumentException("call: " + call.kind() + " (expected: one of a Raft group)");
            case WRITE, WRITE_OPEN ->
                write(
                        object,
                        Integer.parseInt(call.arguments().get(1)),
                        call.arguments().get(2));
            case APPEND -> write(object, text(object).length(), call.arguments().get(1));
            case TRUNCATE -> truncate(object, Integer.parseInt(call.arguments().get(1)));
            case READ, READ_OPEN -> text(object);
            case LOCK -> lock(object, call.arguments().get(1));
            case WRITE_LOCKED ->
                call.arguments().get(1).equals(values.get(locked(object)))
                        ? write(object, 0, call.arguments().get(2))
                        : Errno.EIO.name();
            case UNLOCK -> {
                values.remove(locked(object), call.arguments().get(1));
                yield OK;
            }
        };
    }

    /** What follows the id of the inode that this call makes. */
    static String typeSuffix(RecordedCall call) {
        return call.kind() == CallKind.MAKE ? ":" + call.arguments().get(1) : "";
    }

    private String create(String path, String inode, String typeSuffix) {
        if (values.containsKey(path(path))) {
            return Errno.EEXIST.name();
        }
        boolean isNew = inode.matches("\\d[^:]*" + typeSuffix)
                && values.putIfAbsent("inode " + inode.replace(typeSuffix, ""), path) == null;
        values.put(path(path), inode);
        return isNew ? inode : "the id of a new inode";
    }

    private String link(String inode, String to) {
        if (values.containsKey(path(to))) {
            return Errno.EEXIST.name();
        }
        if (!values.containsValue(inode)) {
            return Errno.ENOENT.name();
        }
        values.put(path(to), inode);
        return OK;
    }

    private String remove(String path, boolean asDirectory) {
        String inode = values.get(path(path));
        if (inode == null) {
            return Errno.ENOENT.name();
        }
        if (isDirectory(inode) != asDirectory) {
            return (asDirectory ? Errno.ENOTDIR : Errno.EISDIR).name();
        }
        values.remove(path(path));
        return OK;
    }

    /** Two names of one file both stay, as POSIX has it. */
    private String rename(String from, String to, boolean replaces) {
        String inode = values.get(path(from));
        String target = values.get(path(to));
        if (inode == null) {
            return Errno.ENOENT.name();
        }
        if (target != null && !replaces) {
            return Errno.EEXIST.name();
        }
        if (inode.equals(target)) {
            return OK;
        }
        String result = target == null ? OK : remove(to, isDirectory(inode));
        if (result.equals(OK)) {
            values.remove(path(from));
            values.put(path(to), inode);
        }
        return result;
    }

    private String exchange(String one, String other) {
        String first = values.get(path(one));
        String second = values.get(path(other));
        if (first == null || second == null) {
            return Errno.ENOENT.name();
        }
        values.put(path(one), second);
        values.put(path(other), first);
        return OK;
    }

    private static boolean isDirectory(String inode) {
        return inode.endsWith(":directory");
    }

    private String cloneCharacter(List<String> arguments) {
        String source = text(arguments.get(0));
        int from = Integer.parseInt(arguments.get(2));
        return from < source.length()
                ? write(arguments.get(1), Integer.parseInt(arguments.get(3)), source.substring(from, from + 1))
                : OK;
    }

    private String write(String inode, int offset, String written) {
        String old = text(inode);
        String before = resized(old, offset);
        int end = offset + written.length();
        values.put(data(inode), before + written + (end < old.length() ? old.substring(end) : ""));
        return OK;
    }

    private String truncate(String inode, int size) {
        values.put(data(inode), resized(text(inode), size));
        return OK;
    }

    private String lock(String inode, String owner) {
        String holder = values.putIfAbsent(locked(inode), owner);
        return holder == null || holder.equals(owner) ? OK : Errno.EAGAIN.name();
    }

    private String text(String inode) {
        return values.getOrDefault(data(inode), "");
    }

    private static String resized(String text, int size) {
        return size <= text.length() ? text.substring(0, size) : text + "\0".repeat(size - text.length());
    }

    private static String path(String path) {
        return "path " + path;
    }

    private static String data(String inode) {
        return "data " + inode;
    }

    private static String locked(String inode) {
        return "lock " + inode;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof ModelState state && values.equals(state.values);
    }

    @Override
    public int hashCode() {
        return values.hashCode();
    }
}
