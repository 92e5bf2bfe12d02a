package io.dbfs.support.host;

import com.google.common.base.Suppliers;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import oshi.SystemInfo;
import oshi.hardware.CentralProcessor;
import oshi.hardware.GlobalMemory;
import oshi.hardware.HardwareAbstractionLayer;

/**
 * Host statistics from OSHI, except for free space: OSHI's list of file stores would query every mount of the host, including our
 * own.
 */
public final class OshiHostStatistics implements HostStatistics {
    private static final Logger LOG = LoggerFactory.getLogger(OshiHostStatistics.class);

    /** The disks of a process sample once per second each, and share the figures of the host. */
    private static final long HOST_VALID_MILLIS = 800;

    private final Supplier<HostLoad> host;
    private final Path dataDirectory;
    private final Optional<BlockDevice> device;
    private final LongSupplier nanoTime = System::nanoTime;
    private long busyMillis;
    private long sampledNanos;
    private boolean spaceFailed;

    /** Samples this host and the disk that holds a directory, which must be readable. */
    public OshiHostStatistics(Path dataDirectory) throws IOException {
        this(
                Suppliers.memoizeWithExpiration(new Host()::sample, HOST_VALID_MILLIS, TimeUnit.MILLISECONDS),
                dataDirectory);
    }

    private OshiHostStatistics(Supplier<HostLoad> host, Path dataDirectory) throws IOException {
        this.host = host;
        this.dataDirectory = dataDirectory;
        DiskSpace.of(dataDirectory);
        device = BlockDevice.of(dataDirectory);
        busyMillis = readBusyMillis();
        sampledNanos = nanoTime.getAsLong();
    }

    /** Returns statistics for another disk of this host. Neither instance accesses the disk of the other. */
    public HostStatistics forDisk(Path directory) throws IOException {
        return new OshiHostStatistics(host, directory);
    }

    @Override
    public synchronized HostLoad sample() {
        DiskSpace space = space();
        HostLoad shared = host.get();
        return new HostLoad(
                shared.cpu(),
                shared.memoryTotalBytes(),
                shared.memoryAvailableBytes(),
                space.totalBytes(),
                space.usableBytes(),
                diskBusy());
    }

    private double diskBusy() {
        long busyBefore = busyMillis;
        long sampledBefore = sampledNanos;
        busyMillis = readBusyMillis();
        sampledNanos = nanoTime.getAsLong();
        return share((double) TimeUnit.MILLISECONDS.toNanos(busyMillis - busyBefore) / (sampledNanos - sampledBefore));
    }

    private long readBusyMillis() {
        try {
            return device.isPresent() ? device.get().busyMillis() : 0;
        } catch (IOException e) {
            LOG.debug("the device of {} has no statistics: {}", dataDirectory, e.toString());
            return busyMillis;
        }
    }

    private DiskSpace space() {
        try {
            DiskSpace space = DiskSpace.of(dataDirectory);
            spaceFailed = false;
            return space;
        } catch (IOException e) {
            if (!spaceFailed) {
                LOG.warn("{}", e.getMessage());
            }
            spaceFailed = true;
            return new DiskSpace(0, 0);
        }
    }

    /** Clock steps and counter wraps give values out of range, which are not worth an error. */
    private static double share(double value) {
        return Double.isNaN(value) ? 0 : Math.max(0, Math.min(1, value));
    }

    /** Samples the CPUs and the memory. Not thread-safe. */
    private static final class Host {
        private final HardwareAbstractionLayer hardware = new SystemInfo().getHardware();
        private final CentralProcessor processor = hardware.getProcessor();
        private final GlobalMemory memory = hardware.getMemory();
        private long[] ticks = processor.getSystemCpuLoadTicks();

        HostLoad sample() {
            double load = processor.getSystemCpuLoadBetweenTicks(ticks);
            ticks = processor.getSystemCpuLoadTicks();
            return new HostLoad(share(load), memory.getTotal(), memory.getAvailable(), 0, 0, 0);
        }
    }
}
