package io.dbfs.client.inode;

import io.dbfs.client.coherence.PageInvalidation;
import io.dbfs.client.contents.HomeCluster;
import io.dbfs.client.contents.ReadAhead;
import io.dbfs.client.model.Identity;
import io.dbfs.client.takeover.HandleRecords;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.buffer.HeapBudget;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens a mount's files, and commits their data when they are closed. Thread-safe. */
public final class FileTable {
    private static final Logger LOG = LoggerFactory.getLogger(FileTable.class);

    /** Covers the state of the file too, because most files have one handle. */
    private static final HeapBudget.Use HANDLE = new HeapBudget.Use("open file", 2 << 10, Errno.ENFILE);

    private final UnsyncedFiles unsynced;

    /** Stalled files that count as open until their data is committed. The write buffer bounds their number. */
    private final Set<OpenFile> retained = ConcurrentHashMap.newKeySet();

    private final OpenFiles open;
    private final FileFactory factory;
    private final HeapBudget budget;
    private final HandleRecords records;
    private final Consumer<InodeId> orphanClosed;

    /** {@code orphanClosed} is called for each unlinked file after its last close. */
    public FileTable(
            OpenFiles open,
            UnsyncedFiles unsynced,
            FileFactory factory,
            HeapBudget budget,
            HandleRecords records,
            Consumer<InodeId> orphanClosed) {
        this.records = records;
        this.open = open;
        this.unsynced = unsynced;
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
                new PageInvalidation(),
                readAhead(file),
                file.errors().cursorOfInherited(inherited.record().order()),
                namesSync,
                new DropBehind());
    }

    /** Removes a user. Blocks until written data is committed; after a timeout, the file stays registered until then. */
    public void close(OpenFile file) {
        file.writer().flushOrDefer();
        rememberIfUnsynced(file);
        releaseAfterBacklog(file);
    }

    private void releaseAfterBacklog(OpenFile file) {
        if (file.writer().isStalled() && retained.add(file)) {
            CompletableFuture<Void> _ = file.writer().backlog().thenRun(() -> {
                retained.remove(file);
                releaseAfterBacklog(file);
            });
        } else if (open.release(file)) {
            file.forgetExtents();
            if (file.isOrphan()) {
                file.errors().markSeen();
                unsynced.remove(file.inode());
                orphanClosed.accept(file.inode());
            }
            file.errors().close();
        }
    }

    /** Leaves a file that is being closed to the sync of a directory, unless it is durable. */
    public void rememberIfUnsynced(OpenFile file) {
        boolean stalled = file.writer().isStalled();
        if (file.isOrphan() || (!stalled && file.writer().isDurable())) {
            return;
        }
        if (stalled || !unsynced.isFull()) {
            unsynced.add(file.identity());
            return;
        }
        try {
            file.writer().sync();
        } catch (FsException e) {
            LOG.warn("{} is on fewer disks than min_replicas requires: {}", file.inode(), e.getMessage());
            file.errors().add(new FsException(Errno.EIO, e.explanation(), e));
        }
    }

    /** Returns the files that were not durable when they were closed. */
    public UnsyncedFiles unsynced() {
        return unsynced;
    }

    /** Makes one of the {@link #unsynced} files durable. After a failure, it remains one of them. */
    public void syncClosed(InodeId inode) {
        Identity identity = unsynced.find(inode).orElse(null);
        if (identity == null) {
            return;
        }
        OpenFile file = open(identity);
        try {
            // The chunks that were pending are forgotten, so the sync must ask the cluster for them.
            file.contentsChangedRemotely();
            file.writer().sync();
            unsynced.remove(inode);
        } finally {
            close(file);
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
