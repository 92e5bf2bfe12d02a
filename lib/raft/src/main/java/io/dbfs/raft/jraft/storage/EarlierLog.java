package io.dbfs.raft.jraft.storage;

import com.alipay.sofa.jraft.conf.ConfigurationManager;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.option.LogStorageOptions;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.LogStorage;
import com.alipay.sofa.jraft.storage.impl.RocksDBLogStorage;
import io.dbfs.common.DurableFiles;
import io.dbfs.common.FileTrees;
import io.dbfs.common.metrics.LatencyHistogram;
import io.dbfs.raft.rocksdb.RocksLibrary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Migrates the log of a data directory of format 1, which is in JRaft's RocksDB. */
final class EarlierLog {
    private static final Logger LOG = LoggerFactory.getLogger(EarlierLog.class);

    private EarlierLog() {}

    /** Replaces an earlier log, if there is one, with a copy in the current format; crash-safe. */
    static void replace(Path directory, LogStorageOptions options, Executor background) throws IOException {
        Path copy = directory.resolveSibling(directory.getFileName() + "-copy");
        Path earlier = setAside(directory);
        if (Files.exists(directory.resolve("CURRENT"))) {
            LOG.info("converting the log {} to the format of this version", directory);
            FileTrees.delete(copy);
            copy(directory, copy, options, background);
            Files.move(directory, earlier, StandardCopyOption.ATOMIC_MOVE);
        }
        if (Files.exists(earlier)) {
            if (Files.exists(copy)) {
                Files.move(copy, directory, StandardCopyOption.ATOMIC_MOVE);
            }
            DurableFiles.sync(directory.resolveSibling("."));
            FileTrees.delete(earlier);
        }
    }

    /** The location of the earlier log while it is being replaced. */
    static Path setAside(Path directory) {
        return directory.resolveSibling(directory.getFileName() + "-earlier");
    }

    private static void copy(Path from, Path to, LogStorageOptions options, Executor background) throws IOException {
        LogStorageOptions own = new LogStorageOptions();
        own.setGroupId(options.getGroupId());
        own.setLogEntryCodecFactory(options.getLogEntryCodecFactory());
        own.setConfigurationManager(new ConfigurationManager());
        RocksLibrary.load();
        LogStorage source = new RocksDBLogStorage(from.toString(), new RaftOptions());
        SegmentLogStorage target =
                new SegmentLogStorage(to, background, e -> LOG.error("open the log {}", to, e), new LatencyHistogram());
        try {
            if (!source.init(own) || !target.init(own)) {
                throw new IOException("cannot copy the log " + from);
            }
            long first = source.getFirstLogIndex();
            if (!target.reset(first)) {
                throw new IOException("cannot write the log " + to);
            }
            for (long index = first; index <= source.getLastLogIndex(); index++) {
                LogEntry entry = source.getEntry(index);
                if (entry == null || target.appendEntries(List.of(entry)) != 1) {
                    throw new IOException("cannot copy the log " + from + " at index " + index);
                }
            }
        } finally {
            source.shutdown();
            target.shutdown();
        }
    }
}
