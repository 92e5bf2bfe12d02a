package io.dbfs.s3.store;

import io.dbfs.common.Attributes;
import io.dbfs.common.Caller;
import io.dbfs.common.FsException;
import io.dbfs.common.Name;
import io.dbfs.common.fs.ObjectAccess.SortedEntry;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/** Deletes objects, and the directories that were created only to hold them. */
public record ObjectRemoval(Bucket bucket) {
    /** Bounds the work of deleting a bucket. A repeated request continues it. */
    private static final int LEFTOVERS_MAX = 1000;

    /** Deletes an object. It is no error if there is none, unless the condition requires it. */
    public void delete(ObjectKey key, WriteCondition condition) {
        Races.retry(() -> {
            KeyPlace place = bucket.locate(key);
            condition.require(bucket.tree(), place);
            if (place.object().isPresent()) {
                remove(place, place.object().get());
            }
        });
    }

    /** Deletes a file if it is still the one that was listed, and has not been modified since. Returns whether it was deleted. */
    boolean deleteUnchanged(ObjectKey key, Attributes listed) {
        return Races.retrying(() -> {
            KeyPlace place = bucket.locate(key);
            Optional<Attributes> unchanged = place.object()
                    .filter(found -> found.inode().equals(listed.inode()) && found.mtimeNanos() == listed.mtimeNanos());
            unchanged.ifPresent(found -> remove(place, found));
            return unchanged.isPresent();
        });
    }

    private void remove(KeyPlace place, Attributes object) {
        UserTree tree = bucket.tree();
        Name name = place.key().last();
        if (!place.key().isDirectory()) {
            tree.permissions().requireRemovable(tree.user(), place.parent(), object);
            tree.fileSystem()
                    .objects()
                    .unlink(tree.user().caller(), place.parent().inode(), name, object.inode());
        } else if (!tree.removeIfEmpty(place.parent(), name, object)) {
            // It stays for the keys below it, and goes with the last of them.
            if (ObjectRecords.read(tree, object.inode()).equals(ObjectRecords.MARKER)) {
                tree.setXattr(object.inode(), ObjectRecords.XATTR, ObjectRecords.IMPLICIT.toByteArray());
            }
            return;
        }
        removeEmptyParents(place);
    }

    private void removeEmptyParents(KeyPlace place) {
        List<Attributes> parents = place.parents();
        int depth = parents.size() - 1;
        while (depth > 0
                && removeIfImplicit(parents.get(depth - 1), place.key().names().get(depth - 1), parents.get(depth))) {
            depth--;
        }
    }

    /** Returns whether the directory is gone. One that the user may not remove stays, which is no failure of the deletion. */
    private boolean removeIfImplicit(Attributes parent, Name name, Attributes directory) {
        UserTree tree = bucket.tree();
        try {
            // The size of a directory is its number of entries. Checking it saves most deletions a commit.
            return tree.fileSystem()
                                    .getAttributes(Caller.ROOT, directory.inode(), Optional.empty())
                                    .sizeBytes()
                            == 0
                    && ObjectRecords.read(tree, directory.inode()).getImplicit()
                    && tree.removeIfEmpty(parent, name, directory);
        } catch (FsException e) {
            return switch (e.errno()) {
                case ENOENT, EACCES, EPERM -> false;
                default -> throw e;
            };
        }
    }

    /**
     * Removes the implicit directories that are left when a mount deletes their files, or when a gateway dies. No listing of keys
     * shows them, so a client could not. Stops at anything else, and returns whether the bucket is empty.
     */
    boolean removeLeftovers() {
        UserTree tree = bucket.tree();
        Deque<SortedEntry> path = new ArrayDeque<>();
        for (int step = 0; step < LEFTOVERS_MAX; step++) {
            Attributes current = deepest(path);
            List<SortedEntry> first = tree.fileSystem()
                    .objects()
                    .readSorted(current.inode(), new byte[0], 1, List.of(ObjectRecords.XATTR))
                    .entries();
            if (!first.isEmpty()) {
                if (!UserTree.isDirectory(first.get(0).attributes())
                        || !ObjectRecords.parse(first.get(0).xattrValues().get(0))
                                .getImplicit()) {
                    return false;
                }
                tree.requireListable(current);
                path.push(first.get(0));
            } else if (path.isEmpty()) {
                return true;
            } else {
                Name name = path.pop().name();
                if (!tree.removeIfEmpty(deepest(path), name, current)) {
                    return false;
                }
            }
        }
        return false;
    }

    private Attributes deepest(Deque<SortedEntry> path) {
        return path.isEmpty() ? bucket.directory() : path.element().attributes();
    }
}
