package io.dbfs.raft.jraft.storage;

import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.option.SnapshotCopierOptions;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotCopier;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotReader;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotWriter;
import com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotStorage;
import io.dbfs.common.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** A replica's Raft snapshots. They are stored as JRaft stores them, but transferred by this package. Thread-safe. */
public final class RaftSnapshotStore extends LocalSnapshotStorage {
    private final String raftAddress;
    private final RaftSnapshotReceiver receiver;
    private final LongSupplier nanoTime;

    /** @param raft the replica's directory */
    public RaftSnapshotStore(
            Path raft, String raftAddress, RaftOptions options, RaftSnapshotReceiver receiver, LongSupplier nanoTime) {
        super(ReplicaFiles.snapshot(raft).toString(), "", options);
        this.raftAddress = raftAddress;
        this.receiver = receiver;
        this.nanoTime = nanoTime;
    }

    /** Opens the newest snapshot; null if there is none. */
    @Override
    public @Nullable SnapshotReader open() {
        SnapshotReader local = getLastSnapshotIndex() == 0 ? null : super.open();
        return local == null ? null : new ServedRaftSnapshot(local, raftAddress);
    }

    @Override
    public @Nullable SnapshotCopier startToCopyFrom(String uri, SnapshotCopierOptions options) {
        Optional<RemoteRaftSnapshot> source = RemoteRaftSnapshot.at(uri, options.getRaftClientService(), nanoTime);
        if (source.isEmpty()) {
            return null;
        }
        Duration retryDelay = Duration.ofMillis(options.getNodeOptions().getElectionTimeoutMs());
        RaftSnapshotDownload download = new RaftSnapshotDownload(receiver, this, source.get(), retryDelay);
        download.start();
        return download;
    }

    /** Adds the files of a new checkpoint to its snapshot. */
    public void addCheckpoint(SnapshotWriter writer) throws IOException {
        try (SnapshotReader previous = open()) {
            RaftSnapshotFiles.addTo(writer, previous);
        }
    }

    /** The size of the newest snapshot; 0 if there is none. */
    public long newestBytes() throws IOException {
        try (SnapshotReader newest = open()) {
            long bytes = 0;
            if (newest != null) {
                for (String name : newest.listFiles()) {
                    bytes += Files.size(Path.of(newest.getPath(), name));
                }
            }
            return bytes;
        }
    }

    /** Makes a complete download the newest snapshot, durably. */
    void install(RemoteRaftSnapshot.Listing listing, IncomingFiles incoming) throws IOException {
        SnapshotWriter writer = create();
        if (writer == null) {
            throw new IOException("cannot create a snapshot directory; see the log");
        }
        // After a failure the writer stays open, because closing it publishes the snapshot. The next one replaces it.
        Path checkpoint = Files.createDirectory(RaftSnapshotFiles.checkpoint(writer.getPath()));
        for (RaftSnapshotFile file : listing.files()) {
            DurableFiles.linkOrCopy(incoming.complete(file), Path.of(writer.getPath(), file.name()));
            writer.addFile(
                    file.name(), file.checksum().map(FileChecksum::toMeta).orElse(null));
        }
        DurableFiles.sync(checkpoint);
        DurableFiles.sync(Path.of(writer.getPath()));
        writer.saveMeta(listing.meta());
        writer.close();
        if (getLastSnapshotIndex() != listing.meta().getLastIncludedIndex()) {
            throw new IOException("cannot publish the snapshot; see the log");
        }
    }
}
