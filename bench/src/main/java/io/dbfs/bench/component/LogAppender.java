package io.dbfs.bench.component;

import com.alipay.sofa.jraft.conf.ConfigurationManager;
import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.LogId;
import com.alipay.sofa.jraft.entity.codec.v2.LogEntryV2CodecFactory;
import com.alipay.sofa.jraft.option.LogStorageOptions;
import com.alipay.sofa.jraft.storage.LogStorage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;

/** Uses a log as a replica does: appends, reads for followers that lag, and truncates after snapshots. Used by one thread. */
final class LogAppender implements AutoCloseable {
    /** Appended between two snapshots, which a replica takes every minute. */
    private static final long SNAPSHOT_BYTES = 32 << 20;

    private static final int DATA_BYTES = 1 << 20;
    private static final int SNAPSHOTS_BEFORE = 3;
    private static final int BYTES_BEFORE = 64 << 10;

    private final Random random = new Random(1);
    private final byte[] data = new byte[DATA_BYTES];
    private final LogStorage log;
    private long next = 1;
    private long kept = 1;
    private long snapshot = 1;
    private long bytesSinceSnapshot;

    LogAppender(Supplier<LogStorage> storage) throws IOException {
        random.nextBytes(data);
        log = open(storage);
    }

    /** Opens a log without using it. */
    static LogStorage open(Supplier<LogStorage> storage) throws IOException {
        LogStorageOptions options = new LogStorageOptions();
        options.setGroupId("benchmark");
        options.setConfigurationManager(new ConfigurationManager());
        options.setLogEntryCodecFactory(LogEntryV2CodecFactory.getInstance());
        LogStorage log = storage.get();
        if (!log.init(options)) {
            throw new IOException("cannot open " + log);
        }
        return log;
    }

    /** Brings a new log to the state that it has after some snapshots. */
    void age() throws IOException {
        for (long bytes = 0; bytes < SNAPSHOTS_BEFORE * SNAPSHOT_BYTES; bytes += BYTES_BEFORE) {
            append(1, BYTES_BEFORE);
        }
    }

    /** Appends entries of random data as one durable batch. */
    void append(int entries, int bytes) throws IOException {
        List<LogEntry> batch = new ArrayList<>();
        for (int i = 0; i < entries; i++) {
            LogEntry entry = new LogEntry(EntryType.ENTRY_TYPE_DATA);
            entry.setId(new LogId(next + i, 1));
            entry.setData(ByteBuffer.wrap(data, random.nextInt(data.length - bytes), bytes)
                    .slice());
            batch.add(entry);
        }
        if (log.appendEntries(batch) != entries) {
            throw new IOException("cannot append at index " + next);
        }
        next += entries;
        bytesSinceSnapshot += (long) entries * bytes;
        if (bytesSinceSnapshot >= SNAPSHOT_BYTES) {
            // As JRaft does, for followers that lag: the entries since the previous snapshot stay.
            kept = snapshot;
            log.truncatePrefix(kept);
            snapshot = next;
            bytesSinceSnapshot = 0;
        }
    }

    /** Reads any entry. */
    void read() throws IOException {
        long index = kept + random.nextInt((int) (next - kept));
        LogEntry entry = log.getEntry(index);
        if (entry == null || entry.getId().getIndex() != index) {
            throw new IOException("no entry at index " + index);
        }
    }

    @Override
    public void close() {
        log.shutdown();
    }
}
