package io.dbfs.raft.jraft.storage;

import static io.dbfs.common.config.Quantities.describeBytes;

import com.alipay.sofa.jraft.rpc.RpcRequests.GetFileResponse;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotReader;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Downloads Raft snapshots for a replica, and owns the files that remain between attempts. Thread-safe. */
public final class RaftSnapshotReceiver {
    private static final Logger LOG = LoggerFactory.getLogger(RaftSnapshotReceiver.class);

    /** A download does not start if it would leave less free space than this. */
    private static final long SPARE_BYTES_MIN = 32L << 20;

    private final IncomingFiles incoming;
    private final LongSupplier usableBytes;
    private final CatchUpProgress progress;

    /** Held while the incoming files are in use. */
    private final Lock busy = new ReentrantLock();

    /** @param raft the replica's directory */
    public RaftSnapshotReceiver(Path raft, LongSupplier usableBytes, CatchUpProgress progress) {
        this.incoming = new IncomingFiles(ReplicaFiles.snapshot(raft).resolve("incoming"));
        this.usableBytes = usableBytes;
        this.progress = progress;
        if (incoming.exist()) {
            progress.interrupted("this replica was restarted");
        }
    }

    /**
     * Downloads what is missing of a snapshot, and makes it the newest one of the store.
     *
     * @throws IOException if the local disk fails; the incoming files are deleted then, because they may have filled it
     */
    void receive(RemoteRaftSnapshot source, RaftSnapshotStore store) throws IOException, TransferException {
        busy.lock();
        try {
            RemoteRaftSnapshot.Listing listing = source.list();
            prepare(source, listing.files(), store);
            for (RaftSnapshotFile file : listing.files()) {
                if (!incoming.isComplete(file)) {
                    download(source, file);
                }
            }
            store.install(listing, incoming);
            incoming.deleteAll();
            progress.copied(listing.meta().getLastIncludedIndex());
        } catch (TransferException e) {
            progress.interrupted(String.valueOf(e.getMessage()));
            throw e;
        } catch (IOException e) {
            deleteIncoming();
            throw e;
        } finally {
            busy.unlock();
        }
    }

    private void prepare(RemoteRaftSnapshot source, List<RaftSnapshotFile> files, RaftSnapshotStore store)
            throws IOException, TransferException {
        incoming.keepOnly(files);
        long total = 0;
        long present = 0;
        try (SnapshotReader own = store.open()) {
            for (RaftSnapshotFile file : files) {
                source.requireNotCancelled();
                if (own != null) {
                    incoming.reuse(file, Path.of(own.getPath(), file.name()));
                }
                total += file.bytes();
                present += incoming.bytesOf(file);
            }
        }
        long needed = total - present + SPARE_BYTES_MIN;
        long usable = usableBytes.getAsLong();
        if (usable < needed) {
            throw new TransferException("the disk has " + describeBytes(usable) + " free (expected: "
                    + describeBytes(needed) + " or more); free some space");
        }
        progress.begin(source.leader(), present, total);
    }

    private void download(RemoteRaftSnapshot source, RaftSnapshotFile file) throws IOException, TransferException {
        long offset = incoming.bytesOf(file);
        try (OutputStream out = incoming.append(file)) {
            GetFileResponse piece;
            do {
                piece = source.read(file, offset);
                piece.getData().writeTo(out);
                offset += piece.getData().size();
                progress.received(piece.getData().size());
            } while (!piece.getEof());
        }
        incoming.finish(file);
    }

    /** Gives up an interrupted download and deletes its files. Does nothing while an attempt is running. */
    public void abandon() {
        if (busy.tryLock()) {
            try {
                if (progress.isInterrupted()) {
                    LOG.info("deleting the files of a Raft snapshot transfer that will not be resumed");
                    deleteIncoming();
                }
            } finally {
                busy.unlock();
            }
        }
    }

    /** Waits until a cancelled attempt has stopped using the disk. Returns false on timeout. */
    public boolean awaitIdle(Duration timeout) throws InterruptedException {
        if (!busy.tryLock(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
            return false;
        }
        busy.unlock();
        return true;
    }

    private void deleteIncoming() {
        progress.end();
        try {
            incoming.deleteAll();
        } catch (IOException e) {
            LOG.warn("cannot delete the files of a Raft snapshot transfer: {}", e.toString());
        }
    }
}
