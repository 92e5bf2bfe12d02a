package io.dbfs.client.snapshot;

import io.dbfs.client.connection.SnapshotClient;
import io.dbfs.client.inode.FileFactory;
import io.dbfs.client.operations.FileCreation;
import io.dbfs.client.operations.ObjectOperations;
import io.dbfs.client.operations.RangeCopies;
import io.dbfs.common.Name;
import io.dbfs.common.buffer.HeapBudget;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.common.takeover.KeptStore;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;

/** Creates the filesystems that show a mount's snapshots. */
public final class SnapshotFileSystems {
    private final SnapshotClient client;
    private final FileFactory factory;
    private final FileCreation liveFiles;
    private final RangeCopies copies;
    private final ObjectOperations liveObjects;
    private final HeapBudget budget;
    private final ScheduledExecutorService timer;
    private final Executor workers;
    private final InstantSource clock;
    private final KeptStore store;

    public SnapshotFileSystems(
            SnapshotClient client,
            FileFactory factory,
            FileCreation liveFiles,
            RangeCopies copies,
            ObjectOperations liveObjects,
            HeapBudget budget,
            ScheduledExecutorService timer,
            Executor workers,
            InstantSource clock,
            KeptStore store) {
        this.client = client;
        this.factory = factory;
        this.liveFiles = liveFiles;
        this.copies = copies;
        this.liveObjects = liveObjects;
        this.budget = budget;
        this.timer = timer;
        this.workers = workers;
        this.clock = clock;
        this.store = store;
    }

    /** Says whether files in snapshots show their set-ID bits and capabilities. */
    public enum FilePrivileges {
        SHOWN,
        HIDDEN
    }

    /**
     * Returns the live filesystem with all its snapshots.
     *
     * @param listingName the name of the directory of snapshots; empty for none
     */
    public FileSystem addTo(FileSystem live, Optional<Name> listingName, FilePrivileges privileges) {
        SnapshotNumbering nodes = new SnapshotNodes(ThreadLocalRandom.current().nextLong(), store);
        return create(live, nodes, listingName, privileges);
    }

    /** Returns a filesystem that consists of the snapshot with this name or time; ENOENT if there is none. */
    public FileSystem ofOne(FileSystem live, String reference) {
        SnapshotNumbering nodes = MountedSnapshot.find(client, clock, store, live.root(), reference);
        return create(live, nodes, Optional.empty(), FilePrivileges.SHOWN);
    }

    private FileSystem create(
            FileSystem live, SnapshotNumbering nodes, Optional<Name> listingName, FilePrivileges privileges) {
        SnapshotInodes inodes = new SnapshotInodes(client);
        SnapshotTree tree = new SnapshotTree(client, nodes, inodes, clock, privileges == FilePrivileges.HIDDEN);
        OpenSnapshotFiles files = new OpenSnapshotFiles(client, factory, budget, store);
        return new SnapshotFileSystem(
                live,
                nodes,
                listingName,
                inodes,
                tree,
                files,
                new SmallNumbersFeature(client, clock),
                new SnapshotObjects(liveObjects, client, nodes, inodes, tree, files),
                liveFiles,
                copies,
                () -> new TemporarySnapshot(client, timer, workers, tree));
    }
}
