package io.dbfs.client;

import io.dbfs.client.contents.WriteLimits;
import io.dbfs.common.fs.AccessTimes;
import java.time.Duration;
import java.util.List;

/**
 * Settings of one mount: a flat list, like the keys of the configuration file.
 *
 * @param supernodes host:port of each supernode process
 * @param mountPoint path of the mount, shown in the system's status
 * @param host this host's name; replicas on it are preferred
 * @param version software version, shown in the system's status
 * @param attributeValidity attribute cache timeout while no invalidation stream covers the inode; 0 disables the cache, with or
 *     without a stream
 * @param entryValidity the same for names
 * @param operationTimeout an operation fails after waiting this long without progress
 * @param hard whether the operations of programs continue to wait after that timeout
 * @param commitDelay written data is committed after this at the latest
 * @param writeBufferBytes limit of written data that no node has stored yet
 * @param readAheadBytes limit of prefetched data
 * @param fileReadAheadBytes limit of prefetched data of one open file; 0: nothing is prefetched
 * @param blockCacheBytes limit of data cached from random reads
 * @param readsHostFiles whether to use short-circuit local reads for nodes on this host that offer them
 * @param accessTimes when reading a file updates its atime
 * @param directoryTimes when listing a directory updates its atime
 * @param shipDelay changes under directory leases are sent to the supernode after this; 0: the mount takes no leases
 *     and no lock delegations
 */
public record MountConfig(
        List<String> supernodes,
        String mountPoint,
        String host,
        String version,
        Duration attributeValidity,
        Duration entryValidity,
        Duration operationTimeout,
        boolean hard,
        Duration commitDelay,
        long writeBufferBytes,
        long readAheadBytes,
        long fileReadAheadBytes,
        long blockCacheBytes,
        boolean readsHostFiles,
        AccessTimes accessTimes,
        AccessTimes directoryTimes,
        Duration shipDelay) {

    /** The default flush delay of a mount that takes directory leases. */
    public static final Duration SHIP_DELAY = Duration.ofMillis(100);
    /** The minimum size of each buffer. */
    public static final long BUFFER_BYTES_MIN = 4L << 20;

    /** The default read-ahead limit per open file, if enough memory is available. */
    public static final long DEFAULT_FILE_READ_AHEAD_BYTES = 32L << 20;

    private static final long BATCH_BYTES = 64L << 20;
    private static final int BATCHES_MAX = 4;

    public MountConfig {
        supernodes = List.copyOf(supernodes);
        if (supernodes.isEmpty()) {
            throw new IllegalArgumentException("supernodes: none (expected: at least one host:port)");
        }
        requirePositive("operationTimeout", operationTimeout);
        requirePositive("commitDelay", commitDelay);
        requireNotNegative("attributeValidity", attributeValidity);
        requireNotNegative("entryValidity", entryValidity);
        requireNotNegative("shipDelay", shipDelay);
        requireBuffer("writeBufferBytes", writeBufferBytes);
        requireBuffer("readAheadBytes", readAheadBytes);
        requireBuffer("blockCacheBytes", blockCacheBytes);
    }

    /** Returns a configuration with the default settings. */
    public static MountConfig of(List<String> supernodes, String mountPoint, String host, String version) {
        return new MountConfig(
                supernodes,
                mountPoint,
                host,
                version,
                Duration.ofSeconds(1),
                Duration.ofSeconds(1),
                Duration.ofSeconds(30),
                /* hard= */ false,
                Duration.ofSeconds(1),
                48L << 20,
                32L << 20,
                DEFAULT_FILE_READ_AHEAD_BYTES,
                16L << 20,
                /* readsHostFiles= */ true,
                AccessTimes.RELATIVE,
                AccessTimes.RELATIVE,
                Duration.ZERO);
    }

    /** Returns a copy with another read-ahead limit per open file. */
    public MountConfig withFileReadAhead(long bytes) {
        return with(bytes, shipDelay);
    }

    /** Returns a copy with another flush delay for directory leases. A delay of 0 disables the leases. */
    public MountConfig withShipDelay(Duration delay) {
        return with(fileReadAheadBytes, delay);
    }

    private MountConfig with(long newFileReadAheadBytes, Duration newShipDelay) {
        return new MountConfig(
                supernodes,
                mountPoint,
                host,
                version,
                attributeValidity,
                entryValidity,
                operationTimeout,
                hard,
                commitDelay,
                writeBufferBytes,
                readAheadBytes,
                newFileReadAheadBytes,
                blockCacheBytes,
                readsHostFiles,
                accessTimes,
                directoryTimes,
                newShipDelay);
    }

    WriteLimits writeLimits() {
        return new WriteLimits(WriteLimits.INLINE_BYTES, BATCH_BYTES, BATCHES_MAX, commitDelay, operationTimeout);
    }

    private static void requirePositive(String name, Duration value) {
        if (value.isZero() || value.isNegative()) {
            throw new IllegalArgumentException(name + ": " + value + " (expected: > 0)");
        }
    }

    private static void requireNotNegative(String name, Duration value) {
        if (value.isNegative()) {
            throw new IllegalArgumentException(name + ": " + value + " (expected: >= 0)");
        }
    }

    private static void requireBuffer(String name, long value) {
        if (value < BUFFER_BYTES_MIN) {
            throw new IllegalArgumentException(name + ": " + value + " (expected: >= " + BUFFER_BYTES_MIN + ")");
        }
    }
}
