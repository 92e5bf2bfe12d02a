package io.dbfs.client.contents;

import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.takeover.KeptRecord;
import io.dbfs.common.takeover.KeptStore;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** The files of a mount, open or closed, with a loss that no fsync has reported. Bounded; thread-safe. */
public final class UnseenErrors {
    static final int FILES_MAX = 16_384;

    private final KeptStore store;
    private final Map<InodeId, WriteErrors> files = new ConcurrentHashMap<>();
    /** An error of a file that exceeded the limit. */
    private final AtomicReference<@Nullable FsException> overflow = new AtomicReference<>();

    public UnseenErrors(KeptStore store) {
        this.store = store;
    }

    KeptStore store() {
        return store;
    }

    /** Returns the errors of a file, which are new unless one of them is unseen. */
    public WriteErrors of(InodeId inode) {
        WriteErrors known = files.get(inode);
        return known != null ? known : new WriteErrors(this, inode);
    }

    /** Returns a view of the files. */
    public Set<InodeId> inodes() {
        return Collections.unmodifiableSet(files.keySet());
    }

    void add(InodeId inode, WriteErrors errors, FsException error) {
        if (isFull() && !files.containsKey(inode)) {
            overflow.set(error);
        } else {
            files.put(inode, errors);
        }
    }

    public boolean isFull() {
        return files.size() >= FILES_MAX;
    }

    void remove(InodeId inode, WriteErrors errors) {
        files.remove(inode, errors);
    }

    /** Adopts the last error that an earlier daemon has kept for a closed file. */
    public void restore(KeptRecord inherited) {
        WriteErrors errors = of(new InodeId(inherited.owner()));
        errors.restore(inherited);
        errors.close();
    }

    /** Drops the error of a deleted file. */
    public void forget(InodeId inode) {
        WriteErrors errors = of(inode);
        errors.markSeen();
        errors.close();
    }

    /** Fails once if an error could not be remembered for its file. */
    public void reportOverflow() {
        FsException error = overflow.getAndSet(null);
        if (error != null) {
            throw error;
        }
    }
}
