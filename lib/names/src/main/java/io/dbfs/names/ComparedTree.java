package io.dbfs.names;

import com.google.protobuf.ByteString;
import io.dbfs.common.InodeId;
import io.dbfs.names.state.NamesReader;
import io.dbfs.proto.Inode;
import io.dbfs.proto.InodeType;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** One of the two states of a comparison. Names in staging directories have no path. Not thread-safe. */
final class ComparedTree {
    private static final ByteString SEPARATOR = ByteString.copyFromUtf8("/");

    private final NamesReader names;
    private final Map<Long, Optional<ByteString>> directoryPaths = new HashMap<>();

    ComparedTree(NamesReader names) {
        this.names = names;
    }

    NamesReader names() {
        return names;
    }

    Optional<ByteString> directoryPath(long directory) {
        return directoryPaths.computeIfAbsent(directory, id -> names.index().path(new InodeId(id)));
    }

    Optional<ByteString> path(long directory, ByteString name) {
        return directoryPath(directory)
                .map(path -> (path.equals(SEPARATOR) ? path : path.concat(SEPARATOR)).concat(name));
    }

    /** Returns the path of an inode that has exactly one name. */
    Optional<ByteString> onlyPath(InodeId id) {
        return names.inode(id).flatMap(inode -> {
            if (inode.getType() == InodeType.DIRECTORY) {
                return directoryPath(id.value());
            }
            return inode.getLinkCount() == 1
                    ? names.index().names(inode, 1).stream()
                            .findFirst()
                            .flatMap(named -> path(named.link().directory(), named.name()))
                    : Optional.empty();
        });
    }

    boolean hasEntry(long directory, ByteString name, long inode) {
        return names.entry(new InodeId(directory), name)
                .filter(entry -> entry.getInode() == inode)
                .isPresent();
    }

    /** Returns the path that a name of this state would have in another one, below the nearest directory that both have. */
    ByteString pathIn(ComparedTree other, long directory, ByteString name) {
        long common = directory;
        ByteString relative = name;
        while (other.directoryPath(common).isEmpty()) {
            Inode removed = names.directory(new InodeId(common));
            relative =
                    names.index().name(removed).orElseThrow().concat(SEPARATOR).concat(relative);
            common = removed.getParent();
        }
        return other.path(common, relative).orElseThrow();
    }
}
