package io.dbfs.support.host;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import com.sun.management.UnixOperatingSystemMXBean;
import io.dbfs.common.security.TransportSecurity;
import io.dbfs.proto.ProcessFigures;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Objects;

/** Collects the statistics that this process sends with its heartbeats for the health checks. Thread-safe. */
public final class ProcessProbe {
    /** The figures are cached, because counting open files takes time in proportion to their number. */
    private static final Duration VALID = Duration.ofSeconds(10);

    private final TransportSecurity security;
    private final InstantSource clock;

    @GuardedBy("this")
    private ProcessFigures last = ProcessFigures.getDefaultInstance();

    @GuardedBy("this")
    private Instant measured = Instant.MIN;

    /** @param security has the certificate of this process */
    public ProcessProbe(TransportSecurity security, InstantSource clock) {
        this.security = security;
        this.clock = clock;
    }

    /** The time is that of the call; everything else may be 10 s old. */
    public synchronized ProcessFigures figures() {
        Instant now = clock.instant();
        if (now.isBefore(measured) || !now.isBefore(measured.plus(VALID))) {
            last = measure();
            measured = now;
        }
        return last.toBuilder().setClockMillis(now.toEpochMilli()).build();
    }

    private ProcessFigures measure() {
        ProcessFigures.Builder figures = ProcessFigures.newBuilder()
                .setHeapUsedBytes(collectedHeapBytes())
                .setHeapMaxBytes(Runtime.getRuntime().maxMemory());
        security.certificateEnd().ifPresent(end -> figures.setCertificateEndSeconds(end.getEpochSecond()));
        if (ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system) {
            figures.setOpenFiles(Math.max(0, system.getOpenFileDescriptorCount()))
                    .setOpenFilesMax(Math.max(0, system.getMaxFileDescriptorCount()));
        }
        return figures.build();
    }

    /**
     * Returns the heap usage after the last garbage collections. Between collections, even a healthy process fills its
     * heap.
     */
    private static long collectedHeapBytes() {
        return ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool -> pool.getType() == MemoryType.HEAP)
                .map(MemoryPoolMXBean::getCollectionUsage)
                .filter(Objects::nonNull)
                .mapToLong(MemoryUsage::getUsed)
                .sum();
    }

    /** Adds the clock offset to figures that were just received from another process. */
    public static ProcessFigures received(ProcessFigures figures, InstantSource clock) {
        return figures.getClockMillis() == 0
                ? figures
                : figures.toBuilder()
                        .setClockAheadMillis(figures.getClockMillis() - clock.millis())
                        .build();
    }
}
