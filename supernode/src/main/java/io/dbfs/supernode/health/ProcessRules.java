package io.dbfs.supernode.health;

import io.dbfs.common.HealthCode;
import io.dbfs.common.config.Quantities;
import io.dbfs.proto.Health;
import io.dbfs.proto.MountStatus;
import io.dbfs.proto.ProcessFigures;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Consumer;

/** Health rules for all processes that report their figures: nodes, mounts and supernode processes. */
final class ProcessRules {
    private static final Duration CLOCK_MAX = Duration.ofSeconds(30);
    /** Certificates are renewed when a third of their 90 days is left. */
    static final Duration CERTIFICATE_MIN = Duration.ofDays(14);

    private static final double DESCRIPTORS_MAX = 0.8;
    private static final double HEAP_MAX = 0.9;

    private ProcessRules() {}

    static void check(HealthInputs system, Consumer<Finding> found) {
        system.status()
                .getClustersList()
                .forEach(cluster -> cluster.getNodesList().stream()
                        .filter(node -> node.getHealth() == Health.HEALTHY)
                        .forEach(node -> check(node.getProcess(), "node " + node.getName(), system.now(), found)));
        system.status()
                .getMountsList()
                .forEach(mount -> check(mount.getProcess(), subject(mount), system.now(), found));
        system.status()
                .getSupernodesList()
                .forEach(supernode ->
                        check(supernode.getProcess(), "supernode " + supernode.getAddress(), system.now(), found));
    }

    static String subject(MountStatus mount) {
        return "mount " + mount.getHost() + ":" + mount.getMountPoint();
    }

    private static void check(ProcessFigures process, String subject, Instant now, Consumer<Finding> found) {
        Duration ahead = Duration.ofMillis(process.getClockAheadMillis());
        if (ahead.abs().compareTo(CLOCK_MAX) > 0) {
            found.accept(new Finding(
                    HealthCode.CLOCK_OFF,
                    subject,
                    Quantities.describeTime(Duration.ofSeconds(ahead.abs().toSeconds()))
                            + (ahead.isNegative() ? " behind" : " ahead")));
        }
        // The process reports this number, so it can be outside the range of an Instant.
        long end = process.getCertificateEndSeconds();
        if (end > 0 && end < now.plus(CERTIFICATE_MIN).getEpochSecond()) {
            found.accept(new Finding(HealthCode.CERTIFICATE_ENDS_SOON, subject, "on " + Instant.ofEpochSecond(end)));
        }
        if (process.getOpenFiles() > process.getOpenFilesMax() * DESCRIPTORS_MAX) {
            found.accept(new Finding(
                    HealthCode.DESCRIPTORS_NEARLY_OUT,
                    subject,
                    process.getOpenFiles() + " of " + process.getOpenFilesMax()));
        }
        if (process.getHeapUsedBytes() > process.getHeapMaxBytes() * HEAP_MAX) {
            found.accept(new Finding(
                    HealthCode.MEMORY_NEARLY_OUT,
                    subject,
                    Quantities.describeBytes(process.getHeapUsedBytes()) + " of "
                            + Quantities.describeBytes(process.getHeapMaxBytes())));
        }
    }
}
