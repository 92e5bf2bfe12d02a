package io.dbfs.cluster.contents;

import io.dbfs.cluster.contents.state.ContentsTables;
import io.dbfs.cluster.contents.state.ContentsTables.ExtentKey;
import io.dbfs.cluster.contents.state.ContentsTables.HolderFile;
import io.dbfs.cluster.contents.state.ContentsTables.LockWait;
import io.dbfs.cluster.contents.state.ContentsTables.Sharer;
import io.dbfs.cluster.contents.state.LockTables;
import io.dbfs.common.ChunkId;
import io.dbfs.common.InodeId;
import io.dbfs.machine.KeySet;
import io.dbfs.machine.StateReader;
import io.dbfs.machine.Table;
import io.dbfs.machine.Transaction;
import io.dbfs.machine.lock.FileLock;
import io.dbfs.machine.lock.LockTable;
import io.dbfs.proto.ChunkInfo;
import io.dbfs.proto.ContentsCommand;
import io.dbfs.proto.ContentsOperation;
import io.dbfs.proto.Extent;
import io.dbfs.proto.LockRequest;
import io.dbfs.proto.TouchOperation;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Copies the part of a state that a client's command names: nodes, files with their extents and chunks, and locks. */
record PartialContents(StateReader whole, Transaction part) {
    void copy(ContentsCommand command) {
        ContentsTables.NODES.scan(whole, (id, node) -> put(ContentsTables.NODES, id, node));
        if (command.hasLock()) {
            locks(command.getLock());
        } else {
            operation(command.getOperation());
        }
    }

    private void operation(ContentsOperation operation) {
        holder(operation.getFence().getHolder());
        inodes(operation).filter(id -> id != 0).forEach(id -> file(new InodeId(id)));
        Stream.concat(
                        operation.getCommit().getNewChunksList().stream(),
                        operation.getAppend().getNewChunksList().stream())
                .map(ChunkInfo::getId)
                .forEach(id -> chunk(new ChunkId(id)));
        extents(operation.getCommit().getExtentsList());
        extents(operation.getAppend().getExtentsList());
    }

    private static LongStream inodes(ContentsOperation operation) {
        return switch (operation.getOperationCase()) {
            case COMMIT -> LongStream.of(operation.getCommit().getInode());
            case INITIALIZE -> operation.getInitialize().getFilesList().stream().mapToLong(file -> file.getInode());
            case APPEND -> LongStream.of(operation.getAppend().getInode());
            case SET_CONTENTS -> LongStream.of(operation.getSetContents().getInode());
            case DROP -> operation.getDrop().getInodesList().stream().mapToLong(id -> id);
            case TOUCH -> operation.getTouch().getAccessesList().stream().mapToLong(TouchOperation.Access::getInode);
            case CLONE ->
                LongStream.of(
                        operation.getClone().getSource(), operation.getClone().getTarget());
            case OPERATION_NOT_SET -> LongStream.empty();
        };
    }

    private void file(InodeId inode) {
        copy(ContentsTables.FILES, inode);
        copy(ContentsTables.CROWDED, inode);
        copy(ContentsTables.RELEASING, inode);
        ContentsTables.EXTENTS.scan(whole, ExtentKey.first(inode), 1, (key, piece) -> {
            extents(List.of(piece.getExtent()));
            copy(ContentsTables.INLINE_BYTES, key);
            return put(ContentsTables.EXTENTS, key, piece);
        });
    }

    private void extents(List<Extent> extents) {
        extents.stream()
                .filter(Extent::hasChunk)
                .forEach(extent -> chunk(new ChunkId(extent.getChunk().getChunkId())));
    }

    private void chunk(ChunkId chunk) {
        copy(ContentsTables.CHUNKS, chunk);
        copy(ContentsTables.ABANDONED, chunk);
        ContentsTables.SHARERS.scan(
                whole, new Sharer(chunk, 0), 1, (sharer, bytes) -> put(ContentsTables.SHARERS, sharer, bytes));
    }

    private void locks(LockRequest request) {
        holder(request.getHolder());
        long inode = request.getAcquire().getInode()
                + request.getRelease().getInode()
                + request.getReleaseOwner().getInode()
                + request.getCancelWait().getInode()
                + request.getReturnDelegation().getInode();
        if (inode != 0) {
            copy(ContentsTables.FILES, new InodeId(inode));
            locksOf(new InodeId(inode));
        }
        if (request.hasDropHolder()) {
            ContentsTables.LOCKED_BY.scan(whole, new HolderFile(request.getHolder(), 0), 1, file -> {
                locksOf(new InodeId(file.inode()));
                return copy(ContentsTables.LOCKED_BY, file);
            });
        }
    }

    private void holder(long holder) {
        copy(ContentsTables.LOCK_HOLDERS, holder);
    }

    /** A file's locks and, to detect deadlocks, those that their owners wait for. */
    private void locksOf(InodeId inode) {
        if (ContentsTables.LOCKS.contains(part, inode) || !ContentsTables.LOCKS.contains(whole, inode)) {
            return;
        }
        copy(ContentsTables.LOCKS, inode);
        LockTable table = LockTables.read(whole, inode);
        table.delegate()
                .ifPresent(mount -> ContentsTables.LOCK_WAITS.scan(
                        whole, new LockWait(new FileLock.Owner(mount.holder(), 0), 0), 1, wait -> {
                            locksOf(new InodeId(wait.inode()));
                            return copy(ContentsTables.LOCK_WAITS, wait);
                        }));
        Stream.concat(table.held().stream(), table.waiting().stream().map(LockTable.Waiting::wanted))
                .map(FileLock::owner)
                .distinct()
                .forEach(owner -> ContentsTables.LOCK_WAITS.scan(whole, new LockWait(owner, 0), 2, wait -> {
                    locksOf(new InodeId(wait.inode()));
                    return copy(ContentsTables.LOCK_WAITS, wait);
                }));
    }

    private <K, V> void copy(Table<K, V> table, K key) {
        table.get(whole, key).ifPresent(value -> table.put(part, key, value));
    }

    private <K> boolean copy(KeySet<K> set, K key) {
        if (set.contains(whole, key)) {
            set.add(part, key);
        }
        return true;
    }

    private <K, V> boolean put(Table<K, V> table, K key, V value) {
        table.put(part, key, value);
        return true;
    }
}
