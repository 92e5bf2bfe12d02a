package io.dbfs.services.path;

import io.dbfs.common.Attributes;
import io.dbfs.common.InodeId;
import io.dbfs.common.InodeType;
import io.dbfs.common.Name;
import io.dbfs.common.fs.OwnerIndex;
import io.dbfs.common.fs.OwnerIndex.Place;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The paths of files and directories below another one, as far as a user may read the directories in between.
 * Used by one thread at a time.
 */
public final class VisiblePaths {
    /** With long names, this many directories take about 2 MiB, which the reservation of a call must cover. */
    private static final int REMEMBERED_MAX = 5_000;

    private static final int ASKED_MAX = 1000;
    /** As PATH_MAX allows. */
    private static final int DEPTH_MAX = 2048;

    private final OwnerIndex index;
    private final Permissions permissions;
    private final ServiceUser user;
    private final InodeId top;
    private final FilePath topPath;
    private final Map<InodeId, Node> present = new HashMap<>();

    /** @param isOpen whether the user may see what is in it */
    private record Node(InodeId parent, Name name, boolean isOpen) {}

    /** @param top the directory above them */
    public VisiblePaths(OwnerIndex index, Permissions permissions, ServiceUser user, InodeId top, FilePath topPath) {
        this.index = index;
        this.permissions = permissions;
        this.user = user;
        this.top = top;
        this.topPath = topPath;
    }

    /** Returns the top directory. */
    public InodeId top() {
        return top;
    }

    /**
     * Loads the locations of these inodes and their ancestors.
     *
     * @return the inodes that do not exist and whose former location is unknown
     */
    public Set<InodeId> load(Collection<InodeId> inodes) {
        if (present.size() > REMEMBERED_MAX) {
            present.clear();
        }
        Set<InodeId> unknown = new HashSet<>();
        Set<InodeId> seen = new HashSet<>();
        Set<InodeId> level = new HashSet<>(inodes);
        while (!level.isEmpty()) {
            level.removeIf(inode -> isTop(inode) || !seen.add(inode));
            ask(level.stream().filter(inode -> node(inode).isEmpty()).toList());
            Set<InodeId> above = new HashSet<>();
            for (InodeId inode : level) {
                node(inode).ifPresentOrElse(node -> above.add(node.parent), () -> unknown.add(inode));
            }
            level = above;
        }
        return unknown;
    }

    private void ask(List<InodeId> inodes) {
        for (int at = 0; at < inodes.size(); at += ASKED_MAX) {
            List<InodeId> part = inodes.subList(at, Math.min(inodes.size(), at + ASKED_MAX));
            for (Place place : index.places(Set.copyOf(part))) {
                Attributes found = place.inode();
                boolean isOpen = found.type() != InodeType.DIRECTORY
                        || permissions.allows(user, found, Permissions.READ | Permissions.EXECUTE);
                place.name().ifPresent(name -> present.put(found.inode(), new Node(place.parent(), name, isOpen)));
            }
        }
    }

    /** Nothing above it matters. */
    private boolean isTop(InodeId inode) {
        return inode.equals(top) || inode.equals(InodeId.ROOT) || inode.equals(InodeId.TRANSFERS);
    }

    /** The path of an entry of a directory, if it is below the top and the user can see it. */
    public Optional<FilePath> entry(InodeId directory, Name name) {
        return directory(directory).map(path -> path.resolve(name));
    }

    private Optional<Node> node(InodeId inode) {
        return Optional.ofNullable(present.get(inode));
    }

    private Optional<FilePath> directory(InodeId directory) {
        Deque<Name> names = new ArrayDeque<>();
        InodeId current = directory;
        while (!current.equals(top)) {
            Optional<Node> node = node(current).filter(Node::isOpen);
            // Excessive depth indicates a cycle, which renames between two requests can cause.
            if (node.isEmpty() || names.size() == DEPTH_MAX) {
                return Optional.empty();
            }
            names.push(node.get().name);
            current = node.get().parent;
        }
        List<Name> all = new ArrayList<>(topPath.names());
        all.addAll(names);
        return Optional.of(new FilePath(all));
    }
}
