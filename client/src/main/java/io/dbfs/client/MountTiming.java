package io.dbfs.client;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * The timing of a mount that users do not configure. Tests replace it, so that their results do not depend on the load of the host.
 *
 * @param leaseClock the monotonic clock of the cache leases, in nanoseconds
 * @param minUploadTimeout an upload is not repeated on other nodes before it has stalled for this long
 */
record MountTiming(LongSupplier leaseClock, Duration minUploadTimeout) {
    static final MountTiming DEFAULT = new MountTiming(System::nanoTime, Duration.ZERO);
}
