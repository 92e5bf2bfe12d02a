package io.dbfs.support.host;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import oshi.SystemInfo;
import oshi.hardware.CentralProcessor;
import oshi.hardware.GlobalMemory;
import oshi.hardware.HWDiskStore;
import oshi.hardware.HWPartition;
import oshi.hardware.HardwareAbstractionLayer;

/**
 * Host statistics from OSHI, except for free space: OSHI's list of file stores would query every mount of the host, including our
 * own.
 */
public final class OshiHostStatistics implements HostStatistics {
    private static final Logger LOG = LoggerFactory.getLogger(OshiHostStatistics.class);

    private final CentralProcessor processor;
    private final GlobalMemory memory;
    private final Path dataDirectory;
    private final @Nullable HWDiskStore disk;

    private long[] ticks;
    private long diskTransferMillis;
    private long diskStampMillis;
    private boolean spaceFailed;

    /**
     * Samples this host and the disk that holds {@code dataDirectory}.
     *
     * @throws IOException if the directory cannot be read
     */
    public OshiHostStatistics(Path dataDirectory) throws IOException {
        HardwareAbstractionLayer hardware = new SystemInfo().getHardware();
        processor = hardware.getProcessor();
        memory = hardware.getMemory();
        this.dataDirectory = dataDirectory;
        DiskSpace.of(dataDirectory);
        disk = DataDisk.find(hardware.getDiskStores(), dataDirectory);
        ticks = processor.getSystemCpuLoadTicks();
        if (disk != null) {
            diskTransferMillis = disk.getTransferTime();
            diskStampMillis = disk.getTimeStamp();
        }
    }

    @Override
    public synchronized HostLoad sample() {
        DiskSpace space = space();
        return new HostLoad(
                cpu(), memory.getTotal(), memory.getAvailable(), space.totalBytes(), space.usableBytes(), diskBusy());
    }

    private double cpu() {
        double load = processor.getSystemCpuLoadBetweenTicks(ticks);
        ticks = processor.getSystemCpuLoadTicks();
        return share(load);
    }

    private double diskBusy() {
        if (disk == null || !disk.updateAttributes()) {
            return 0;
        }
        long elapsedMillis = disk.getTimeStamp() - diskStampMillis;
        long busyMillis = disk.getTransferTime() - diskTransferMillis;
        diskStampMillis = disk.getTimeStamp();
        diskTransferMillis = disk.getTransferTime();
        return elapsedMillis <= 0 ? 0 : share((double) busyMillis / elapsedMillis);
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

    /** Finds the disk under a directory by device number; overlays and network filesystems have no disk. */
    private static final class DataDisk {

        private DataDisk() {}

        /** The disk of {@code directory}; if there is only one disk, that one; otherwise null. */
        static @Nullable HWDiskStore find(List<HWDiskStore> disks, Path directory) {
            long device = deviceOf(directory);
            int major = (int) ((device >>> 8) & 0xfff);
            int minor = (int) ((device & 0xff) | ((device >>> 12) & 0xfff00));
            for (HWDiskStore disk : disks) {
                for (HWPartition partition : disk.getPartitions()) {
                    if (partition.getMajor() == major && partition.getMinor() == minor) {
                        return disk;
                    }
                }
            }
            return disks.size() == 1 ? disks.get(0) : null;
        }

        private static long deviceOf(Path directory) {
            try {
                return (Long) Files.getAttribute(directory, "unix:dev");
            } catch (IOException | UnsupportedOperationException e) {
                LOG.debug("device of {}: {}", directory, e.toString());
                return 0;
            }
        }
    }
}
