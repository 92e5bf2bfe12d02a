package io.dbfs.supernode.quota;

import io.dbfs.common.FileTrees;
import io.dbfs.common.InodeId;
import io.dbfs.machine.KvStore;
import io.dbfs.machine.ReplicatedGroup;
import io.dbfs.raft.rocksdb.RocksKvStore;
import io.dbfs.raft.rocksdb.RocksOptions;
import io.dbfs.search.ClusterContents;
import io.dbfs.search.IndexRunner;
import io.dbfs.search.UsageIndex;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The place of the usage index. */
public record UsageStorage(ReplicatedGroup names, Place place, Predicate<InodeId> openOrphans)
        implements IndexRunner.Storage<UsageIndex> {
    private static final RocksOptions LIMITS = new RocksOptions(8 << 20, 2 << 20, 128);
    private static final Logger LOG = LoggerFactory.getLogger(UsageStorage.class);

    /** Opens and deletes a store. */
    public interface Place {
        KvStore open() throws IOException;

        default void delete() throws IOException {}
    }

    /** Returns the place of a RocksDB database. */
    public static Place in(Path directory) {
        return new Place() {
            @Override
            public KvStore open() throws IOException {
                // The read that found the damage fails too, and the index is then rebuilt.
                return RocksKvStore.open(
                        directory, LIMITS, damage -> LOG.warn("the usage index is damaged: {}", damage.getMessage()));
            }

            @Override
            public void delete() throws IOException {
                FileTrees.delete(directory);
            }
        };
    }

    @Override
    public UsageIndex open(ClusterContents contents) throws IOException {
        return new UsageIndex(names, contents::read, place.open(), openOrphans);
    }

    @Override
    public void delete() throws IOException {
        place.delete();
    }
}
