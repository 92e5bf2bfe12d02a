package io.dbfs.cluster.contents.state;

import io.dbfs.cluster.contents.state.ContentsTables.HolderFile;
import io.dbfs.cluster.contents.state.ContentsTables.LockWait;
import io.dbfs.common.InodeId;
import io.dbfs.machine.KeySet;
import io.dbfs.machine.StateReader;
import io.dbfs.machine.Transaction;
import io.dbfs.machine.lock.FileLock.Owner;
import io.dbfs.machine.lock.LockTable;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The lock tables of all files, with indexes by mount and by waiting owner. Each command has its own. */
public final class LockTables {

    private final Transaction changes;

    public LockTables(Transaction changes) {
        this.changes = changes;
    }

    /** Releases the locks of all mounts and ends their leases. */
    public static void clear(Transaction changes) {
        InodeId any = new InodeId(1);
        Owner nobody = new Owner(0, 0);
        ContentsTables.LOCKS.deleteAll(changes, any, 0);
        ContentsTables.LOCK_HOLDERS.deleteAll(changes, 0L, 0);
        ContentsTables.LOCKED_BY.removeAll(changes, new HolderFile(0, 0), 0);
        ContentsTables.LOCK_WAITS.removeAll(changes, new LockWait(nobody, 0), 0);
    }

    /** Returns the locks of a file in a state. */
    public static LockTable read(StateReader state, InodeId inode) {
        return ContentsTables.LOCKS.get(state, inode).map(LockTable::of).orElseGet(LockTable::new);
    }

    public LockTable of(InodeId inode) {
        return read(changes, inode);
    }

    public void save(InodeId inode, LockTable table) {
        LockTable before = of(inode);
        update(ContentsTables.LOCKED_BY, lockedBy(inode, before), lockedBy(inode, table));
        update(ContentsTables.LOCK_WAITS, waits(inode, before), waits(inode, table));
        if (table.isEmpty()) {
            ContentsTables.LOCKS.delete(changes, inode);
        } else {
            ContentsTables.LOCKS.put(changes, inode, table.toRecord());
        }
    }

    private <K> void update(KeySet<K> index, Set<K> before, Set<K> after) {
        for (K key : before) {
            if (!after.contains(key)) {
                index.remove(changes, key);
            }
        }
        for (K key : after) {
            if (!before.contains(key)) {
                index.add(changes, key);
            }
        }
    }

    private static Set<HolderFile> lockedBy(InodeId inode, LockTable table) {
        Set<HolderFile> keys = new HashSet<>();
        table.delegate().ifPresent(mount -> keys.add(new HolderFile(mount.holder(), inode.value())));
        table.held().forEach(lock -> keys.add(new HolderFile(lock.owner().holder(), inode.value())));
        table.waiting()
                .forEach(wait -> keys.add(new HolderFile(wait.wanted().owner().holder(), inode.value())));
        return keys;
    }

    private static Set<LockWait> waits(InodeId inode, LockTable table) {
        Set<LockWait> keys = new HashSet<>();
        for (LockTable.Waiting wait : table.waiting()) {
            if (!wait.wanted().flock()) {
                keys.add(new LockWait(wait.wanted().owner(), inode.value()));
            }
        }
        return keys;
    }

    /** Up to {@code most} files in which a mount has locks, queued requests or a delegation. */
    public List<InodeId> filesOf(long holder, int most) {
        List<InodeId> inodes = new ArrayList<>();
        ContentsTables.LOCKED_BY.scan(changes, new HolderFile(holder, 0), 1, locked -> {
            inodes.add(new InodeId(locked.inode()));
            return inodes.size() < most;
        });
        return inodes;
    }
}
