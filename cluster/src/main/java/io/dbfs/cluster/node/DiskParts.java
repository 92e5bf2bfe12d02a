package io.dbfs.cluster.node;

import io.dbfs.cluster.chunk.ScrubProgress;
import io.dbfs.cluster.chunk.store.ChunkStore;
import io.dbfs.cluster.chunk.store.ChunkStoreOptions;
import io.dbfs.cluster.chunk.store.FileChunkStore;
import io.dbfs.common.DataDirectory;
import io.dbfs.proto.DiskClass;
import io.dbfs.proto.DiskFacts;
import io.dbfs.raft.jraft.ReplicaSpace;
import io.dbfs.support.host.BlockDevice;
import io.dbfs.support.host.DiskSpace;
import io.dbfs.support.host.HostStatistics;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** The storage of one node, on disk or in memory. Its {@link DiskNode} closes the store and the bandwidth. */
record DiskParts(
        String name,
        DiskFacts facts,
        NodeIdentity identity,
        ChunkStore store,
        HostStatistics statistics,
        BackgroundParts background,
        DiskProbe probe) {
    private static final long RESERVE_BYTES_MAX = 1L << 30;
    private static final int RESERVE_DISK_SHARE = 50;

    /** Describes the device of a disk. */
    static DiskFacts.Builder examine(DiskConfig disk) throws IOException {
        Optional<BlockDevice> device = BlockDevice.of(disk.path());
        boolean rotates = device.isPresent() && device.get().rotates();
        return DiskFacts.newBuilder()
                .setPath(disk.path().toString())
                .setDevice(device.map(BlockDevice::name).orElse(""))
                .setDiskClass(disk.diskClass().orElse(rotates ? DiskClass.DISK_HDD : DiskClass.DISK_SSD));
    }

    /** Opens the storage in a locked data directory, with the settings of its process. */
    static DiskParts open(
            NodeConfig process, String name, Path data, DiskFacts facts, HostStatistics statistics, DiskProbe probe)
            throws IOException {
        NodeDirectories directories = NodeDirectories.of(data, process.self().cluster(), name);
        NodeIdentity identity = NodeIdentity.load(directories);
        ScrubProgress scrubbed = ScrubProgress.load(data).guardedBy(() -> DataDirectory.requireMounted(data));
        long reserve = process.reserveBytes() >= 0
                ? process.reserveBytes()
                : Math.min(RESERVE_BYTES_MAX, DiskSpace.of(data).totalBytes() / RESERVE_DISK_SHARE);
        ChunkStore store =
                FileChunkStore.open(ChunkStoreOptions.of(directories.chunks(), ReplicaSpace.reserveBytes(reserve))
                        .withDirectIo(process.disk().directIo().orElse(facts.getDiskClass() == DiskClass.DISK_SSD)));
        return new DiskParts(
                name, facts, identity, store, statistics, BackgroundParts.of(process.background(), scrubbed), probe);
    }
}
