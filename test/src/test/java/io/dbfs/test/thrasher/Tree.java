package io.dbfs.test.thrasher;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/**
 * An immutable directory tree. Successive versions share most of their bytes.
 *
 * @param names the ID of the file at each relative path, or {@link #DIRECTORY}; hard links have the same ID
 * @param contents the contents of each file that has a name
 */
record Tree(Map<String, Long> names, Map<Long, ByteString> contents) {
    static final long DIRECTORY = 0;
    static final Tree EMPTY = new Tree(Map.of(), Map.of());

    Tree {
        names = new TreeMap<>(names);
        contents = new HashMap<>(contents);
        contents.keySet().retainAll(names.values());
    }

    List<String> files() {
        return names.keySet().stream().filter(path -> id(path) != DIRECTORY).toList();
    }

    List<String> directories() {
        return names.keySet().stream().filter(path -> id(path) == DIRECTORY).toList();
    }

    boolean has(String path) {
        return names.containsKey(path);
    }

    long id(String path) {
        return Objects.requireNonNull(names.get(path), path);
    }

    ByteString read(String path) {
        return Objects.requireNonNull(contents.get(id(path)), path);
    }

    long bytes() {
        return contents.values().stream().mapToLong(ByteString::size).sum();
    }

    /** Returns a path and all paths below it. */
    List<String> subtree(String top) {
        return names.keySet().stream()
                .filter(path -> path.equals(top) || path.startsWith(top + "/"))
                .toList();
    }

    Tree withName(String path, long id) {
        Map<String, Long> changed = new HashMap<>(names);
        changed.put(path, id);
        return new Tree(changed, contents);
    }

    Tree withContents(String path, ByteString data) {
        Map<Long, ByteString> changed = new HashMap<>(contents);
        changed.put(id(path), data);
        return new Tree(names, changed);
    }

    Tree without(String top) {
        Map<String, Long> changed = new HashMap<>(names);
        subtree(top).forEach(changed::remove);
        return new Tree(changed, contents);
    }

    Tree renamed(String from, String to) {
        if (has(to) && id(to) == id(from)) {
            return this;
        }
        Map<String, Long> changed = new HashMap<>(without(from).names);
        subtree(from).forEach(path -> changed.put(to + path.substring(from.length()), id(path)));
        return new Tree(changed, contents);
    }

    /** Replaces a subtree with a copy of that in another tree. Hard links within the subtree are kept. */
    Tree restored(Tree source, String top, LongSupplier newIds) {
        Map<Long, Long> copies = new HashMap<>();
        Tree result = without(top);
        for (String path : source.subtree(top)) {
            result = source.id(path) == DIRECTORY
                    ? result.withName(path, DIRECTORY)
                    : result.withName(path, copies.computeIfAbsent(source.id(path), id -> newIds.getAsLong()))
                            .withContents(path, source.read(path));
        }
        return result;
    }

    /** Describes the names and hard links without the IDs, which differ between the model and the filesystem. */
    List<String> layout() {
        Map<Long, String> firstNames = new HashMap<>();
        List<String> layout = new ArrayList<>();
        names.forEach((path, id) -> {
            String first = firstNames.putIfAbsent(id, path);
            layout.add(id == DIRECTORY ? path + "/" : first == null ? path : path + "=" + first);
        });
        return layout;
    }

    static ByteString resized(ByteString data, int size) {
        return size <= data.size()
                ? data.substring(0, size)
                : data.concat(ByteString.copyFrom(new byte[size - data.size()]));
    }

    static ByteString written(ByteString data, int offset, ByteString part) {
        return part.isEmpty()
                ? data
                : resized(data, offset)
                        .concat(part)
                        .concat(data.substring(Math.min(data.size(), offset + part.size())));
    }
}
