package io.dbfs.services;

import io.dbfs.common.security.TransportSecurity;
import io.dbfs.services.client.GatewayProtocol;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * Settings of a gateway.
 *
 * @param bindAddress host:port to listen at
 * @param supernodes host:port of each supernode process
 * @param host this host's name; replicas on it are preferred
 * @param messageBytes file data in one message, 64 KiB to 4 MiB
 * @param transferLifetime how long a transfer is kept after its last part
 * @param runningMax uploads and downloads that are served at the same time
 * @param waitingMax uploads and downloads that may wait; further ones are refused
 * @param streams whether bytes are passed on as they arrive; otherwise a transfer is first stored as a whole in a local file
 * @param fetchParallel MiB of a download that are fetched at the same time; 1: one after the other
 * @param downloadCacheBytes downloaded files that are kept in memory; 0: none
 * @param servicesDirectory jars with further services, see {@link FileService}; need not exist
 * @param security protects its connections
 */
public record GatewayConfig(
        String bindAddress,
        List<String> supernodes,
        String host,
        int messageBytes,
        Duration transferLifetime,
        int runningMax,
        int waitingMax,
        boolean streams,
        int fetchParallel,
        long downloadCacheBytes,
        Path servicesDirectory,
        TransportSecurity security) {
    static final int MESSAGE_BYTES_MIN = 64 << 10;
    static final int MESSAGE_BYTES_MAX = 4 << 20;
    public static final int DEFAULT_MESSAGE_BYTES = GatewayProtocol.DEFAULT_MESSAGE_BYTES;

    /**
     * A gateway buffers one message per active transfer. At the default message size, that is 16 MiB of the 24 MiB that
     * a port's clients may use together. Beyond that limit, the slowest client is disconnected.
     */
    public static final int DEFAULT_RUNNING_MAX = 32;

    public static final int DEFAULT_WAITING_MAX = 1000;
    public static final boolean DEFAULT_STREAMS = true;
    public static final int DEFAULT_FETCH_PARALLEL = 8;
    public static final long DEFAULT_DOWNLOAD_CACHE_BYTES = 32L << 20;
    public static final Path DEFAULT_SERVICES = Path.of("/etc/dbfs/services.d");
    public static final Duration DEFAULT_TRANSFER_LIFETIME = Duration.ofDays(1);

    public GatewayConfig {
        supernodes = List.copyOf(supernodes);
        if (messageBytes < MESSAGE_BYTES_MIN || messageBytes > MESSAGE_BYTES_MAX) {
            throw new IllegalArgumentException("messageBytes: " + messageBytes + " (expected: " + MESSAGE_BYTES_MIN
                    + " to " + MESSAGE_BYTES_MAX + ")");
        }
    }

    /** Returns the read-ahead of one download, excluding the piece that is being sent. */
    long readAheadBytes() {
        return (fetchParallel - 1L) << 20;
    }

    /** The defaults. */
    public static GatewayConfig of(String bindAddress, List<String> supernodes, String host) {
        return new GatewayConfig(
                bindAddress,
                supernodes,
                host,
                DEFAULT_MESSAGE_BYTES,
                DEFAULT_TRANSFER_LIFETIME,
                DEFAULT_RUNNING_MAX,
                DEFAULT_WAITING_MAX,
                DEFAULT_STREAMS,
                DEFAULT_FETCH_PARALLEL,
                DEFAULT_DOWNLOAD_CACHE_BYTES,
                DEFAULT_SERVICES,
                TransportSecurity.off());
    }

    /** The same with protected connections. */
    public GatewayConfig withSecurity(TransportSecurity other) {
        return new GatewayConfig(
                bindAddress,
                supernodes,
                host,
                messageBytes,
                transferLifetime,
                runningMax,
                waitingMax,
                streams,
                fetchParallel,
                downloadCacheBytes,
                servicesDirectory,
                other);
    }
}
