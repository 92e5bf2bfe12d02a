package io.dbfs.raft.jraft;

import io.dbfs.machine.Mutation;
import io.dbfs.raft.DurableKvStore;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Simulates full disks of replicas in this process. Thread-safe. */
final class DiskFaults {
    private final Set<String> full = ConcurrentHashMap.newKeySet();
    private final Set<String> broken = ConcurrentHashMap.newKeySet();
    private final Map<String, Integer> writes = new ConcurrentHashMap<>();

    /** Makes writes to a replica's state fail, with a full disk. */
    void fill(String address) {
        full.add(address);
    }

    void free(String address) {
        full.remove(address);
    }

    /** Makes writes to a replica's state fail, although its disk has free space. */
    void breakDisk(String address) {
        broken.add(address);
    }

    void mendDisk(String address) {
        broken.remove(address);
    }

    /** The writes to a replica's state so far. */
    int writes(String address) {
        return writes.getOrDefault(address, 0);
    }

    long usableBytes(String address, Path directory) {
        return full.contains(address) ? 0 : directory.toFile().getUsableSpace();
    }

    DurableKvStore wrap(String address, DurableKvStore store) {
        return new ForwardingKvStore(store) {
            @Override
            public void commit(long index, List<Mutation> mutations) {
                if (full.contains(address) || broken.contains(address)) {
                    throw new IllegalStateException("cannot write: No space left on device");
                }
                writes.merge(address, 1, Integer::sum);
                super.commit(index, mutations);
            }
        };
    }
}
