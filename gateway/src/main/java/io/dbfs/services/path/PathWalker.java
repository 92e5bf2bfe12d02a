package io.dbfs.services.path;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Ticker;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.google.protobuf.ByteString;
import io.dbfs.common.Attributes;
import io.dbfs.common.Caller;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.InodeType;
import io.dbfs.common.Name;
import io.dbfs.common.access.AccessRules;
import io.dbfs.common.fs.FileSystem;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Finds the inodes of paths, as the kernel does for a mount (path_resolution(7)). Thread-safe. */
public final class PathWalker {
    /** As in Linux. */
    private static final int SYMLINKS_MAX = 40;

    private static final Duration ANCESTRY_VALID = Duration.ofSeconds(5);
    private static final int ANCESTRIES_MAX = 10_000;

    private static final byte SLASH = '/';
    private static final ByteString HERE = ByteString.copyFromUtf8(".");
    private static final ByteString UP = ByteString.copyFromUtf8("..");

    private final FileSystem fileSystem;
    private final Permissions permissions;
    private final Ticker ticker = Ticker.systemTicker();
    private final Cache<InodeId, Ancestry> ancestries = Caffeine.newBuilder()
            .maximumSize(ANCESTRIES_MAX)
            .expireAfterWrite(ANCESTRY_VALID)
            .build();
    /** Ancestors that were found before this time no longer count. */
    private final AtomicLong revokedNanos = new AtomicLong(ticker.read());

    public PathWalker(FileSystem fileSystem, Permissions permissions) {
        this.fileSystem = fileSystem;
        this.permissions = permissions;
    }

    /**
     * Resolves a path to its inode.
     *
     * @throws FsException ENOENT, ENOTDIR, EACCES, ELOOP
     */
    public Attributes find(ServiceUser user, FilePath path, FinalLink finalLink, References references) {
        Place place = place(user, path, finalLink, references);
        return place.entry().orElseThrow(() -> missing(path));
    }

    /** Gateway extensions are compiled against this signature. */
    public Attributes find(ServiceUser user, FilePath path, boolean follows, References references) {
        return find(user, path, FinalLink.of(follows), references);
    }

    /**
     * The directory that holds the path's last name, and what the name leads to, if it exists.
     *
     * @throws FsException as {@link #find}, but a missing last name is no failure
     */
    public Place place(ServiceUser user, FilePath path, FinalLink finalLink, References references) {
        if (path.anchor().isPresent()) {
            Attributes directory = reach(user, path.anchor().get().directory(), path, references);
            return new Place(directory, Optional.of(path.last()), lookup(directory.inode(), path.last(), references));
        }
        return walk(user, root(), path, finalLink, new ArrayDeque<>(), references);
    }

    /** Gateway extensions are compiled against this signature. */
    public Place place(ServiceUser user, FilePath path, boolean follows, References references) {
        return place(user, path, FinalLink.of(follows), references);
    }

    /**
     * Resolves a path as if a directory were the root, which symbolic links cannot leave. Fails as {@link #find}.
     *
     */
    public Resolved resolveIn(ServiceUser user, Attributes root, FilePath path, FinalLink finalLink) {
        try (References references = new References(fileSystem)) {
            Deque<Name> trail = new ArrayDeque<>();
            Attributes found =
                    walk(user, root, path, finalLink, trail, references).entry().orElseThrow(() -> missing(path));
            return new Resolved(new FilePath(List.copyOf(trail)), found);
        }
    }

    /** Gateway extensions are compiled against this signature. */
    public Resolved resolveIn(ServiceUser user, Attributes root, FilePath path, boolean follows) {
        return resolveIn(user, root, path, FinalLink.of(follows));
    }

    /** An inode, and a path to it that passes through no symbolic links. */
    public record Resolved(FilePath path, Attributes attributes) {}

    /** @param trail receives the names that lead to the result without symbolic links */
    private Place walk(
            ServiceUser user,
            Attributes root,
            FilePath path,
            FinalLink finalLink,
            Deque<Name> trail,
            References references) {
        Deque<ByteString> left = new ArrayDeque<>();
        path.names().forEach(name -> left.add(ByteString.copyFrom(name.toBytes())));
        Attributes current = root;
        Place place = new Place(current, Optional.empty(), Optional.of(current));
        for (int links = 0; !left.isEmpty(); ) {
            ByteString part = left.remove();
            requireDirectory(user, current, path);
            if (part.equals(UP)) {
                if (trail.pollLast() != null) {
                    current = references.add(fileSystem.lookupParent(Caller.ROOT, current.inode()));
                }
                place = new Place(current, Optional.empty(), Optional.of(current));
                continue;
            }
            Name name = Name.of(part.toByteArray());
            Optional<Attributes> entry = lookup(current.inode(), name, references);
            if (entry.isEmpty() && !left.isEmpty()) {
                throw missing(path);
            }
            boolean link = entry.isPresent() && entry.get().type() == InodeType.SYMLINK;
            if (link && (finalLink == FinalLink.FOLLOW || !left.isEmpty())) {
                if (++links > SYMLINKS_MAX) {
                    throw new FsException(Errno.ELOOP, path + ": more than " + SYMLINKS_MAX + " symbolic links");
                }
                if (left.isEmpty()) {
                    AccessRules.requireFollow(user.fileUser(), permissions.of(current), permissions.of(entry.get()));
                }
                if (follow(entry.get(), left)) {
                    current = root;
                    trail.clear();
                }
                place = new Place(current, Optional.empty(), Optional.of(current));
                continue;
            }
            place = new Place(current, Optional.of(name), entry);
            current = entry.orElse(current);
            trail.add(name);
        }
        return place;
    }

    /** Returns a directory by its inode. Inodes can be guessed, so the user must be able to reach it from the root. */
    @CanIgnoreReturnValue
    public Attributes reach(ServiceUser user, InodeId inode, FilePath path, References references) {
        if (inode.equals(InodeId.TRANSFERS) || SnapshotInodeNumbers.isInSnapshot(inode)) {
            throw missing(path);
        }
        Attributes directory = fileSystem.getAttributes(Caller.ROOT, inode, Optional.empty());
        requireDirectory(user, directory, path);
        if (!user.isRoot()) {
            requireAncestors(user, directory, path, references);
        }
        return directory;
    }

    /**
     * Finding each ancestor costs a request, so those that were found within the last seconds are reused. Their permissions are checked
     * every time, which the cache of attributes answers.
     */
    private void requireAncestors(ServiceUser user, Attributes directory, FilePath path, References references) {
        long startNanos = ticker.read();
        Deque<InodeId> found = new ArrayDeque<>();
        Ancestry known = new Ancestry(InodeId.ROOT, null, startNanos);
        boolean reuses = true;
        for (InodeId inode = directory.inode(); !inode.equals(InodeId.ROOT); ) {
            Ancestry earlier = reuses ? ancestries.getIfPresent(inode) : null;
            if (earlier != null && isRecent(earlier, startNanos)) {
                if (areSearchable(user, earlier.parent())) {
                    known = earlier;
                    break;
                }
                // The directory may have been moved to a place that the user can reach.
                reuses = false;
            }
            found.push(inode);
            Attributes parent = references.add(fileSystem.lookupParent(Caller.ROOT, inode));
            requireDirectory(user, parent, path);
            inode = parent.inode();
        }
        for (InodeId inode : found) {
            known = new Ancestry(inode, known, known.foundNanos());
            ancestries.put(inode, known);
        }
    }

    private boolean isRecent(Ancestry ancestry, long nowNanos) {
        return nowNanos - ancestry.foundNanos() < ANCESTRY_VALID.toNanos()
                && ancestry.foundNanos() - revokedNanos.get() > 0;
    }

    private boolean areSearchable(ServiceUser user, @Nullable Ancestry first) {
        try {
            for (Ancestry next = first; next != null; next = next.parent()) {
                Attributes directory = fileSystem.getAttributes(Caller.ROOT, next.directory(), Optional.empty());
                if (!permissions.allows(user, directory, Permissions.EXECUTE)) {
                    return false;
                }
            }
            return true;
        } catch (FsException e) {
            if (e.errno() == Errno.ENOENT) {
                return false;
            }
            throw e;
        }
    }

    /** Returns whether a directory is {@code top} or lies below it. */
    public boolean contains(Attributes top, Attributes directory, References references) {
        InodeId inode = directory.inode();
        while (top.type() == InodeType.DIRECTORY && !inode.equals(top.inode()) && !inode.equals(InodeId.ROOT)) {
            inode = references.add(fileSystem.lookupParent(Caller.ROOT, inode)).inode();
        }
        return inode.equals(top.inode());
    }

    /** Discards the cached ancestors, after a directory was moved. */
    public void forgetAncestors() {
        revokedNanos.updateAndGet(earlier -> ticker.read());
    }

    /**
     * A directory and those above it.
     *
     * @param parent null for the root
     * @param foundNanos when the oldest part was requested
     */
    private record Ancestry(InodeId directory, @Nullable Ancestry parent, long foundNanos) {}

    private void requireDirectory(ServiceUser user, Attributes inode, FilePath path) {
        if (inode.type() != InodeType.DIRECTORY) {
            throw new FsException(Errno.ENOTDIR, path + ": a path component is not a directory");
        }
        try {
            permissions.require(user, inode, Permissions.EXECUTE);
        } catch (FsException e) {
            if (e.errno() != Errno.EACCES) {
                throw e;
            }
            throw new FsException(e.errno(), path + ": " + e.explanation() + " to search a parent directory", e);
        }
    }

    private static FsException missing(FilePath path) {
        return new FsException(Errno.ENOENT, path + ": no such file or directory");
    }

    private Attributes root() {
        return fileSystem.getAttributes(Caller.ROOT, InodeId.ROOT, Optional.empty());
    }

    /** An entry, if it exists. */
    public Optional<Attributes> lookup(InodeId directory, Name name, References references) {
        try {
            return Optional.of(references.add(fileSystem.lookup(Caller.ROOT, directory, name)));
        } catch (FsException e) {
            if (e.errno() == Errno.ENOENT) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** Puts the parts of a link's target before those that are left, and returns whether the target is absolute. */
    private boolean follow(Attributes link, Deque<ByteString> left) {
        ByteString target = ByteString.copyFrom(fileSystem.readLink(Caller.ROOT, link.inode()));
        List<ByteString> parts = new ArrayList<>();
        int start = 0;
        for (int end = 0; end <= target.size(); end++) {
            if (end == target.size() || target.byteAt(end) == SLASH) {
                ByteString part = target.substring(start, end);
                if (!part.isEmpty() && !part.equals(HERE)) {
                    parts.add(part);
                }
                start = end + 1;
            }
        }
        for (int at = parts.size() - 1; at >= 0; at--) {
            left.addFirst(parts.get(at));
        }
        return target.byteAt(0) == SLASH;
    }

    /**
     * A name in a directory.
     *
     * @param directory holds the name
     * @param name empty for a directory that was reached by no name: the root, or the end of a link that leads up
     * @param entry what the name leads to; empty if it does not exist
     */
    public record Place(Attributes directory, Optional<Name> name, Optional<Attributes> entry) {
        /** The name; EBUSY if there is none, as for the root. */
        public Name requireName() {
            return name.orElseThrow(
                    () -> new FsException(Errno.EBUSY, "the root directory cannot be changed this way"));
        }
    }
}
