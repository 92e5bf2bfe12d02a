package io.dbfs.search;

import com.google.protobuf.ByteString;
import io.dbfs.common.InodeId;
import io.dbfs.machine.KvStore;
import io.dbfs.machine.ReplicatedGroup;
import io.dbfs.machine.StateView;
import io.dbfs.names.state.NamesReader;
import io.dbfs.proto.FileAttributes;
import io.dbfs.proto.Inode;
import io.dbfs.proto.InodeType;
import io.dbfs.search.IndexedInode.Contents;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Writes the current state of inodes to the index. This handles every kind of change, is idempotent, and does not
 * depend on the order of changes. Used by one thread.
 */
public final class InodeIndexer implements InodeIndex {
    /** Further hard links of one inode are not found. */
    private static final int NAMES_MAX = 1000;

    private static final ByteString TAG_PREFIX = ByteString.copyFromUtf8("user.tag.");

    private final ReplicatedGroup names;
    private final ClusterContents contents;
    private final NameStore store;

    /** Takes ownership of the store. */
    InodeIndexer(ReplicatedGroup names, ClusterContents contents, NameStore store) {
        this.names = names;
        this.contents = contents;
        this.store = store;
    }

    @Override
    public void index(Collection<Long> inodes) throws IOException {
        List<IndexedInode> found = new ArrayList<>();
        try (StateView view = names.view(KvStore.NEWEST)) {
            NamesReader reader = new NamesReader(view);
            for (long id : inodes) {
                Optional<Inode> inode = reader.inode(new InodeId(id));
                if (inode.isPresent()) {
                    found.add(read(reader, inode.get()));
                } else {
                    store.delete(id);
                }
            }
        }
        write(found);
    }

    @Override
    public Optional<Long> indexAfter(long inode) throws IOException {
        List<IndexedInode> found;
        try (StateView view = names.view(KvStore.NEWEST)) {
            NamesReader reader = new NamesReader(view);
            found = reader.inodesAfter(inode, ClusterContents.FILES_MAX).stream()
                    .map(each -> read(reader, each))
                    .toList();
        }
        write(found);
        return found.isEmpty()
                ? Optional.empty()
                : Optional.of(found.get(found.size() - 1).inode().getId());
    }

    private static IndexedInode read(NamesReader reader, Inode inode) {
        Map<ByteString, ByteString> tags = new HashMap<>();
        if (inode.getHasXattrs()) {
            reader.xattrs(new InodeId(inode.getId())).forEach((name, value) -> {
                if (name.startsWith(TAG_PREFIX)) {
                    tags.put(name.substring(TAG_PREFIX.size()), value);
                }
            });
        }
        return new IndexedInode(inode, reader.index().names(inode, NAMES_MAX), tags, Optional.empty());
    }

    private void write(List<IndexedInode> inodes) throws IOException {
        Map<Long, FileAttributes> sizes = contents.read(inodes.stream()
                .filter(each -> !each.names().isEmpty())
                .map(IndexedInode::inode)
                .filter(inode -> inode.getType() == InodeType.REGULAR)
                .toList());
        for (IndexedInode each : inodes) {
            // A file that was never written has the times of its creation.
            store.put(each.with(Optional.ofNullable(sizes.get(each.inode().getId()))
                    .map(file -> new Contents(
                            file.getSize(),
                            file.getExists()
                                    ? file.getMtimeNanos()
                                    : each.inode().getMtimeNanos(),
                            file.getCtimeNanos()))));
        }
    }

    public NameStore store() {
        return store;
    }

    @Override
    public List<Long> unsized(int cluster, int limit) throws IOException {
        return store.unsized(cluster, limit);
    }

    @Override
    public void refresh() throws IOException {
        store.refresh();
    }

    @Override
    public void clear() throws IOException {
        store.clear();
    }

    @Override
    public void commit(Map<String, String> positions) throws IOException {
        store.commit(positions);
    }

    @Override
    public Map<String, String> committed() {
        return store.committed();
    }

    @Override
    public void close() throws IOException {
        store.close();
    }
}
