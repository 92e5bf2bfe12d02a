package io.dbfs.rpc.wire;

import com.sun.management.UnixOperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;

/**
 * Limits of the resources that the peers of a port can use.
 *
 * @param stallTimeout timeout for a peer that sends nothing within a frame or before the connection's first one, or does not read
 *     its reply
 * @param connectionsMax beyond it the longest idle connection is closed; its client reconnects
 * @param threadsMax connections that are served at once; further ones wait
 * @param memoryBytesMax see {@link PortMemory}
 */
public record PortLimits(Duration stallTimeout, int connectionsMax, int threadsMax, long memoryBytesMax) {
    private static final Duration STALL_TIMEOUT = Duration.ofSeconds(10);
    private static final int CONNECTIONS_MAX = 16_384;
    /** Share of the process's descriptors, which it also needs for its other port and for files. */
    private static final int DESCRIPTORS_SHARE = 2;
    /** A mount has as many calls and chunks in progress as programs wait for: some tens. */
    private static final int THREADS_MAX = 1024;
    /** Fits the longest frame and its source. Both ports of a process together use a quarter of its heap. */
    private static final long MEMORY_BYTES_MAX = 24 << 20;

    /** The usual limits. */
    public static PortLimits defaults() {
        return new PortLimits(STALL_TIMEOUT, connectionsMaxOfProcess(), THREADS_MAX, MEMORY_BYTES_MAX);
    }

    private static int connectionsMaxOfProcess() {
        return ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system
                ? (int) Math.min(CONNECTIONS_MAX, system.getMaxFileDescriptorCount() / DESCRIPTORS_SHARE)
                : CONNECTIONS_MAX;
    }
}
