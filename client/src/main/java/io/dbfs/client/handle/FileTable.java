package io.dbfs.client.handle;

import io.dbfs.client.kept.HandleRecords;
import io.dbfs.client.model.Identity;
import io.dbfs.client.read.ReadAhead;
import io.dbfs.client.upload.HomeCluster;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.buffer.HeapBudget;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens a mount's files, and commits their data when they are closed. Thread-safe. */
public final class FileTable {
    private static final Logger LOG = LoggerFactory.getLogger(FileTable.class);

    /** Beyond this limit, a close syncs the file itself. */
    private static final int UNSYNCED_MAX = 16_384;

    /** Covers the state of the file too, because most files have one handle. */
    private static final HeapBudget.Use HANDLE = new HeapBudget.Use("open file", 2 << 10, Errno.ENFILE);

    /** Closed files with chunks that a slow or failed node has not confirmed. */
    private final Map<InodeId, Identity> unsynced = new ConcurrentHashMap<>();

    private final OpenFiles open;
    private final FileFactory factory;
    private final HeapBudget budget;
    private final HandleRecords records;
    private final Consumer<InodeId> orphanClosed;

    /** {@code orphanClosed} is called for each unlinked file after its last close. */
    public FileTable(
            OpenFiles open,
            FileFactory factory,
            HeapBudget budget,
            HandleRecords records,
            Consumer<InodeId> orphanClosed) {
        this.records = records;
        this.open = open;
        this.factory = factory;
        this.budget = budget;
        this.orphanClosed = orphanClosed;
    }

    /** Creates the table of the handles of these files. */
    public Handles<FileHandle> newHandles() {
        return new Handles<>(budget, HANDLE, records);
    }

    /** Opens the file, or adds a user. {@link #close} must follow. Sends no request. */
    public OpenFile open(Identity identity) {
        return open.acquire(identity.inode(), () -> factory.file(identity));
    }

    /** As {@link #open}, for a handle of an earlier daemon. The file's contents are unknown until they are loaded. */
    public FileHandle reopen(Identity identity, HandleRecords.Inherited inherited, Runnable namesSync) {
        OpenFile file = open(identity);
        file.inherited(identity);
        return new FileHandle(
                file,
                new OpenFlags(inherited.target().flags()),
                inherited.target().directIo(),
                readAhead(file),
                file.errors().cursorOfInherited(inherited.record().order()),
                namesSync,
                new DropBehind());
    }

    /** Removes a user. Blocks until written data is committed. */
    public void close(OpenFile file) {
        commitAtClose(file);
        if (!file.isOrphan() && !file.writer().isDurable()) {
            rememberUnsynced(file);
        }
        if (!open.release(file)) {
            return;
        }
        file.forgetExtents();
        file.errors().close();
        if (file.isOrphan()) {
            unsynced.remove(file.inode());
            orphanClosed.accept(file.inode());
        }
    }

    private void rememberUnsynced(OpenFile file) {
        if (unsynced.size() < UNSYNCED_MAX) {
            unsynced.put(file.inode(), file.identity());
            return;
        }
        try {
            file.writer().flush(true);
        } catch (FsException e) {
            LOG.warn("{} is on fewer disks than min_replicas requires: {}", file.inode(), e.getMessage());
        }
    }

    /** Opens each file that was not durable when it was closed. It is visited again later unless the visitor has synced it. */
    public void forEachUnsyncedClosed(Consumer<OpenFile> visitor) {
        for (InodeId inode : List.copyOf(unsynced.keySet())) {
            Identity identity = unsynced.get(inode);
            if (identity == null) {
                continue;
            }
            OpenFile file = open(identity);
            try {
                // The chunks that were pending are forgotten, so the sync must ask the cluster for them.
                file.contentsChangedRemotely();
                long errors = file.errors().count();
                visitor.accept(file);
                if (file.errors().count() == errors) {
                    unsynced.remove(inode, identity);
                }
            } finally {
                close(file);
            }
        }
    }

    /** Commits written data when no handle is left to report an error to. */
    public void commitAtClose(OpenFile file) {
        try {
            file.writer().flush(false);
        } catch (FsException e) {
            LOG.error(
                    "data written to {} is lost because the commit at the last close failed: {}",
                    file.inode(),
                    e.getMessage());
        }
    }

    public void forEach(Consumer<OpenFile> visitor) {
        open.forEach(visitor);
    }

    public HomeCluster home(OpenFile file) {
        return factory.home(file.identity());
    }

    /** Creates the read-ahead of one handle. */
    public ReadAhead readAhead(OpenFile file) {
        return factory.readAhead(file.identity());
    }
}
