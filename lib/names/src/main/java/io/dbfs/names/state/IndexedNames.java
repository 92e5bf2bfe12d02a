package io.dbfs.names.state;

import com.google.protobuf.ByteString;
import io.dbfs.common.InodeId;
import io.dbfs.machine.StateReader;
import io.dbfs.names.state.NamesTables.Link;
import io.dbfs.names.state.NamesTables.Pair;
import io.dbfs.proto.EntryRecord;
import io.dbfs.proto.Inode;
import io.dbfs.proto.InodeType;
import io.dbfs.proto.NameIndexRecord;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Reads the {@link NameIndex} from a state. As thread-safe as the state, which the caller closes. */
public final class IndexedNames {
    private static final Comparator<Link> BY_PLACE = Comparator.comparing(Link::directory, Long::compareUnsigned)
            .thenComparing(Link::cookie, Long::compareUnsigned);

    private static final ByteString SEPARATOR = ByteString.copyFromUtf8("/");

    private final StateReader state;

    IndexedNames(StateReader state) {
        this.state = state;
    }

    /** Returns the progress of indexing the names of an earlier release. The other methods only find indexed names. */
    public NameIndexRecord progress() {
        return NameIndex.progress(state);
    }

    /** At most {@code limit} names of the inodes that a user owns, after the given one; by inode, directory and cookie. */
    public List<NamedInode> ownedAfter(int uid, Link after, int limit) {
        List<NamedInode> owned = new ArrayList<>();
        for (InodeId id : inodesFrom(uid, after.inode(), limit + 1)) {
            if (owned.size() == limit) {
                break;
            }
            Inode inode = NamesTables.INODES.get(state, id).orElseThrow();
            Link last = id.value() == after.inode() ? after : new Link(id.value(), 0, 0);
            for (Link link : linksAfter(inode, last, limit - owned.size())) {
                owned.add(new NamedInode(inode, link, nameOf(link)));
            }
        }
        return owned;
    }

    /** Returns the highest inode number that a user owns, or 0. It takes a binary search, because tables are only scanned forward. */
    public long lastOwned(int uid) {
        long found = 0;
        long bound = new NamesReader(state).namespace().getLastInode();
        while (found < bound) {
            long middle = bound - (bound - found) / 2;
            List<InodeId> next = inodesFrom(uid, middle, 1);
            if (next.isEmpty()) {
                bound = middle - 1;
            } else {
                found = next.get(0).value();
            }
        }
        return found;
    }

    /** At most {@code limit} names of an inode. */
    public List<NamedInode> names(Inode inode, int limit) {
        return namesAfter(inode, new Link(inode.getId(), 0, 0), limit);
    }

    /** Returns at most {@code limit} names of an inode that follow the given one, ordered by directory and cookie. */
    public List<NamedInode> namesAfter(Inode inode, Link after, int limit) {
        if (inode.getCookie() == 0) {
            return List.of();
        }
        return linksAfter(inode, after, limit).stream()
                .map(link -> new NamedInode(inode, link, nameOf(link)))
                .toList();
    }

    private ByteString nameOf(Link link) {
        return NamesTables.COOKIES
                .get(state, new Pair(link.directory(), link.cookie()))
                .orElseThrow()
                .getName();
    }

    private List<InodeId> inodesFrom(int uid, long first, int limit) {
        List<InodeId> inodes = new ArrayList<>();
        NamesTables.OWNED.scan(state, new Pair(Integer.toUnsignedLong(uid), first), 1, key -> {
            inodes.add(new InodeId(key.second()));
            return inodes.size() < limit;
        });
        return inodes;
    }

    private List<Link> linksAfter(Inode inode, Link after, int limit) {
        List<Link> links = new ArrayList<>();
        Link first = new Link(inode.getId(), inode.getParent(), inode.getCookie());
        if (BY_PLACE.compare(first, after) > 0) {
            links.add(first);
        }
        if (inode.getLinkCount() > 1) {
            NamesTables.LINKS.scan(state, new Link(inode.getId(), after.directory(), after.cookie() + 1), 1, link -> {
                links.add(link);
                return links.size() <= limit;
            });
            links.sort(BY_PLACE);
        }
        return links.subList(0, Math.min(limit, links.size()));
    }

    /** The name of a directory; empty for the root, and for one that has been removed. */
    public Optional<ByteString> name(Inode directory) {
        return NamesTables.COOKIES
                .get(state, new Pair(directory.getParent(), directory.getCookie()))
                .map(EntryRecord::getName);
    }

    /** The absolute path of one of an inode's names; empty if it is not known. */
    public Optional<ByteString> anyPath(InodeId id) {
        Inode inode = NamesTables.INODES.get(state, id).orElse(Inode.getDefaultInstance());
        if (inode.getType() == InodeType.DIRECTORY) {
            return path(id);
        }
        return names(inode, 1).stream()
                .findFirst()
                .flatMap(named -> path(new InodeId(named.link().directory()))
                        .map(directory -> (directory.equals(SEPARATOR) ? directory : directory.concat(SEPARATOR))
                                .concat(named.name())));
    }

    /** The absolute path of a directory; empty if it has been removed. */
    public Optional<ByteString> path(InodeId directory) {
        ByteString path = ByteString.EMPTY;
        InodeId current = directory;
        while (!current.equals(InodeId.ROOT)) {
            Optional<Inode> inode = NamesTables.INODES.get(state, current).filter(found -> found.getLinkCount() > 0);
            Optional<ByteString> name = inode.flatMap(this::name);
            if (inode.isEmpty() || name.isEmpty()) {
                return Optional.empty();
            }
            path = SEPARATOR.concat(name.get()).concat(path);
            current = new InodeId(inode.get().getParent());
        }
        return Optional.of(path.isEmpty() ? SEPARATOR : path);
    }

    /**
     * An inode with one of its names.
     *
     * @param link the name's place
     */
    public record NamedInode(Inode inode, Link link, ByteString name) {}
}
