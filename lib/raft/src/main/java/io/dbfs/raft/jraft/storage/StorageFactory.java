package io.dbfs.raft.jraft.storage;

import com.alipay.sofa.jraft.core.DefaultJRaftServiceFactory;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.LogStorage;
import com.alipay.sofa.jraft.storage.SnapshotStorage;
import io.dbfs.common.metrics.LatencyHistogram;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** Provides JRaft's default storage, except for the log and the Raft snapshots. */
public final class StorageFactory extends DefaultJRaftServiceFactory {
    private final Executor background;
    private final LatencyHistogram writes;
    private final SnapshotStorage snapshots;
    private volatile @Nullable SegmentLogStorage log;
    private volatile @Nullable IOException failure;

    /**
     * @param background runs the log's asynchronous tasks
     * @param writes receives how long entries take to become durable
     */
    public StorageFactory(Executor background, LatencyHistogram writes, SnapshotStorage snapshots) {
        this.background = background;
        this.writes = writes;
        this.snapshots = snapshots;
    }

    @Override
    public SnapshotStorage createSnapshotStorage(NodeOptions options) {
        return snapshots;
    }

    @Override
    public LogStorage createLogStorage(String uri, RaftOptions options) {
        SegmentLogStorage made = new SegmentLogStorage(Path.of(uri), background, this::failed, writes);
        log = made;
        return made;
    }

    /** Index of the first entry of the log; 1 if it was not opened. */
    public long firstIndex() {
        SegmentLogStorage made = log;
        return made == null ? 1 : made.getFirstLogIndex();
    }

    /** Index of the last durable entry of the log; 0 if there is none. */
    public long lastIndex() {
        SegmentLogStorage made = log;
        return made == null ? 0 : made.getLastLogIndex();
    }

    /** The term of a log entry; 0 if the log lacks it. */
    public long term(long index) {
        SegmentLogStorage made = log;
        LogEntry entry = made == null ? null : made.getEntry(index);
        return entry == null ? 0 : entry.getId().getTerm();
    }

    /** The size of the log's entries after an index. */
    public long logBytesAfter(long index) {
        SegmentLogStorage made = log;
        return made == null ? 0 : made.bytesAfter(index);
    }

    /** Why the log could not be opened, which JRaft does not report; null if it was. */
    @Nullable
    public IOException failure() {
        return failure;
    }

    /** Closes the log of a replica that failed to start. */
    public void close() {
        SegmentLogStorage made = log;
        if (made != null) {
            made.shutdown();
        }
    }

    private void failed(IOException cause) {
        failure = cause;
    }
}
