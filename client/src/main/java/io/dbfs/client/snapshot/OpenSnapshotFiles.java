package io.dbfs.client.snapshot;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.dbfs.client.codec.SnapshotCalls;
import io.dbfs.client.connection.SnapshotClient;
import io.dbfs.client.contents.FileReader;
import io.dbfs.client.contents.ReadAhead;
import io.dbfs.client.inode.FileFactory;
import io.dbfs.client.inode.Handles;
import io.dbfs.client.model.FileExtents;
import io.dbfs.client.model.Identity;
import io.dbfs.client.model.PastFile;
import io.dbfs.client.takeover.HandleRecords;
import io.dbfs.common.Caller;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.buffer.HeapBudget;
import io.dbfs.common.fs.HandleId;
import io.dbfs.common.takeover.KeptStore;
import org.jspecify.annotations.Nullable;

/** The open files in snapshots. Their handles are negative, and so differ from those of live files. Thread-safe. */
final class OpenSnapshotFiles {
    /** The handle of every open directory, which needs no state. */
    static final HandleId DIRECTORY = new HandleId(Long.MIN_VALUE);

    private static final HeapBudget.Use HANDLE = new HeapBudget.Use("open file in a snapshot", 2048, Errno.ENFILE);

    record Open(PastFile file, long stamp, FileReader reader, ReadAhead readAhead) {}

    private final SnapshotClient client;
    private final FileFactory factory;
    private final Handles<Slot> handles;

    /** Holds an open file. One of an earlier daemon is opened at its first use, so that a takeover does not wait for its cluster. */
    private final class Slot {
        private final HandleRecords.Target target;

        @GuardedBy("this")
        private @Nullable Open open;

        Slot(HandleRecords.Target target, @Nullable Open open) {
            this.target = target;
            this.open = open;
        }

        synchronized Open get() {
            if (open == null) {
                Identity identity = client.call(SnapshotCalls.inode(target.epoch(), target.inode()))
                        .orElseThrow(() -> new FsException(Errno.ESTALE, target.inode() + " is not in the snapshot"));
                open = load(target.epoch(), identity);
            }
            return open;
        }

        synchronized void close() {
            if (open != null) {
                open.readAhead().close();
                open.reader().close();
            }
        }
    }

    OpenSnapshotFiles(SnapshotClient client, FileFactory factory, HeapBudget budget, KeptStore store) {
        this.client = client;
        this.factory = factory;
        HandleRecords records = HandleRecords.ofSnapshots(store);
        this.handles = new Handles<>(budget, HANDLE, records);
        for (HandleRecords.Inherited inherited : records.claim()) {
            handles.restore(inherited, () -> new Slot(inherited.target(), null), handle -> release(negated(handle)));
        }
    }

    static boolean contains(HandleId handle) {
        return handle.value() < 0;
    }

    HandleId open(Caller caller, long epoch, Identity identity) {
        if (!identity.isRegular()) {
            throw new FsException(identity.isDirectory() ? Errno.EISDIR : Errno.EINVAL);
        }
        HandleRecords.Target target = HandleRecords.Target.inSnapshot(identity.inode(), epoch);
        return negated(handles.opening(
                caller,
                memory -> handles.add(caller.intent(), new Slot(target, load(epoch, identity)), memory, target)));
    }

    private Open load(long epoch, Identity identity) {
        FileExtents map = client.open(epoch, identity, FileReader.EXTENTS_MAX);
        FileReader reader = factory.reader(
                identity,
                map,
                (inode, offset, length, extentsMax) -> client.extents(epoch, identity, offset, length, extentsMax));
        PastFile file = new PastFile(epoch, identity, map.attributes().sizeBytes());
        return new Open(file, map.attributes().stamp(), reader, factory.readAhead(identity));
    }

    Open get(HandleId handle) {
        return handles.get(negated(handle)).get();
    }

    void release(HandleId handle) {
        Slot slot = handles.remove(negated(handle));
        if (slot != null) {
            slot.close();
        }
    }

    private static HandleId negated(HandleId handle) {
        return new HandleId(-handle.value());
    }
}
