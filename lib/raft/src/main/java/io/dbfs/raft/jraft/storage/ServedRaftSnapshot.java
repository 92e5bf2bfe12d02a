package io.dbfs.raft.jraft.storage;

import com.alipay.sofa.jraft.entity.LocalFileMetaOutter.LocalFileMeta;
import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import com.alipay.sofa.jraft.error.RetryAgainException;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.FileService;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotReader;
import com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotMetaTable;
import com.alipay.sofa.jraft.storage.snapshot.local.SnapshotFileReader;
import com.alipay.sofa.jraft.util.ByteBufferCollector;
import com.alipay.sofa.jraft.util.Utils;
import com.google.protobuf.Message;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** An open Raft snapshot that peers can download until it is closed. It may be closed more than once. Thread-safe. */
final class ServedRaftSnapshot extends SnapshotReader {
    private final SnapshotReader local;
    private final String raftAddress;
    private long readerId;
    private boolean closed;

    ServedRaftSnapshot(SnapshotReader local, String raftAddress) {
        this.local = local;
        this.raftAddress = raftAddress;
    }

    @Override
    public synchronized String generateURIForCopy() {
        if (readerId == 0) {
            LocalSnapshotMetaTable table = new LocalSnapshotMetaTable(new RaftOptions());
            table.setMeta(load());
            listFiles().forEach(name -> table.addFile(name, (LocalFileMeta) local.getFileMeta(name)));
            readerId = FileService.getInstance().addReader(new PieceReader(getPath(), table));
        }
        return REMOTE_SNAPSHOT_URI_SCHEME + raftAddress + "/" + readerId;
    }

    @Override
    public synchronized void close() throws IOException {
        if (!closed) {
            closed = true;
            FileService.getInstance().removeReader(readerId);
            local.close();
        }
    }

    @Override
    public SnapshotMeta load() {
        return local.load();
    }

    @Override
    public String getPath() {
        return local.getPath();
    }

    @Override
    public Set<String> listFiles() {
        return local.listFiles();
    }

    @Override
    public @Nullable Message getFileMeta(String name) {
        return local.getFileMeta(name);
    }

    @Override
    public boolean init(Void unused) {
        return true;
    }

    @Override
    public void shutdown() {
        Utils.closeQuietly(this);
    }

    /** Allocates the buffer of a reply once. JRaft enlarges it by 1 KiB at a time, which copies 512 MiB for each MiB. */
    private static final class PieceReader extends SnapshotFileReader {
        PieceReader(String path, LocalSnapshotMetaTable table) {
            super(path, null);
            setMetaTable(table);
        }

        @Override
        protected int readFileWithMeta(ByteBufferCollector reply, String name, Message meta, long offset, long count)
                throws IOException, RetryAgainException {
            int bytes = (int) Math.min(count, RemoteRaftSnapshot.PIECE_BYTES_MAX);
            reply.setBuffer(ByteBuffer.allocate(bytes));
            return super.readFileWithMeta(reply, name, meta, offset, bytes);
        }
    }
}
