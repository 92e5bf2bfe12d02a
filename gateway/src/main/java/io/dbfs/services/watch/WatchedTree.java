package io.dbfs.services.watch;

import com.google.common.collect.Iterables;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.InodeType;
import io.dbfs.common.Name;
import io.dbfs.common.access.AccessRules;
import io.dbfs.common.access.InodeAccess;
import io.dbfs.common.access.PosixAcl;
import io.dbfs.common.fs.OwnerIndex.Place;
import io.dbfs.proto.Change;
import io.dbfs.proto.ChangeKind;
import io.dbfs.proto.DirectoryAccess;
import io.dbfs.services.path.FilePath;
import io.dbfs.services.path.Permissions;
import io.dbfs.services.path.ServiceUser;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.function.Function;

/**
 * Decides whether a name is in the watched tree, and finds its path. A change belongs to the tree if its directory was
 * there at the time of the change. Permissions are the current ones, or the last ones of a removed directory. Not
 * thread-safe.
 */
final class WatchedTree implements AutoCloseable {

    private static final int QUERY_INODES_MAX = 1000;
    private static final int LIST = Permissions.READ | Permissions.EXECUTE;
    private static final NameInDirectory STAGED = new NameInDirectory(InodeId.TRANSFERS, Name.of("staged"));

    private final WatchTarget target;
    private final Permissions permissions;
    private final InodeId top;
    private final LaterNameChanges laterChanges;
    private final SharedLimit.Share cacheShare;

    /**
     * Renames are applied as they are read from the log. Removed directories stay, because older logs lack their
     * permissions.
     */
    private final Map<InodeId, Directory> cache = new HashMap<>();

    /** Cached directories whose permissions may have changed. */
    private final Set<InodeId> stale = new HashSet<>();

    /** The directories for which the namespace has no place. Unless they were removed, they are in the directory of transfers. */
    private final Set<InodeId> unplaced = new HashSet<>();

    /** The names from the watched directory up to the root when the watch began, without symbolic links. */
    private List<NameInDirectory> topNames = List.of();

    private record Directory(NameInDirectory name, boolean isListable) {}

    /** @throws FsException if the user cannot list the directory */
    WatchedTree(WatchTarget target, NamespaceLog log, Semaphore laterChangesCapacity, WatchCaches caches) {
        this.target = target;
        permissions = new Permissions(target.fileSystem());
        top = target.resolver().get();
        cacheShare = caches.directories().newShare();
        laterChanges = new LaterNameChanges(
                log, laterChangesCapacity, caches.formerNames().newShare(), this::directoryChanged);
    }

    LaterNameChanges laterChanges() {
        return laterChanges;
    }

    InodeId top() {
        return top;
    }

    FilePath topPath() {
        return target.path();
    }

    private void directoryChanged(Change change) {
        InodeId inode = new InodeId(change.getInode());
        if (change.getKind() == ChangeKind.RENAMED) {
            unplaced.remove(inode);
        }
        Directory cached = cache.get(inode);
        if (cached != null && change.getKind() == ChangeKind.RENAMED) {
            cache.put(inode, new Directory(NameInDirectory.of(change), cached.isListable));
        } else if (cached != null
                && (change.getKind() == ChangeKind.ATTRIBUTES || change.getKind() == ChangeKind.XATTRS)) {
            stale.add(inode);
        }
    }

    /**
     * Drops outdated directories from the cache before a batch of changes.
     *
     * @throws FsException EACCES if the user can no longer list the watched directory
     */
    void refresh() {
        boolean affectsTop =
                stale.contains(top) || topNames.stream().anyMatch(name -> stale.contains(name.directory()));
        stale.forEach(cache::remove);
        stale.clear();
        if (cacheShare.isExceededBy(cache.size() + unplaced.size())) {
            unplaced.clear();
            cache.clear();
            cacheShare.close();
        }
        load(Set.of(top));
        if (topNames.isEmpty()) {
            topNames = ancestry(top, this::latestName)
                    .filter(names -> !isStaged(names))
                    .orElse(List.of());
        }
        if (affectsTop) {
            var _ = isInPlace();
        }
        Directory watched = cache.get(top);
        if (watched != null && !watched.isListable) {
            throw new FsException(Errno.EACCES, "user " + target.user().uid() + " can no longer list " + target.path());
        }
    }

    /**
     * Returns whether the watched path still leads to the same directory.
     *
     * @throws FsException EACCES if the user can no longer list it
     */
    boolean isInPlace() {
        try {
            return target.resolver().get().equals(top);
        } catch (FsException e) {
            if (e.errno() == Errno.ENOENT || e.errno() == Errno.ENOTDIR || e.errno() == Errno.ELOOP) {
                return false;
            }
            throw e;
        }
    }

    /** Returns one name and the attributes of each inode that has a name, and of some of their ancestors. */
    List<Place> places(Collection<InodeId> inodes) {
        List<Place> places = new ArrayList<>();
        for (List<InodeId> part : Iterables.partition(inodes, QUERY_INODES_MAX)) {
            places.addAll(target.fileSystem().owners().places(Set.copyOf(part)));
        }
        return places;
    }

    /** Loads directories with their present and former ancestors. Blocks. */
    void load(Collection<InodeId> directories) {
        Set<InodeId> queried = new HashSet<>();
        for (Set<InodeId> missing = missing(directories, queried);
                !missing.isEmpty();
                missing = missing(directories, queried)) {
            queried.addAll(missing);
            places(missing).forEach(this::remember);
            missing.stream().filter(directory -> !cache.containsKey(directory)).forEach(unplaced::add);
            // The answer can reflect renames and removals that have not been read from the log yet.
            laterChanges.catchUp();
        }
    }

    private Set<InodeId> missing(Collection<InodeId> directories, Set<InodeId> queried) {
        Set<InodeId> missing = new HashSet<>();
        Set<InodeId> seen = new HashSet<>(Set.of(InodeId.TRANSFERS));
        List<InodeId> next = new ArrayList<>(directories);
        while (!next.isEmpty()) {
            InodeId directory = next.remove(next.size() - 1);
            if (seen.add(directory)) {
                if (latestName(directory).isEmpty() && !queried.contains(directory)) {
                    missing.add(directory);
                }
                latestName(directory).ifPresent(name -> next.add(name.directory()));
                laterChanges.formerName(directory).ifPresent(name -> next.add(name.directory()));
            }
        }
        return missing;
    }

    private void remember(Place place) {
        if (place.inode().type() == InodeType.DIRECTORY
                && !cache.containsKey(place.inode().inode())) {
            // The root is its own parent, and its name is never used.
            NameInDirectory name =
                    new NameInDirectory(place.parent(), place.name().orElseGet(() -> Name.of("root")));
            cache.put(
                    place.inode().inode(), new Directory(name, permissions.allows(target.user(), place.inode(), LIST)));
        }
    }

    private Optional<NameInDirectory> latestName(InodeId directory) {
        return laterChanges
                .removal(directory)
                .map(NameInDirectory::removedBy)
                .or(() -> Optional.ofNullable(cache.get(directory)).map(Directory::name))
                .or(() -> unplaced.contains(directory) ? Optional.of(STAGED) : Optional.empty());
    }

    private Optional<NameInDirectory> nameAtPosition(InodeId directory) {
        return laterChanges.formerName(directory).or(() -> latestName(directory));
    }

    /**
     * Returns the path of a name that the next change of the namespace creates or removes, if the user sees it in the tree.
     *
     * @throws FsException ESPIPE if that cannot be decided
     */
    Optional<FilePath> entry(NameInDirectory entry) {
        if (entry.directory().equals(InodeId.TRANSFERS)) {
            return Optional.empty();
        }
        load(Set.of(entry.directory()));
        if (ancestry(entry.directory(), this::nameAtPosition).isEmpty()) {
            throw WatchGap.because("the former location of directory " + entry.directory() + " is not known");
        }
        return path(entry, this::nameAtPosition)
                .map(former -> path(entry, this::latestName).orElse(former));
    }

    /** Returns the path of a file's name, if the user sees it in the tree now or at the position of the watch. */
    Optional<FilePath> file(NameInDirectory entry) {
        load(Set.of(entry.directory()));
        return path(entry, this::latestName).or(() -> path(entry, this::nameAtPosition));
    }

    /** Returns the names from a directory up to the root or the directory of transfers; empty if one is not known. */
    private static Optional<List<NameInDirectory>> ancestry(
            InodeId directory, Function<InodeId, Optional<NameInDirectory>> names) {
        List<NameInDirectory> ancestry = new ArrayList<>();
        Set<InodeId> seen = new HashSet<>();
        for (InodeId current = directory; !current.equals(InodeId.ROOT) && !current.equals(InodeId.TRANSFERS); ) {
            Optional<NameInDirectory> name = names.apply(current);
            if (name.isEmpty() || !seen.add(current)) {
                return Optional.empty();
            }
            ancestry.add(name.get());
            current = name.get().directory();
        }
        return Optional.of(ancestry);
    }

    /** Whether the names lead to the directory of transfers, where uploads and restores work outside of every tree. */
    private static boolean isStaged(List<NameInDirectory> ancestry) {
        return ancestry.stream().anyMatch(name -> name.directory().equals(InodeId.TRANSFERS));
    }

    private Optional<FilePath> path(NameInDirectory entry, Function<InodeId, Optional<NameInDirectory>> names) {
        return ancestry(entry.directory(), names).flatMap(above -> {
            List<NameInDirectory> all = new ArrayList<>(List.of(entry));
            all.addAll(above);
            int depth = depthBelowTop(all);
            if (depth == 0 || isStaged(all) || !isVisible(all)) {
                return Optional.empty();
            }
            List<Name> path = new ArrayList<>(target.path().names());
            for (int i = depth - 1; i >= 0; i--) {
                path.add(all.get(i).name());
            }
            return Optional.of(new FilePath(path));
        });
    }

    /** Counts the names below the watched directory, or below another directory that had its path at the time. */
    private int depthBelowTop(List<NameInDirectory> ancestry) {
        for (int i = 0; i < ancestry.size(); i++) {
            if (ancestry.get(i).directory().equals(top)) {
                return i + 1;
            }
        }
        int depth = ancestry.size() - topNames.size();
        if (depth <= 0 || topNames.isEmpty()) {
            return 0;
        }
        for (int i = 0; i < topNames.size(); i++) {
            if (!ancestry.get(depth + i).name().equals(topNames.get(i).name())) {
                return 0;
            }
        }
        return depth;
    }

    /** Checks the directories from the top down, so that a gap reveals nothing about a hidden subtree. */
    private boolean isVisible(List<NameInDirectory> ancestry) {
        Set<InodeId> checkedByResolver = new HashSet<>(Set.of(top));
        topNames.forEach(name -> checkedByResolver.add(name.directory()));
        List<InodeId> directories = new ArrayList<>(ancestry.stream()
                .map(NameInDirectory::directory)
                .takeWhile(directory -> !checkedByResolver.contains(directory))
                .toList());
        Collections.reverse(directories);
        return directories.stream().allMatch(this::isListable);
    }

    private boolean isListable(InodeId directory) {
        ServiceUser user = target.user();
        Optional<Change> removal = laterChanges.removal(directory);
        if (user.isRoot()
                || removal.filter(change -> change.getUid() == user.uid()).isPresent()) {
            return true;
        }
        if (removal.filter(Change::hasAccess).isPresent()) {
            DirectoryAccess access = removal.get().getAccess();
            Optional<PosixAcl> acl = Optional.of(access.getAcl())
                    .filter(bytes -> !bytes.isEmpty())
                    .map(PosixAcl::parse);
            InodeAccess removed = new InodeAccess(
                    InodeType.DIRECTORY, access.getMode(), removal.get().getUid(), access.getGid(), () -> acl);
            return AccessRules.allows(user.fileUser(), removed, LIST);
        }
        Directory cached = cache.get(directory);
        if (cached == null) {
            throw WatchGap.because("the permissions of a removed directory were not recorded before the upgrade");
        }
        return cached.isListable;
    }

    @Override
    public void close() {
        laterChanges.close();
        cacheShare.close();
    }
}
