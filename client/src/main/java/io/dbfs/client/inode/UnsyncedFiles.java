package io.dbfs.client.inode;

import io.dbfs.client.model.Identity;
import io.dbfs.common.InodeId;
import io.dbfs.common.takeover.KeptRecord;
import io.dbfs.common.takeover.KeptStore;
import io.dbfs.common.takeover.RecordKind;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The closed files that are stalled, or have chunks that a slow or failed node has not confirmed. The sync of a directory makes
 * them durable, also after a takeover. Thread-safe.
 */
public final class UnsyncedFiles {
    private static final int FILES_MAX = 16_384;

    private final KeptStore store;
    private final Map<InodeId, Unsynced> files = new ConcurrentHashMap<>();

    private record Unsynced(Identity identity, KeptRecord record) {}

    public UnsyncedFiles(KeptStore store) {
        this.store = store;
    }

    /** Returns whether a close should sync its file instead of adding it. */
    boolean isFull() {
        return files.size() >= FILES_MAX;
    }

    public void add(Identity file) {
        files.computeIfAbsent(
                file.inode(), inode -> new Unsynced(file, store.add(RecordKind.UNSYNCED_FILE, inode.value(), 0)));
    }

    public void remove(InodeId inode) {
        Unsynced removed = files.remove(inode);
        if (removed != null) {
            removed.record().release();
        }
    }

    Optional<Identity> find(InodeId inode) {
        return Optional.ofNullable(files.get(inode)).map(Unsynced::identity);
    }

    public List<InodeId> list() {
        return List.copyOf(files.keySet());
    }

    /** Returns the files of an earlier daemon, which the takeover must {@link #add} again. */
    public List<InodeId> inherited() {
        return store.inherited(RecordKind.UNSYNCED_FILE).stream()
                .map(record -> new InodeId(record.owner()))
                .toList();
    }
}
