package io.dbfs.test.thrasher;

import com.google.protobuf.ByteString;
import io.dbfs.files.FileChange;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** The names of a tree according to an initial listing and the events of a watch. Not thread-safe. */
final class RebuiltTree {
    record Entry(long directory, String name) {}

    /** The size of a directory is 0. */
    record Listed(long inode, long size) {}

    private final Map<Entry, Long> names = new HashMap<>();
    private final Set<Entry> changed = new HashSet<>();

    /** The directories whose entries are all known. Of a tree that was moved in, only the later changes are. */
    private final Set<Long> complete = new HashSet<>();

    /** The sizes of the listed files for which no write has been reported. */
    private final Map<Long, Long> sizes = new HashMap<>();

    private final List<String> problems = new ArrayList<>();

    RebuiltTree(Map<Entry, Listed> listing) {
        listing.forEach((entry, listed) -> {
            names.put(entry, listed.inode());
            complete.addAll(List.of(entry.directory(), listed.inode()));
            sizes.put(listed.inode(), listed.size());
        });
    }

    void apply(FileChange event) {
        Entry entry = entry(event.getParent(), event.getPath());
        switch (event.getType()) {
            case CREATED -> {
                add(entry, event);
                if (!event.getMovedIn()) {
                    complete.add(event.getInode());
                }
            }
            case DELETED -> remove(entry, event);
            case MOVED -> {
                remove(entry(event.getOldParent(), event.getOldPath()), event);
                add(entry, event);
            }
            case WRITTEN -> sizes.remove(event.getInode());
            default -> {
                // Attributes are not modelled.
            }
        }
    }

    private static Entry entry(long directory, ByteString path) {
        return new Entry(directory, path.toStringUtf8().replaceFirst(".*/", ""));
    }

    private void add(Entry entry, FileChange event) {
        if (names.put(entry, event.getInode()) != null) {
            problems.add("the name already exists: " + event);
        }
        changed.add(entry);
    }

    private void remove(Entry entry, FileChange event) {
        if (!Objects.equals(names.remove(entry), event.getInode()) && isKnown(entry)) {
            problems.add("the file does not have this name: " + event);
        }
        changed.add(entry);
    }

    private boolean isKnown(Entry entry) {
        return complete.contains(entry.directory()) || changed.contains(entry);
    }

    /** Returns the impossible events, and how the names differ from those of a later listing. */
    List<String> wrongNames(Map<Entry, Listed> listing) {
        List<String> wrong = new ArrayList<>(problems);
        Set<Long> existing = new RebuiltTree(listing).complete;
        listing.forEach((entry, listed) -> {
            if (isKnown(entry) && !Objects.equals(names.get(entry), listed.inode())) {
                wrong.add("no event has created " + entry);
            }
        });
        names.keySet().stream()
                .filter(entry -> existing.contains(entry.directory()) && !listing.containsKey(entry))
                .forEach(entry -> wrong.add("no event has deleted " + entry));
        return wrong;
    }

    /** Returns the files of a later listing whose size has changed without an event. */
    List<Listed> unreportedWrites(Map<Entry, Listed> listing) {
        return listing.values().stream()
                .filter(listed -> sizes.getOrDefault(listed.inode(), listed.size()) != listed.size())
                .toList();
    }
}
