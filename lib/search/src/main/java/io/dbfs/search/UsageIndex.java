package io.dbfs.search;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.google.protobuf.ByteString;
import io.dbfs.common.InodeId;
import io.dbfs.common.fs.ObjectAccess;
import io.dbfs.machine.ApplyContext;
import io.dbfs.machine.CachedReader;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.machine.KvStore;
import io.dbfs.machine.Mutation;
import io.dbfs.machine.ReplicatedGroup;
import io.dbfs.machine.StateView;
import io.dbfs.machine.Transaction;
import io.dbfs.names.state.NamesReader;
import io.dbfs.names.state.NamesTables.Pair;
import io.dbfs.names.state.QuotaTable;
import io.dbfs.proto.FileAttributes;
import io.dbfs.proto.Inode;
import io.dbfs.proto.InodeType;
import io.dbfs.proto.OrphanRecord;
import io.dbfs.proto.UsagePositions;
import io.dbfs.proto.UsageRecord;
import io.dbfs.proto.UsageTotals;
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
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The usage of every directory tree, user and group, in a local store. It is derived data: writes cost no additional commit, and a
 * rebuild repairs anything. {@link #read} is thread-safe.
 */
public final class UsageIndex implements InodeIndex {
    private static final int ORPHANS_CHECKED_MAX = 50_000;

    private final ReplicatedGroup names;
    private final Function<List<Inode>, Map<Long, FileAttributes>> contents;
    private final KvStore store;
    private final Predicate<InodeId> openOrphans;
    private long checkedOrphan;

    /**
     * Takes ownership of the store.
     *
     * @param contents returns the attributes of regular files, without those whose cluster does not answer
     * @param openOrphans whether a deleted file is known to be open. A deleted file stays until every mount has confirmed that it is
     *     closed. Meanwhile it is charged only if it is open or was written, so that freed space can be used at once.
     */
    public UsageIndex(
            ReplicatedGroup names,
            Function<List<Inode>, Map<Long, FileAttributes>> contents,
            KvStore store,
            Predicate<InodeId> openOrphans) {
        this.names = names;
        this.contents = contents;
        this.store = store;
        this.openOrphans = openOrphans;
    }

    /** Answers a question from one consistent state of the index. */
    public <R> R read(Function<UsageReader, R> question) {
        try (StateView view = store.view(KvStore.NEWEST)) {
            return question.apply(new UsageReader(view));
        }
    }

    @Override
    public void index(Collection<Long> inodes) {
        List<Inode> files = new ArrayList<>();
        Map<Long, OrphanRecord> orphans = new HashMap<>();
        Set<Long> parts = new HashSet<>();
        Transaction changes = begin();
        UsageBatch batch = new UsageBatch(changes);
        Map<Long, Boolean> written = new HashMap<>();
        // One view, so that the directories form a tree.
        try (StateView view = names.view(KvStore.NEWEST)) {
            NamesReader reader = new NamesReader(view);
            for (long id : inodes) {
                Optional<Inode> inode = reader.inode(new InodeId(id))
                        .filter(found -> found.getLinkCount() > 0 || found.getType() == InodeType.REGULAR);
                if (inode.isEmpty()) {
                    batch.remove(id);
                } else if (inode.get().getType() == InodeType.DIRECTORY) {
                    writeDirectories(reader, id, batch, written);
                } else {
                    Optional<OrphanRecord> orphan =
                            inode.get().getLinkCount() == 0 ? reader.orphan(new InodeId(id)) : Optional.empty();
                    orphan.ifPresent(record -> orphans.put(id, record));
                    Optional<Long> destination = destinationOfPart(reader, inode.get());
                    destination.ifPresent(directory -> parts.add(id));
                    long parent = orphan.map(record -> survivor(reader, record.getDirectory()))
                            .or(() -> destination)
                            .orElse(inode.get().getParent());
                    if (!writeDirectories(reader, parent, batch, written)) {
                        parent = fallbackParent(inode.get(), batch);
                    }
                    files.add(inode.get().toBuilder().setParent(parent).build());
                }
            }
        }
        Map<Long, FileAttributes> sizes = contents.apply(files.stream()
                .filter(file -> file.getType() == InodeType.REGULAR)
                .toList());
        for (Inode file : files) {
            batch.put(
                    file.getId(),
                    record(
                                    file,
                                    Optional.ofNullable(orphans.get(file.getId())),
                                    Optional.ofNullable(sizes.get(file.getId())),
                                    batch)
                            .toBuilder()
                            .setPart(parts.contains(file.getId()))
                            .build());
        }
        batch.finish();
        commit(changes);
    }

    /**
     * Returns the directory to charge for a file that has none, or 0. An open file that has outlived its directory stays where it was
     * charged. An incomplete upload has a link, and is charged only to its owners.
     */
    private static long fallbackParent(Inode file, UsageBatch batch) {
        if (file.getLinkCount() > 0) {
            return 0;
        }
        return batch.get(file.getId()).map(UsageRecord::getParent).orElse(0L);
    }

    /** Returns the directory that a part of a multipart upload is charged to. The attribute has no effect on other named files. */
    private static Optional<Long> destinationOfPart(NamesReader reader, Inode file) {
        if (!file.getHasXattrs() || (file.getLinkCount() > 0 && file.getParent() == 0)) {
            return Optional.empty();
        }
        return reader.xattr(new InodeId(file.getId()), ByteString.copyFromUtf8(ObjectAccess.CHARGED_XATTR))
                .filter(value -> value.size() == Long.BYTES
                        && (file.getLinkCount() == 0
                                || reader.inode(new InodeId(file.getParent()))
                                        .filter(upload -> upload.getParent() == InodeId.TRANSFERS.value())
                                        .isPresent()))
                .map(value -> value.asReadOnlyByteBuffer().getLong())
                .filter(id -> id != 0
                        && reader.inode(new InodeId(id))
                                .filter(found -> found.getType() == InodeType.DIRECTORY)
                                .isPresent());
    }

    /** Returns the nearest directory at or above this one that was not removed, as far as the removed ones are still known. */
    private static long survivor(NamesReader reader, long directory) {
        long at = directory;
        while (at != 0) {
            Optional<Inode> removed = reader.inode(new InodeId(at)).filter(found -> found.getLinkCount() == 0);
            if (removed.isEmpty()) {
                break;
            }
            at = removed.get().getParent();
        }
        return at;
    }

    /**
     * Writes a directory and those above it, from the root downwards. Returns false if it does not exist.
     *
     * @param written the answers so far
     */
    @CanIgnoreReturnValue
    private static boolean writeDirectories(NamesReader reader, long id, UsageBatch batch, Map<Long, Boolean> written) {
        Deque<Inode> chain = new ArrayDeque<>();
        for (long at = id; at != 0 && !written.containsKey(at); ) {
            Optional<Inode> directory = reader.inode(new InodeId(at)).filter(found -> found.getLinkCount() > 0);
            written.put(at, directory.isPresent());
            directory.ifPresent(chain::push);
            at = directory.map(UsageIndex::parentOf).orElse(0L);
        }
        for (Inode directory : chain) {
            boolean charged = directory.getId() != InodeId.TRANSFERS.value();
            batch.put(
                    directory.getId(),
                    owned(directory)
                            .setParent(parentOf(directory))
                            .setDirectory(true)
                            .setOwn(UsageTotals.newBuilder().setRecords(1).setDirectories(charged ? 1 : 0))
                            .build());
        }
        return written.getOrDefault(id, false);
    }

    /** Incomplete uploads form a tree of their own. */
    private static long parentOf(Inode directory) {
        return directory.getId() == InodeId.ROOT.value() || directory.getId() == InodeId.TRANSFERS.value()
                ? 0
                : directory.getParent();
    }

    private static UsageRecord.Builder owned(Inode inode) {
        return UsageRecord.newBuilder().setUid(inode.getUid()).setGid(inode.getGid());
    }

    private UsageRecord record(
            Inode inode, Optional<OrphanRecord> orphan, Optional<FileAttributes> reported, UsageBatch batch) {
        UsageRecord.Builder record = owned(inode).setParent(inode.getParent());
        UsageTotals.Builder own = UsageTotals.newBuilder().setRecords(1);
        if (inode.getType() != InodeType.REGULAR) {
            return record.setOwn(own.setOthers(1)).build();
        }
        FileAttributes file = reported.orElseGet(() -> {
            UsageTotals last =
                    batch.get(inode.getId()).map(UsageRecord::getOwn).orElse(UsageTotals.getDefaultInstance());
            return FileAttributes.newBuilder()
                    .setSize(last.getSizeBytes())
                    .setAllocatedBytes(QuotaTable.usedBytes(last))
                    .build();
        });
        record.setOpen(inode.getLinkCount() == 0 && openOrphans.test(new InodeId(inode.getId())));
        if (inode.getLinkCount() > 0) {
            own.setFiles(1).setSizeBytes(file.getSize()).setAllocatedBytes(file.getAllocatedBytes());
        } else if (orphan.filter(found -> found.getHolder() != 0).isPresent()
                || file.getCtimeNanos() > inode.getCtimeNanos()
                || record.getOpen()) {
            own.setOrphans(1).setOrphanBytes(file.getAllocatedBytes());
        }
        return record.setOwn(own)
                .setUnsizedIn(reported.isPresent() ? 0 : inode.getHomeCluster())
                .build();
    }

    @Override
    public Optional<Long> indexAfter(long inode) {
        List<Long> inodes;
        try (StateView view = names.view(KvStore.NEWEST)) {
            inodes = new NamesReader(view)
                    .inodesAfter(inode, ClusterContents.FILES_MAX).stream()
                            .map(Inode::getId)
                            .toList();
        }
        index(inodes);
        return inodes.stream().reduce((earlier, later) -> later);
    }

    @Override
    public List<Long> unsized(int cluster, int limit) {
        List<Long> files = new ArrayList<>();
        try (StateView view = store.view(KvStore.NEWEST)) {
            UsageTables.UNSIZED.scan(
                    view, new Pair(cluster, 0), 1, key -> files.add(key.second()) && files.size() < limit);
        }
        return files;
    }

    /** Returns the next orphans that are gone, or have been found to be open or closed since they were indexed. */
    @Override
    public List<Long> outdated() {
        List<Long> orphans = new ArrayList<>();
        UsageTables.ORPHANS.scan(
                store.live(),
                checkedOrphan + 1,
                0,
                inode -> orphans.add(inode) && orphans.size() < ORPHANS_CHECKED_MAX);
        checkedOrphan = orphans.size() < ORPHANS_CHECKED_MAX ? 0 : orphans.get(orphans.size() - 1);
        if (orphans.isEmpty()) {
            return List.of();
        }
        try (StateView view = names.view(KvStore.NEWEST)) {
            NamesReader reader = new NamesReader(view);
            return orphans.stream()
                    .filter(id -> reader.inode(new InodeId(id)).isEmpty()
                            || openOrphans.test(new InodeId(id))
                                    != UsageTables.RECORDS
                                            .get(store.live(), id)
                                            .orElseThrow()
                                            .getOpen())
                    .toList();
        }
    }

    @Override
    public void refresh() {
        // Every batch is visible once it is written.
    }

    @Override
    public void clear() {
        Transaction changes = begin();
        for (byte tag = 1; tag <= UsageTables.LAST_TAG; tag++) {
            changes.deletePrefix(new byte[] {tag});
        }
        commit(changes);
    }

    @Override
    public void commit(Map<String, String> positions) {
        Transaction changes = begin();
        UsageTables.POSITIONS.put(
                changes, UsagePositions.newBuilder().putAllPositions(positions).build());
        commit(changes);
    }

    @Override
    public Map<String, String> committed() {
        return UsageTables.POSITIONS
                .get(store.live())
                .map(UsagePositions::getPositionsMap)
                .orElse(Map.of());
    }

    private Transaction begin() {
        return new Transaction(
                new CachedReader(store.live()), new ApplyContext(store.appliedIndex() + 1, 0, 0, FeatureLevel.NEWEST));
    }

    /** After a crash, the store has a prefix of these commits, so its positions are never ahead of its records. */
    private void commit(Transaction changes) {
        List<Mutation> mutations = changes.mutations();
        if (!mutations.isEmpty()) {
            store.commit(changes.at().index(), mutations);
        }
    }

    @Override
    public void close() {
        store.close();
    }
}
