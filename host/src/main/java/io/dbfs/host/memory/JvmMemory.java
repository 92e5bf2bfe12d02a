package io.dbfs.host.memory;

import io.dbfs.common.config.ConfigException;
import io.dbfs.common.config.MemorySetting;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Prints the JVM options that size the memory of a server or mount, one per line. The launcher runs it in a JVM of its
 * own, so it loads as few classes as possible. All sizes are in MiB.
 */
public final class JvmMemory {
    /** The default sizes of the buffers, which the limits of {@link Sizes} include. */
    static final long WRITE_BUFFER = 48;

    static final long READ_AHEAD = 32;
    static final long BLOCK_CACHE = 16;
    static final long DOWNLOAD_CACHE = 32;

    /** A buffer for each request of an S3 endpoint, and those that its server keeps. */
    private static final long S3_BUFFERS = 96;

    /** The buffers of all reads and uploads that a further disk admits at once. */
    private static final long DISK_BUFFERS = 24;

    private static final long BLOCK_CACHE_MAX = 256;
    private static final long MEMORY_PER_BLOCK_CACHE = 256;
    private static final long MEMORY_PER_HEAP = 16;

    /** The smallest block cache of RocksDB, which {@link #OTHER} includes. */
    private static final long METADATA_CACHE = 32;

    private static final long METADATA_CACHE_MAX = 1024;
    private static final long MEMORY_PER_METADATA_CACHE = 64;

    /** Growth takes only parts of the memory that a limit leaves unused. The rest is for the page cache. */
    private static final long SPARE_PER_HEAP = 2;

    private static final long SPARE_PER_METADATA_CACHE = 8;

    /** A full collection of a larger heap would pause the process for too long. */
    private static final long HEAP_MAX = 2048;

    private static final long HEAP_MIN = 96;

    /** The memory that a process uses for classes, code, threads and RocksDB. */
    private static final long OTHER = 160;

    /** The sizes of each role on a small host. The JVM's own young generation would be collected too often. */
    private enum Sizes {
        UP(128, 80, 512, 512),
        SUPERNODE(64, 40, 192, 128),
        // A node is also a gateway, which has the buffers of a mount.
        NODE(64, 40, 256, 288),
        GATEWAY(64, 40, 256, 288),
        MOUNT(64, 32, 160, 192);

        private final long initial;
        private final long young;
        private final long heap;
        private final long direct;

        Sizes(long initial, long young, long heap, long direct) {
            this.initial = initial;
            this.young = young;
            this.heap = heap;
            this.direct = direct;
        }
    }

    private JvmMemory() {}

    /** The arguments are the role and then those of the command. Exits with status 1 if there is too little memory. */
    public static void main(String[] arguments) throws IOException {
        Path cgroups = Path.of(System.getenv().getOrDefault("DBFS_CGROUP", "/sys/fs/cgroup"));
        AvailableMemory memory = AvailableMemory.read(Path.of("/proc"), cgroups);
        BufferSettings buffers = new BufferSettings(List.of(arguments));
        boolean isHeapGiven = System.getenv().getOrDefault("DBFS_JAVA_OPTS", "").contains("-Xmx");
        try {
            System.out.println(String.join("\n", options(arguments[0], buffers, memory, isHeapGiven)));
        } catch (ConfigException e) {
            System.out.println(e.getMessage());
            System.exit(1);
        }
    }

    /**
     * Returns the options.
     *
     * @param isHeapGiven whether the administrator overrides the size of the heap
     * @throws ConfigException if the container or the key {@code memory} allows too little
     */
    static List<String> options(String role, BufferSettings buffers, AvailableMemory host, boolean isHeapGiven) {
        Sizes sizes = Sizes.valueOf(role.toUpperCase(Locale.ROOT));
        long configured = buffers.mebibytes(MemorySetting.KEY, AvailableMemory.UNLIMITED);
        boolean isConfigured = configured != AvailableMemory.UNLIMITED;
        AvailableMemory memory = isConfigured ? host.limitedTo(configured) : host;
        List<String> options = new ArrayList<>();
        if (buffers.servesS3()) {
            // The launcher chooses the compiler by this.
            options.add("-Ddbfs.s3=true");
        }
        long blockCache = BLOCK_CACHE;
        if (sizes == Sizes.MOUNT) {
            long share = Math.min(memory.physical(), memory.container()) / MEMORY_PER_BLOCK_CACHE;
            blockCache = Math.max(BLOCK_CACHE, Math.min(share, BLOCK_CACHE_MAX));
            options.add("-Ddbfs.block_cache=" + blockCache + "MiB");
            options.add("-XX:MaxMetaspaceSize=96m");
            options.add("-XX:ReservedCodeCacheSize=28m");
        }
        // At the limit of direct memory, each further buffer would cost a full garbage collection.
        long direct = sizes.direct
                + (buffers.servesS3() ? S3_BUFFERS : 0)
                + Math.max(0, buffers.mebibytes("write_buffer", 0) - WRITE_BUFFER)
                + Math.max(0, buffers.mebibytes("read_ahead", 0) - READ_AHEAD)
                + Math.max(0, buffers.mebibytes("block_cache", blockCache) - BLOCK_CACHE);
        long needed = sizes.heap + Math.max(0, buffers.mebibytes("download_cache", 0) - DOWNLOAD_CACHE);
        long left = memory.container() - direct - OTHER;
        if (left < HEAP_MIN && !isHeapGiven) {
            throw new ConfigException(
                    (configured < host.container() ? "memory: " : "memory of this container: ") + memory.container()
                            + " MiB (expected: " + (direct + OTHER + HEAP_MIN) + " MiB or more for dbfs " + role + ")");
        }
        long spare = Math.max(0, Math.min(memory.group(), memory.physical()) - needed - direct - OTHER);
        long forDisks = Math.min(spare, buffers.furtherDisks() * DISK_BUFFERS);
        spare -= forDisks;
        long heap = needed + spare / SPARE_PER_HEAP;
        long metadataCache = METADATA_CACHE + spare / SPARE_PER_METADATA_CACHE;
        if (!isConfigured) {
            heap = Math.min(heap, needed - sizes.heap + share(memory, MEMORY_PER_HEAP, sizes.heap, HEAP_MAX));
            metadataCache = Math.min(
                    metadataCache, share(memory, MEMORY_PER_METADATA_CACHE, METADATA_CACHE, METADATA_CACHE_MAX));
        }
        // `dbfs up` has several databases, which keep the smallest cache.
        if (sizes == Sizes.SUPERNODE || sizes == Sizes.NODE) {
            options.add("-Ddbfs.metadata_cache_mib=" + metadataCache);
        }
        boolean shrinks = left < heap && !isHeapGiven;
        Sizes start = shrinks ? Sizes.MOUNT : sizes;
        options.add("-Xms" + start.initial + "m");
        options.add("-Xmn" + start.young + "m");
        options.add("-Xmx" + (shrinks ? left : heap) + "m");
        options.add("-XX:MaxDirectMemorySize=" + (direct + forDisks) + "m");
        return options;
    }

    private static long share(AvailableMemory memory, long divisor, long min, long max) {
        return Math.max(min, Math.min(memory.physical() / divisor, max));
    }
}
