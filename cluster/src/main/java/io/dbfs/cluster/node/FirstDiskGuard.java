package io.dbfs.cluster.node;

import io.dbfs.proto.DiskFault;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Takes the data directory of a process out of service alone, so that its further disks continue. Thread-safe. */
final class FirstDiskGuard {
    private static final Logger LOG = LoggerFactory.getLogger(FirstDiskGuard.class);

    private final DiskParts disk;
    private final FurtherDisks further;
    private final Consumer<String> exit;
    private final CompletableFuture<String> abandoned = new CompletableFuture<>();

    FirstDiskGuard(DiskParts disk, FurtherDisks further, Consumer<String> exit) {
        this.disk = disk;
        this.further = further;
        this.exit = exit;
    }

    /** Handles a permanent failure of the node or its replica. */
    void failed(String cause) {
        if (further.configured().isEmpty() || !(disk.identity().accepted() || further.haveServed())) {
            exit.accept(cause);
        } else if (abandoned.complete(cause)) {
            LOG.error("{}; the other disks of this process remain in service", cause);
        }
    }

    /** Completes with the cause when the directory stays out of service until the process restarts. */
    CompletableFuture<String> abandoned() {
        return abandoned;
    }

    /** Called once per second by a thread that may block. */
    void check() {
        if (abandoned.isDone()) {
            disk.probe().fail(abandoned.join() + "; correct this, and restart the process");
            return;
        }
        boolean wasInService = disk.probe().inService();
        try {
            disk.probe().check(Path.of(disk.facts().getPath()));
        } catch (IOException e) {
            if (wasInService) {
                LOG.warn("disk {} is out of service: {}", disk.name(), DiskProbe.describe(e));
            }
        }
    }

    Optional<DiskFault> fault() {
        return disk.probe()
                .fault()
                .map(cause -> DiskFault.newBuilder()
                        .setNode(disk.name())
                        .setDisk(disk.facts())
                        .setCause(cause)
                        .build());
    }
}
