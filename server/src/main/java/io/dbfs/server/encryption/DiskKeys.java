package io.dbfs.server.encryption;

import io.dbfs.cluster.node.DiskConfig;
import io.dbfs.cluster.node.DiskSource;
import io.dbfs.common.security.EncryptionMembers;
import io.dbfs.proto.DirectoryKeys;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Unlocks the further disks of a storage process, each with its own key, and keeps these keys current. Thread-safe. */
public final class DiskKeys implements AutoCloseable {
    private final String cluster;
    private final SupernodeLink supernode;
    private final EncryptionMark mark;
    private final List<Path> neededToUnlock;

    /** The wrapping keys of the disks that are to be encrypted when they are next opened. */
    private final Map<DiskConfig, byte[]> conversions = new ConcurrentHashMap<>();

    /** Takes ownership of the link. */
    public DiskKeys(String cluster, SupernodeLink supernode, EncryptionMark mark, List<Path> neededToUnlock) {
        this.cluster = cluster;
        this.supernode = supernode;
        this.mark = mark;
        this.neededToUnlock = neededToUnlock;
    }

    /** Uses the supernode addresses that the running process knows. */
    public void follow(Supplier<List<String>> addresses) {
        supernode.follow(addresses);
    }

    /** As {@link DiskSource#unlock}. */
    public DiskSource.Unlocked unlock(DiskConfig disk, BooleanSupplier cancelled) throws IOException {
        String member = EncryptionMembers.node(cluster, disk.name());
        ServerStorage storage =
                new ServerStorage(disk.path(), new NodeKey(member, supernode), mark).needing(neededToUnlock);
        byte[] key = conversions.remove(disk);
        Path directory = key == null
                ? storage.open(cancelled)
                : storage.encrypt(key, DirectoryKeys.getDefaultInstance(), cancelled);
        DirectoryReporter reporter = new DirectoryReporter(
                List.of(member), storage, supernode, wrappingKey -> conversions.put(disk, wrappingKey));
        reporter.start();
        return new DiskSource.Unlocked(directory, () -> conversions.containsKey(disk), () -> {
            reporter.close();
            storage.close();
        });
    }

    @Override
    public void close() {
        supernode.close();
    }
}
