package io.dbfs.client.snapshot;

import io.dbfs.client.connection.SnapshotClient;
import io.dbfs.client.handle.FileFactory;
import io.dbfs.client.handle.Handles;
import io.dbfs.client.model.FileExtents;
import io.dbfs.client.model.Identity;
import io.dbfs.client.model.PastFile;
import io.dbfs.client.read.FileReader;
import io.dbfs.client.read.ReadAhead;
import io.dbfs.common.Caller;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.buffer.HeapBudget;
import io.dbfs.common.fs.HandleId;

/** The open files in snapshots. Their handles are negative, and so differ from those of live files. Thread-safe. */
final class OpenSnapshotFiles {
    /** The handle of every open directory, which needs no state. */
    static final HandleId DIRECTORY = new HandleId(Long.MIN_VALUE);

    private static final HeapBudget.Use HANDLE = new HeapBudget.Use("open file in a snapshot", 2048, Errno.ENFILE);

    record Open(PastFile file, long version, FileReader reader, ReadAhead readAhead) {}

    private final SnapshotClient client;
    private final FileFactory factory;
    private final Handles<Open> handles;

    OpenSnapshotFiles(SnapshotClient client, FileFactory factory, HeapBudget budget) {
        this.client = client;
        this.factory = factory;
        this.handles = new Handles<>(budget, HANDLE);
    }

    static boolean contains(HandleId handle) {
        return handle.value() < 0;
    }

    HandleId open(Caller caller, long epoch, Identity identity) {
        if (!identity.isRegular()) {
            throw new FsException(identity.isDirectory() ? Errno.EISDIR : Errno.EINVAL);
        }
        return negated(handles.opening(caller, memory -> {
            FileExtents map = client.open(epoch, identity, FileReader.EXTENTS_MAX);
            FileReader reader = factory.reader(
                    identity,
                    map,
                    (inode, offset, length, extentsMax) -> client.extents(epoch, identity, offset, length, extentsMax));
            PastFile file = new PastFile(epoch, identity, map.attributes().sizeBytes());
            return handles.add(new Open(file, map.attributes().version(), reader, factory.readAhead(identity)), memory);
        }));
    }

    Open get(HandleId handle) {
        return handles.get(negated(handle));
    }

    void release(HandleId handle) {
        Open open = handles.remove(negated(handle));
        if (open != null) {
            open.readAhead().close();
            open.reader().close();
        }
    }

    private static HandleId negated(HandleId handle) {
        return new HandleId(-handle.value());
    }
}
