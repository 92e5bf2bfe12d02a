package io.dbfs.services;

import com.google.common.collect.Lists;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.dbfs.client.snapshot.CloneTotals;
import io.dbfs.client.snapshot.DirectoryWalk.Child;
import io.dbfs.common.Attributes;
import io.dbfs.common.Caller;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeType;
import io.dbfs.common.Name;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.common.fs.FileSystem.RenameMode;
import io.dbfs.common.fs.SnapshotAccess.Listed;
import io.dbfs.files.ExistingTarget;
import io.dbfs.files.RestoreProgress;
import io.dbfs.files.RestoreRequest;
import io.dbfs.services.SnapshotSources.Source;
import io.dbfs.services.StagedClones.Choice;
import io.dbfs.services.StagedClones.Selection;
import io.dbfs.services.file.DestinationRoom;
import io.dbfs.services.file.StagingDirectory;
import io.dbfs.services.file.TreeCursor;
import io.dbfs.services.path.FilePath;
import io.dbfs.services.path.FinalLink;
import io.dbfs.services.path.PathWalker;
import io.dbfs.services.path.PathWalker.Place;
import io.dbfs.services.path.References;
import io.dbfs.services.path.ServiceUser;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** One call of {@code Restore}, as files.proto describes it. Not thread-safe; blocks. */
final class Restore implements AutoCloseable {
    private final FileSystem fileSystem;
    private final PathWalker paths;
    private final ServiceUser user;
    private final LongSupplier wallNanos;
    private final Runnable step;
    private final UserRules rules;
    private final LostEntries losses;
    private final StagedClones clones;
    private final Set<Listed> used = new LinkedHashSet<>();

    /** @param observer is offered the progress for each entry and several times per second; it may throw to cancel the restore */
    Restore(
            FileSystem fileSystem,
            PathWalker paths,
            ServiceUser user,
            LongSupplier wallNanos,
            Consumer<Supplier<RestoreProgress>> observer) {
        this.fileSystem = fileSystem;
        this.paths = paths;
        this.user = user;
        this.wallNanos = wallNanos;
        this.step = () -> observer.accept(() -> progress().build());
        this.rules = new UserRules(fileSystem, user);
        this.losses = new LostEntries(fileSystem, rules, step);
        this.clones = new StagedClones(fileSystem, rules, step, wallNanos);
    }

    /** Restores, and returns the last message. */
    RestoreProgress run(RestoreRequest request) {
        if (request.getExisting() == ExistingTarget.UNRECOGNIZED) {
            throw new FsException(
                    Errno.EINVAL, "existing: " + request.getExistingValue() + " (expected: an ExistingTarget)");
        }
        FilePath path = FilePath.parse(request.getPath());
        Target target = new Target(
                request.getTarget().isEmpty() ? path : FilePath.parse(request.getTarget()),
                request.getTarget().isEmpty(),
                request.getExisting());
        SnapshotSources sources = new SnapshotSources(fileSystem, paths, user);
        if (request.getSnapshot().isEmpty()) {
            restoreNewest(sources, path, target);
        } else {
            ZonedDateTime now = Instant.EPOCH.plusNanos(wallNanos.getAsLong()).atZone(ZoneId.systemDefault());
            Listed snapshot = sources.named(request.getSnapshot(), now);
            if (!restore(sources, sources.require(snapshot, path), target)) {
                throw nothingLost(target, "the snapshot " + snapshot.name());
            }
        }
        clones.finish();
        return progress().setDone(true).build();
    }

    /** @param isOriginal whether deleted parent directories are restored too */
    private record Target(FilePath path, boolean isOriginal, ExistingTarget existing) {}

    private void restoreNewest(SnapshotSources sources, FilePath path, Target target) {
        Optional<Source> restored = Optional.empty();
        boolean found = false;
        for (Listed snapshot : Lists.reverse(sources.all())) {
            step.run();
            Optional<Source> source = sources.find(snapshot, path, FinalLink.NO_FOLLOW);
            if (restored.isPresent()) {
                if (source.isEmpty() || !losses.wasBeingDeleted(source.get(), restored.get())) {
                    return;
                }
                restore(
                        sources,
                        source.get(),
                        new Target(target.path(), target.isOriginal(), ExistingTarget.EXISTING_TARGET_COMPLETE));
                restored = source;
            } else if (source.isPresent()) {
                found = true;
                restored = restore(sources, source.get(), target) ? source : Optional.empty();
            }
        }
        if (restored.isEmpty()) {
            throw found ? nothingLost(target, "any snapshot") : sources.inNone(path);
        }
    }

    private static FsException nothingLost(Target target, String where) {
        return new FsException(
                Errno.EEXIST, target.path() + " exists, and nothing that was deleted from it is in " + where);
    }

    /** Returns false if the target is a directory that lacks nothing. */
    @CanIgnoreReturnValue
    private boolean restore(SnapshotSources sources, Source source, Target target) {
        rules.requireReadable(source::path, source.attributes());
        Optional<Place> place = place(target.path(), FinalLink.NO_FOLLOW);
        if (place.isEmpty()) {
            if (!target.isOriginal()) {
                throw new FsException(
                        Errno.ENOENT, "the directory " + target.path().parent() + " does not exist; create it first");
            }
            restoreWithParents(sources, source, target);
            return true;
        }
        Optional<Attributes> existing = place.get().entry();
        if (target.existing() == ExistingTarget.EXISTING_TARGET_COMPLETE
                && existing.filter(Restore::isDirectory).isPresent()) {
            return source.isDirectory() && complete(source, target.path(), existing.get());
        }
        publish(source, (directory, name, entry) -> Choice.CLONE, target);
        return true;
    }

    /** Restores the first missing directory on the source's path, with only the entries that lead to the source. */
    private void restoreWithParents(SnapshotSources sources, Source source, Target target) {
        List<Name> names = source.path().names();
        int depth = 1;
        while (depth < names.size()
                && place(new FilePath(names.subList(0, depth)), FinalLink.FOLLOW)
                        .flatMap(Place::entry)
                        .isPresent()) {
            depth++;
        }
        FilePath top = new FilePath(names.subList(0, depth));
        List<Name> below = names.subList(depth, names.size());
        Selection onPath = (directory, name, entry) -> {
            int level = directory.size();
            if (level < below.size() && !name.equals(below.get(level))) {
                return Choice.SKIP;
            }
            return level < below.size() - 1 ? Choice.PASS_THROUGH : Choice.CLONE;
        };
        ExistingTarget existing = below.isEmpty() ? target.existing() : ExistingTarget.EXISTING_TARGET_REFUSE;
        publish(sources.require(source.snapshot(), top), onPath, new Target(top, /* isOriginal= */ false, existing));
    }

    private boolean complete(Source source, FilePath path, Attributes directory) {
        losses.search(source, directory, loss -> {
            List<Name> names = loss.path().names();
            rules.requireWritable(
                    path.resolve(names.subList(source.path().names().size(), names.size())), loss.later());
            used.add(source.snapshot());
            Selection lost = (above, name, entry) ->
                    !above.isEmpty() || losses.isLost(loss.later(), name, entry) ? Choice.CLONE : Choice.SKIP;
            clones.stageEntries(loss.path(), loss.earlier(), lost, loss.later().inode());
            return false;
        });
        return used.contains(source.snapshot());
    }

    private void publish(Source source, Selection selection, Target target) {
        Place first = requireUsable(source, target);
        DestinationRoom room =
                DestinationRoom.of(fileSystem, target.path(), first.directory().inode(), first.entry());
        used.add(source.snapshot());
        clones.stage(source.path(), source.attributes(), selection, room, staging -> {
            // Cloning can take long, so the permissions are checked again.
            Place place = requireUsable(source, target);
            place.entry()
                    .filter(Restore::isDirectory)
                    .ifPresent(replaced -> requireRemovableBelow(target.path(), replaced));
            step.run();
            RenameMode mode = place.entry().isPresent() ? RenameMode.EXCHANGE : RenameMode.NO_REPLACE;
            fileSystem.rename(
                    Caller.ROOT,
                    staging,
                    StagingDirectory.TREE,
                    place.directory().inode(),
                    place.requireName(),
                    mode);
            paths.forgetAncestors();
        });
    }

    private Place requireUsable(Source source, Target target) {
        FilePath path = target.path();
        if (path.isRoot()) {
            throw new FsException(
                    Errno.EBUSY,
                    "the root directory cannot be replaced; restore its entries, or restore it to another path");
        }
        Place place = place(path, FinalLink.NO_FOLLOW)
                .orElseThrow(() -> new FsException(
                        Errno.ENOENT, "the directory " + path.parent() + " does not exist; create it first"));
        rules.requireWritable(path.parent(), place.directory());
        place.entry().ifPresent(existing -> {
            if (target.existing() != ExistingTarget.EXISTING_TARGET_REPLACE) {
                throw new FsException(Errno.EEXIST, path + " exists");
            }
            if (isDirectory(existing) != source.isDirectory()) {
                throw new FsException(
                        source.isDirectory() ? Errno.ENOTDIR : Errno.EISDIR,
                        "cannot replace " + path
                                + ", because only a directory replaces a directory; give the full path of the restored file");
            }
            rules.requireRemovable(() -> path, place.directory(), existing);
            if (isDirectory(existing)) {
                requireNoQuota(() -> path, existing);
            }
        });
        return place;
    }

    private void requireRemovableBelow(FilePath path, Attributes top) {
        TreeCursor tree = new TreeCursor(fileSystem, path, top, 0);
        for (Optional<Child> next = tree.next(); next.isPresent() || !tree.isAtTop(); next = tree.next()) {
            step.run();
            if (next.isEmpty()) {
                tree.leave();
                continue;
            }
            Child child = next.get();
            rules.requireRemovable(() -> tree.path(child), tree.directory(), child.attributes());
            if (isDirectory(child.attributes())) {
                requireNoQuota(() -> tree.path(child), child.attributes());
                tree.enter(child);
            }
        }
    }

    /** A quota belongs to an inode, so it would disappear with a directory that is replaced. */
    private void requireNoQuota(Supplier<FilePath> path, Attributes directory) {
        if (fileSystem.quotas().limitedDirectories(directory.inode()).contains(directory.inode())) {
            throw new FsException(
                    Errno.EBUSY,
                    "cannot replace " + path.get()
                            + ", because its quota would be lost; restore the entries in it, or remove the quota first and set it again afterwards");
        }
    }

    /** Returns the place of a live path; empty if its directory does not exist. */
    private Optional<Place> place(FilePath path, FinalLink finalLink) {
        try (References references = new References(fileSystem)) {
            Place place = paths.place(user, path, finalLink, references);
            if (fileSystem
                    .snapshots()
                    .isInSnapshot(place.entry().orElse(place.directory()).inode())) {
                throw new FsException(
                        Errno.EROFS, path + " is in a snapshot, which is read-only; restore to another path");
            }
            return Optional.of(place);
        } catch (FsException e) {
            if (e.errno() == Errno.ENOENT) {
                return Optional.empty();
            }
            throw e;
        }
    }

    private static boolean isDirectory(Attributes inode) {
        return inode.type() == InodeType.DIRECTORY;
    }

    private RestoreProgress.Builder progress() {
        CloneTotals totals = clones.totals();
        return RestoreProgress.newBuilder()
                .addAllSnapshots(used.stream().map(SnapshotSources::describe).toList())
                .setFiles(totals.files())
                .setDirectories(totals.directories())
                .setSharedBytes(totals.sharedBytes())
                .setCopiedBytes(totals.copiedBytes());
    }

    @Override
    public void close() {
        clones.close();
    }
}
