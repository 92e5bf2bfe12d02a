package io.dbfs.client.snapshot;

import io.dbfs.client.codec.SnapshotCalls;
import io.dbfs.client.connection.SnapshotClient;
import io.dbfs.client.snapshot.SnapshotNodes.Node;
import io.dbfs.client.snapshot.SnapshotNodes.View;
import io.dbfs.client.takeover.SnapshotViewRecords;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.takeover.KeptStore;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;

/** The numbering of a mount that shows nothing but one snapshot. Inodes have their live numbers, which incremental backups compare. */
record MountedSnapshot(View view) implements SnapshotNumbering {
    /** Finds a snapshot by its name or time. A takeover continues with the same one, even if the reference now selects another. */
    static MountedSnapshot find(
            SnapshotClient client, InstantSource clock, KeptStore store, InodeId root, String reference) {
        SnapshotViewRecords records = new SnapshotViewRecords(store);
        List<Long> inherited = new ArrayList<>();
        records.claim((numbered, record) -> inherited.add(numbered.epoch()));
        if (!inherited.isEmpty()) {
            return new MountedSnapshot(new View(inherited.get(0), root, reference));
        }
        long epoch = client.call(SnapshotCalls.find(root, reference, clock.instant()))
                .orElseThrow(() -> new FsException(
                        Errno.ENOENT,
                        "there is no snapshot " + reference
                                + (root.equals(InodeId.ROOT) ? "" : " that contains this export")
                                + " (see: dbfs snapshot list)"))
                .snapshot()
                .epoch();
        var _ = records.add(new SnapshotViewRecords.Numbered(0, epoch, root, reference, 0, Long.SIZE));
        return new MountedSnapshot(new View(epoch, root, reference));
    }

    @Override
    public boolean contains(InodeId id) {
        return true;
    }

    @Override
    public InodeId id(Node node) {
        return node.inode();
    }

    @Override
    public Node node(InodeId id) {
        return new Node(view, id);
    }

    @Override
    public InodeId above(InodeId entered) {
        return entered;
    }
}
