package io.dbfs.raft.jraft.storage;

import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.conf.ConfigurationEntry;
import com.alipay.sofa.jraft.conf.ConfigurationManager;
import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.LogId;
import com.alipay.sofa.jraft.entity.codec.LogEntryCodecFactory;
import com.alipay.sofa.jraft.option.LogStorageOptions;
import com.alipay.sofa.jraft.storage.LogStorage;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.dbfs.common.metrics.LatencyHistogram;
import io.dbfs.raft.log.LogRecord;
import io.dbfs.raft.log.SegmentLog;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * JRaft's log storage on a {@link SegmentLog}. JRaft's default, RocksDB, writes each entry to its write-ahead log, sorts it in
 * memory, and rewrites it once or twice, although the keys only grow. Thread-safe.
 */
final class SegmentLogStorage implements LogStorage {
    private static final Logger LOG = LoggerFactory.getLogger(SegmentLogStorage.class);

    private final Path directory;
    private final Executor background;
    private final Consumer<IOException> failures;
    private final LatencyHistogram writes;
    private final RecentEntries recent = new RecentEntries();
    private @Nullable SegmentLog log;
    private @Nullable LogEntryCodecFactory codec;

    /**
     * Not open before {@link #init}.
     *
     * @param failures called with the reason if that fails
     * @param writes receives how long entries take to become durable
     */
    SegmentLogStorage(Path directory, Executor background, Consumer<IOException> failures, LatencyHistogram writes) {
        this.directory = directory;
        this.background = background;
        this.failures = failures;
        this.writes = writes;
    }

    @Override
    public boolean init(LogStorageOptions options) {
        codec = options.getLogEntryCodecFactory();
        ConfigurationManager configurations = options.getConfigurationManager();
        try {
            EarlierLog.replace(directory, options, background);
            log = SegmentLog.open(directory, background, record -> {
                if (record.kind() == EntryType.ENTRY_TYPE_CONFIGURATION_VALUE) {
                    configurations.add(configuration(decode(record)));
                }
            });
            return true;
        } catch (IOException e) {
            failures.accept(e);
            return false;
        }
    }

    @Override
    public void shutdown() {
        try {
            if (log != null) {
                log.close();
            }
        } catch (IOException e) {
            LOG.warn("close the log {}: {}", directory, e.toString());
        }
    }

    @Override
    public long getFirstLogIndex() {
        return open().first();
    }

    @Override
    public long getLastLogIndex() {
        return open().last();
    }

    long bytesAfter(long index) {
        return open().bytesAfter(index);
    }

    @Override
    public @Nullable LogEntry getEntry(long index) {
        LogEntry cached = recent.find(index);
        if (cached != null) {
            return cached;
        }
        try {
            return open().read(index).map(this::decode).orElse(null);
        } catch (IOException e) {
            LOG.error("read the log {} at index {}", directory, index, e);
            return null;
        }
    }

    @Override
    @Deprecated
    public long getTerm(long index) {
        LogEntry entry = getEntry(index);
        return entry == null ? 0 : entry.getId().getTerm();
    }

    @Override
    public boolean appendEntry(LogEntry entry) {
        return appendEntries(List.of(entry)) == 1;
    }

    /** Appends all entries or none. */
    @Override
    public int appendEntries(List<LogEntry> entries) {
        long began = writes.begin();
        boolean done = attempt(
                "append to",
                () -> open().append(entries.stream().map(this::encode).toList()));
        if (!done) {
            return 0;
        }
        writes.end(began);
        recent.add(entries);
        return entries.size();
    }

    @Override
    public boolean truncatePrefix(long firstIndexKept) {
        return attempt("trim", () -> open().truncatePrefix(firstIndexKept));
    }

    @Override
    public boolean truncateSuffix(long lastIndexKept) {
        recent.clear();
        return attempt("cut", () -> open().truncateSuffix(lastIndexKept));
    }

    @Override
    public boolean reset(long nextLogIndex) {
        recent.clear();
        return attempt("empty", () -> open().reset(nextLogIndex));
    }

    private interface Change {
        void make() throws IOException;
    }

    private boolean attempt(String what, Change change) {
        try {
            change.make();
            return true;
        } catch (IOException e) {
            LOG.error("{} the log {}", what, directory, e);
            return false;
        }
    }

    private SegmentLog open() {
        return Objects.requireNonNull(log, "not open");
    }

    private LogRecord encode(LogEntry entry) {
        ByteBuffer bytes = entry.getType() == EntryType.ENTRY_TYPE_DATA
                ? entry.sliceData()
                : ByteBuffer.wrap(Objects.requireNonNull(codec).encoder().encode(entry));
        return new LogRecord(
                entry.getId().getIndex(),
                entry.getId().getTerm(),
                entry.getType().getNumber(),
                bytes);
    }

    private LogEntry decode(LogRecord record) {
        if (record.kind() == EntryType.ENTRY_TYPE_DATA_VALUE) {
            LogEntry entry = new LogEntry(EntryType.ENTRY_TYPE_DATA);
            entry.setId(new LogId(record.index(), record.term()));
            // Not copied: the log has read the record into a buffer of its own.
            entry.setData(record.bytes());
            return entry;
        }
        byte[] bytes = new byte[record.bytes().remaining()];
        record.bytes().duplicate().get(bytes);
        return Objects.requireNonNull(codec).decoder().decode(bytes);
    }

    private static ConfigurationEntry configuration(LogEntry entry) {
        ConfigurationEntry configuration = new ConfigurationEntry();
        configuration.setId(entry.getId().copy());
        configuration.setConf(new Configuration(entry.getPeers(), entry.getLearners()));
        if (entry.getOldPeers() != null) {
            configuration.setOldConf(new Configuration(entry.getOldPeers(), entry.getOldLearners()));
        }
        return configuration;
    }

    /**
     * Cache of the newest log entries. For each batch that JRaft sends to a peer it requests the term of the preceding entry, which
     * it has dropped from its own cache once it was applied. Thread-safe.
     */
    private static final class RecentEntries {
        private static final int ENTRIES_MAX = 64;
        private static final int BYTES_MAX = 256 << 10;

        @GuardedBy("this")
        private final Deque<LogEntry> entries = new ArrayDeque<>();

        @GuardedBy("this")
        private long bytes;

        /** The entry at an index, if cached. */
        synchronized @Nullable LogEntry find(long index) {
            // Mostly the newest ones are requested.
            var newestFirst = entries.descendingIterator();
            while (newestFirst.hasNext()) {
                LogEntry entry = newestFirst.next();
                if (entry.getId().getIndex() == index) {
                    return entry;
                }
                if (entry.getId().getIndex() < index) {
                    return null;
                }
            }
            return null;
        }

        /** Adds consecutive entries, which must not change any more. */
        synchronized void add(List<LogEntry> added) {
            for (LogEntry entry : added) {
                entries.add(entry);
                bytes += entry.estimatedSize();
            }
            while (entries.size() > ENTRIES_MAX || (bytes > BYTES_MAX && !entries.isEmpty())) {
                bytes -= entries.remove().estimatedSize();
            }
        }

        synchronized void clear() {
            entries.clear();
            bytes = 0;
        }
    }
}
