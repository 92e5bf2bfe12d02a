package io.dbfs.test.disk;

import io.dbfs.common.AttributeChange;
import io.dbfs.common.Attributes;
import io.dbfs.common.Caller;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.InodeType;
import io.dbfs.common.Name;
import io.dbfs.common.fs.FileSystem;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntUnaryOperator;

/** Tracks the durable entries and the unsynced changes of each directory of a filesystem. Not thread-safe. */
final class VolatileNames {
    private final FileSystem disk;
    private final Consumer<InodeId> onDeleted;
    private final Map<InodeId, Map<Name, InodeId>> durable = new HashMap<>();
    private final Map<InodeId, List<Change>> unsynced = new HashMap<>();
    /** Counts the durable and unsynced entries of each inode. Each holds a lookup reference, which keeps an unlinked inode alive. */
    private final Map<InodeId, Integer> references = new HashMap<>();

    /** An atomic change of one directory. An empty value removes the name. */
    private record Change(Map<Name, Optional<InodeId>> entries) {
        void applyTo(Map<Name, InodeId> directory, Consumer<InodeId> onReplaced) {
            entries.forEach((name, inode) -> Optional.ofNullable(
                            inode.isPresent() ? directory.put(name, inode.get()) : directory.remove(name))
                    .ifPresent(onReplaced));
        }
    }

    /** A file, or a directory with its descendants. */
    record Tree(Attributes attributes, Map<Name, Tree> children) {
        boolean isDirectory() {
            return attributes.type() == InodeType.DIRECTORY;
        }
    }

    /** @param onDeleted receives each inode that no power loss can bring back */
    VolatileNames(FileSystem disk, Consumer<InodeId> onDeleted) {
        this.disk = disk;
        this.onDeleted = onDeleted;
    }

    /** Records that one operation has just changed these entries of a directory. */
    void changed(InodeId directory, Name... names) {
        Map<Name, Optional<InodeId>> entries = new LinkedHashMap<>();
        for (Name name : names) {
            entries.put(name, find(directory, name));
        }
        entries.values().forEach(inode -> inode.ifPresent(this::retain));
        unsynced.computeIfAbsent(directory, first -> new ArrayList<>()).add(new Change(entries));
    }

    Optional<InodeId> find(InodeId directory, Name name) {
        try {
            InodeId inode =
                    disk.lookup(Caller.ROOT, directory, name).attributes().inode();
            disk.forget(inode, 1);
            return Optional.of(inode);
        } catch (FsException missing) {
            return Optional.empty();
        }
    }

    void sync(InodeId directory) {
        List<Change> changes = unsynced.remove(directory);
        if (changes != null) {
            Map<Name, InodeId> entries = durable.computeIfAbsent(directory, first -> new LinkedHashMap<>());
            changes.forEach(change -> change.applyTo(entries, this::release));
        }
    }

    void syncAll() {
        List.copyOf(unsynced.keySet()).forEach(this::sync);
    }

    /**
     * Returns the namespace that survives a power loss.
     *
     * @param kept maps the number of a directory's unsynced changes to the number of those that reach the disk
     */
    Tree surviving(IntUnaryOperator kept) {
        return surviving(InodeId.ROOT, kept, new HashSet<>());
    }

    private Tree surviving(InodeId inode, IntUnaryOperator kept, Set<InodeId> visited) {
        Tree tree = new Tree(disk.getAttributes(Caller.ROOT, inode, Optional.empty()), new LinkedHashMap<>());
        if (tree.isDirectory()) {
            visited.add(inode);
            Map<Name, InodeId> entries = new LinkedHashMap<>(durable.getOrDefault(inode, Map.of()));
            List<Change> changes = unsynced.getOrDefault(inode, List.of());
            changes.subList(0, kept.applyAsInt(changes.size())).forEach(change -> change.applyTo(entries, old -> {}));
            entries.forEach((name, child) -> {
                // A moved directory can have an entry in both parents, and keeps only one.
                if (!visited.contains(child)) {
                    tree.children().put(name, surviving(child, kept, visited));
                }
            });
        }
        return tree;
    }

    /** Replaces the namespace with a result of {@link #surviving}, which is then durable. */
    void restore(Tree root) {
        clear(surviving(all -> all));
        populate(InodeId.ROOT, root);
        syncAll();
    }

    private void clear(Tree directory) {
        InodeId inode = directory.attributes().inode();
        directory.children().forEach((name, child) -> {
            if (child.isDirectory()) {
                clear(child);
                disk.removeDirectory(Caller.ROOT, inode, name);
            } else {
                disk.unlink(Caller.ROOT, inode, name);
            }
            changed(inode, name);
        });
    }

    private void populate(InodeId directory, Tree contents) {
        contents.children().forEach((name, child) -> {
            Attributes old = child.attributes();
            FileSystem.Entry entry = child.isDirectory()
                    ? disk.makeDirectory(Caller.ROOT, directory, name, old.mode())
                    : disk.link(Caller.ROOT, old.inode(), directory, name);
            InodeId inode = entry.attributes().inode();
            var _ = disk.setAttributes(
                    Caller.ROOT,
                    inode,
                    Optional.empty(),
                    AttributeChange.NONE.withMode(old.mode()).withUid(old.uid()).withGid(old.gid()));
            changed(directory, name);
            disk.forget(inode, 1);
            populate(inode, child);
        });
    }

    private void retain(InodeId inode) {
        var _ = disk.lookupSelf(Caller.ROOT, inode);
        references.merge(inode, 1, Integer::sum);
    }

    private void release(InodeId inode) {
        disk.forget(inode, 1);
        if (references.merge(inode, -1, Integer::sum) == 0) {
            references.remove(inode);
            // A removed directory is empty, so this releases its former entries.
            sync(inode);
            durable.remove(inode);
            onDeleted.accept(inode);
        }
    }
}
