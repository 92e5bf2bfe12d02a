package io.dbfs.client.inode;

import io.dbfs.client.contents.EofPages;
import io.dbfs.client.contents.FileReader;
import io.dbfs.client.contents.FileState;
import io.dbfs.client.contents.FileWriter;
import io.dbfs.client.contents.WriteErrors;
import io.dbfs.client.model.ContentsAttributes;
import io.dbfs.client.model.FileExtents;
import io.dbfs.client.model.Identity;
import io.dbfs.common.InodeId;
import org.jspecify.annotations.Nullable;

/** A regular file that is open on this mount, shared by all its handles. */
public final class OpenFile {
    private final Object validation = new Object();
    private final InodeId inode;
    private final FileState state;
    private final FileReader reader;
    private final FileWriter writer;
    private volatile Identity identity;
    /** The directory whose quotas apply; see {@link #directory()}. */
    private volatile @Nullable InodeId directory;

    /** Another mount has changed the identity since it was fetched. */
    private volatile boolean identityOutdated;
    /** The file has no links: the supernode keeps it until the last close. */
    private volatile boolean orphan;
    /** The file was an orphan and has been linked since; an older list of orphans may still contain it. */
    private volatile boolean named;

    private volatile boolean lacksMap;
    private volatile boolean unknown;

    /** Guarded by {@link OpenFiles}. */
    private int handles;

    OpenFile(Identity identity, FileState state, FileReader reader, FileWriter writer) {
        this.inode = identity.inode();
        this.identity = identity;
        this.directory = identity.parent();
        this.state = state;
        this.reader = reader;
        this.writer = writer;
    }

    public InodeId inode() {
        return inode;
    }

    /** The kernel's pages at the end of the file. */
    EofPages eofPages() {
        return state.eofPages();
    }

    /** Write-back errors to be reported to the programs that have the file open. */
    public WriteErrors errors() {
        return state.errors();
    }

    public FileReader reader() {
        return reader;
    }

    public FileWriter writer() {
        return writer;
    }

    /** The last known identity. Stays available after the supernode has deleted an unlinked inode. */
    public Identity identity() {
        return identity;
    }

    public void update(Identity received) {
        // An outdated identity has the later ctime if its change was lost with a directory lease.
        if (identityOutdated || received.compareAge(identity) >= 0) {
            identity = received;
            // An unnamed file that is linked among the transfers has no parent, and leaves the quotas of its directory.
            if (received.parent() != null || (orphan && received.linkCount() > 0)) {
                directory = received.parent();
            }
            identityOutdated = false;
            // An unnamed file can be linked later.
            named |= orphan && received.linkCount() > 0;
            orphan = received.linkCount() == 0;
        }
    }

    /** Records that another mount has changed the identity. */
    public void identityChangedElsewhere() {
        identityOutdated = true;
    }

    boolean isIdentityOutdated() {
        return identityOutdated;
    }

    public boolean isOrphan() {
        return orphan;
    }

    /** Records that the supernode lists the file as an orphan. May be called repeatedly. */
    public void orphaned() {
        if (named) {
            named = false;
            return;
        }
        orphan = true;
        identity = identity.withLinkCount(0);
    }

    /** The cluster's attributes with uncommitted writes applied. */
    public ContentsAttributes contents() {
        return state.attributes(identity);
    }

    public boolean isDirty() {
        return state.writes().isDirty();
    }

    /** Updates the attributes from a cluster's reply. */
    void observe(ContentsAttributes received) {
        state.observe(received);
    }

    /** Updates attributes and extents from the reply to another open. */
    public void opened(FileExtents reply) {
        state.opened(reply);
        lacksMap = false;
        unknown = false;
    }

    /** Records that an earlier daemon has opened the file, so that no reply to an open has described it here. */
    void inherited(Identity current) {
        update(current);
        state.changedRemotely();
        unknown = true;
    }

    /** Whether the file was inherited, and its size and extents have not been loaded since. */
    public boolean isUnknown() {
        return unknown;
    }

    /** Updates the attributes at an open that leaves the extents to the first read. */
    public void openedWithoutMap(ContentsAttributes known) {
        state.observe(known);
        lacksMap = known.sizeBytes() > 0;
    }

    /** Whether the last open was {@link #openedWithoutMap}, and the file has extents. */
    public boolean lacksMap() {
        return lacksMap;
    }

    /** Another mount has changed the contents: drops the cached extents. */
    void contentsChangedRemotely() {
        state.changedRemotely();
    }

    /** Returns the memory of the cached extents to the budget. */
    void forgetExtents() {
        state.forgetExtents();
    }

    /** Number of changes by other mounts. */
    public int remoteChanges() {
        return state.remoteChanges();
    }

    void addHandle() {
        handles++;
    }

    /** Returns whether it was the last one. */
    boolean removeHandle() {
        handles--;
        return handles == 0;
    }

    /** Returns the directory whose quotas apply: where one of its names is, or last was. Null if that is not known. */
    public @Nullable InodeId directory() {
        return directory;
    }

    /** Records in which directory a file without a name was created. */
    public void createdIn(InodeId parent) {
        directory = parent;
    }

    /** Returns the allocated bytes without those of buffered writes. */
    long committedAllocatedBytes() {
        return state.committed().allocatedBytes();
    }

    /** Runs one check of the kernel's pages at a time, so that concurrent locks drop them only once. */
    public void validatePages(Runnable check) {
        synchronized (validation) {
            check.run();
        }
    }
}
