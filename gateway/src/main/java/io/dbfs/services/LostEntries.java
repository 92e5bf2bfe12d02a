package io.dbfs.services;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.dbfs.client.snapshot.DirectoryWalk;
import io.dbfs.client.snapshot.DirectoryWalk.Child;
import io.dbfs.common.Attributes;
import io.dbfs.common.Caller;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.InodeType;
import io.dbfs.common.Name;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.common.fs.SnapshotAccess;
import io.dbfs.services.SnapshotSources.Source;
import io.dbfs.services.file.TreeCursor;
import io.dbfs.services.path.FilePath;
import io.dbfs.services.path.References;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Compares a tree in a snapshot with a later state of it, to find what was deleted. Not thread-safe. */
final class LostEntries {
    /** A deletion counts as running if it has removed something this shortly before a snapshot. */
    private static final Duration RECENT = Duration.ofSeconds(5);

    private final FileSystem fileSystem;
    private final UserRules rules;
    private final Runnable step;

    /**
     * A directory that has lost entries.
     *
     * @param path the path of {@code earlier} in its snapshot
     */
    record Loss(FilePath path, Attributes earlier, Attributes later) {}

    /** @param step runs for each entry, and may throw */
    LostEntries(FileSystem fileSystem, UserRules rules, Runnable step) {
        this.fileSystem = fileSystem;
        this.rules = rules;
        this.step = step;
    }

    /**
     * Visits the directories that both trees have and the user may list, if they have lost entries.
     *
     * @param visitor returns whether to stop
     * @return whether the visitor has stopped the search
     */
    @CanIgnoreReturnValue
    boolean search(Source earlier, Attributes later, Predicate<Loss> visitor) {
        if (!rules.mayList(earlier.attributes()) || !rules.mayList(later)) {
            return false;
        }
        TreeCursor tree = new TreeCursor(fileSystem, earlier.path(), earlier.attributes(), 0);
        Deque<Level> levels = new ArrayDeque<>(List.of(new Level(later)));
        while (true) {
            step.run();
            Level level = levels.getFirst();
            Optional<Child> next = tree.next();
            if (next.isPresent()) {
                compare(tree, next.get(), level).ifPresent(directory -> {
                    tree.enter(next.get());
                    levels.push(new Level(directory));
                });
            } else if (level.lost && visitor.test(new Loss(tree.path(), tree.directory(), level.later))) {
                return true;
            } else if (tree.isAtTop()) {
                return false;
            } else {
                tree.leave();
                levels.pop();
            }
        }
    }

    /** Notes whether an entry was lost, and returns its later state if that is a directory to enter. */
    private Optional<Attributes> compare(TreeCursor tree, Child child, Level level) {
        boolean isDirectory = child.attributes().type() == InodeType.DIRECTORY;
        if (!isDirectory && (level.lost || isUnchanged(tree.directory(), level.later))) {
            return Optional.empty();
        }
        Optional<Attributes> later = lookup(level.later, child.name());
        level.lost |= later.isEmpty() && !wasMoved(child.attributes());
        return later.filter(found -> isDirectory
                && found.type() == InodeType.DIRECTORY
                && rules.mayList(child.attributes())
                && rules.mayList(found));
    }

    private boolean isUnchanged(Attributes earlier, Attributes later) {
        return original(earlier).equals(original(later)) && earlier.ctimeNanos() == later.ctimeNanos();
    }

    /** Returns whether an entry of an earlier state of a directory was deleted from it. */
    boolean isLost(Attributes later, Name name, Attributes earlier) {
        return lookup(later, name).isEmpty() && !wasMoved(earlier);
    }

    /** The unlisted directory of snapshots is no entry of a live directory. */
    private Optional<Attributes> lookup(Attributes directory, Name name) {
        SnapshotAccess snapshots = fileSystem.snapshots();
        return DirectoryWalk.lookup(fileSystem, directory.inode(), name)
                .filter(found -> snapshots.isInSnapshot(found.inode()) == snapshots.isInSnapshot(directory.inode()));
    }

    private boolean wasMoved(Attributes earlier) {
        try (References references = new References(fileSystem)) {
            Attributes live = references.add(fileSystem.lookupSelf(Caller.ROOT, original(earlier)));
            return live.type() == InodeType.DIRECTORY || live.linkCount() >= earlier.linkCount();
        } catch (FsException e) {
            if (e.errno() == Errno.ENOENT) {
                return false;
            }
            throw e;
        }
    }

    private InodeId original(Attributes inode) {
        return fileSystem.snapshots().original(inode.inode());
    }

    /**
     * Returns whether a tree was being deleted when a snapshot was taken: entries of the previous snapshot were removed just before, and
     * nothing was created or written. The second condition excludes trees in which files come and go all the time.
     */
    boolean wasBeingDeleted(Source previous, Source tree) {
        if (!previous.isDirectory()
                || !tree.isDirectory()
                || !original(previous.attributes()).equals(original(tree.attributes()))) {
            return false;
        }
        long sinceNanos = Math.max(nanos(previous), nanos(tree) - RECENT.toNanos());
        return hasOnlyShrunk(tree, sinceNanos)
                && search(previous, tree.attributes(), loss -> loss.later().mtimeNanos() >= sinceNanos);
    }

    private static long nanos(Source source) {
        return SnapshotSources.describe(source.snapshot()).getTimeNanos();
    }

    /** Returns whether directories have changed since a time, while no file was created or written. */
    private boolean hasOnlyShrunk(Source source, long sinceNanos) {
        boolean changed = source.attributes().mtimeNanos() >= sinceNanos;
        TreeCursor tree = new TreeCursor(fileSystem, source.path(), source.attributes(), 0);
        for (Optional<Child> next = tree.next(); next.isPresent() || !tree.isAtTop(); next = tree.next()) {
            step.run();
            if (next.isEmpty()) {
                tree.leave();
                continue;
            }
            Attributes found = next.get().attributes();
            boolean modified = Math.min(found.mtimeNanos(), found.ctimeNanos()) >= sinceNanos;
            if (found.birthNanos() >= sinceNanos || (modified && found.type() != InodeType.DIRECTORY)) {
                return false;
            }
            changed |= modified;
            if (found.type() == InodeType.DIRECTORY && rules.mayList(found)) {
                tree.enter(next.get());
            }
        }
        return changed;
    }

    private static final class Level {
        private final Attributes later;
        private boolean lost;

        Level(Attributes later) {
            this.later = later;
        }
    }
}
