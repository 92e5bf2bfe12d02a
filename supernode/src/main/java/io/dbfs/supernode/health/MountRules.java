package io.dbfs.supernode.health;

import io.dbfs.common.HealthCode;
import io.dbfs.proto.DaemonRestarts;
import io.dbfs.proto.MountStatus;
import io.dbfs.proto.NodeStatus;
import io.dbfs.proto.SlowMount;
import io.dbfs.proto.SlowOperation;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Health rules for mounts and their slow operations. */
final class MountRules {
    private static final Duration SILENT_MAX = Duration.ofSeconds(10);
    private static final Duration CRASH_SHOWN = Duration.ofHours(1);
    private static final Duration STALLED_MIN = Duration.ofSeconds(30);
    private static final Duration SLOW_MIN = Duration.ofSeconds(5);

    private MountRules() {}

    static void check(HealthInputs system, Consumer<Finding> found) {
        for (MountStatus mount : system.status().getMountsList()) {
            if (mount.getSilentMillis() > SILENT_MAX.toMillis()) {
                found.accept(new Finding(
                        HealthCode.MOUNT_SILENT,
                        ProcessRules.subject(mount),
                        "unreachable for " + mount.getSilentMillis() / 1000 + " s"));
            }
            DaemonRestarts restarts = mount.getRestarts();
            if (restarts.getCrashes() > 0 && restarts.getMillisSinceCrash() < CRASH_SHOWN.toMillis()) {
                found.accept(new Finding(
                        HealthCode.MOUNT_RESTARTED,
                        ProcessRules.subject(mount),
                        "its daemon has crashed "
                                + (restarts.getCrashes() == 1 ? "once" : restarts.getCrashes() + " times")
                                + " since it was mounted"));
            }
        }
        for (SlowMount mount : system.slow()) {
            long stalled = mount.getOperationsList().stream()
                    .filter(operation -> !isForLock(operation) && operation.getWaitingMillis() > STALLED_MIN.toMillis())
                    .count();
            if (stalled > 0) {
                found.accept(new Finding(
                        HealthCode.MOUNT_STALLED,
                        "mount " + mount.getHost() + ":" + mount.getMountPoint(),
                        stalled + " operations"));
            }
        }
        missingMounts(system, found);
        slowNodes(system, found);
        system.recovered()
                .forEach(directory -> found.accept(new Finding(
                        HealthCode.FILES_RECOVERED,
                        "directory " + directory.getPath(),
                        "contains files of user " + Integer.toUnsignedString(directory.getOwner()))));
    }

    private static void missingMounts(HealthInputs system, Consumer<Finding> found) {
        Set<String> connected = system.status().getMountsList().stream()
                .map(ProcessRules::subject)
                .collect(Collectors.toSet());
        system.expectedMounts().stream()
                .map(mount -> "mount " + mount.getHost() + ":" + mount.getMountPoint())
                .distinct()
                .filter(subject -> !connected.contains(subject))
                .forEach(subject -> found.accept(new Finding(
                        HealthCode.MOUNT_MISSING, subject, "not mounted, or still waiting for the servers")));
    }

    /** A program may have a lock for as long as it likes. */
    private static boolean isForLock(SlowOperation operation) {
        return WaitTarget.of(operation).isLock();
    }

    private static void slowNodes(HealthInputs system, Consumer<Finding> found) {
        List<WaitTarget> slow = system.slow().stream()
                .flatMap(mount -> mount.getOperationsList().stream())
                .filter(operation -> operation.getWaitingMillis() > SLOW_MIN.toMillis())
                .map(WaitTarget::of)
                .toList();
        Map<String, Long> waiting = new LinkedHashMap<>();
        system.status().getClustersList().forEach(cluster -> {
            for (NodeStatus node : cluster.getNodesList()) {
                long count = slow.stream()
                        .filter(target -> target.nodes().contains(node.getAddress()))
                        .count();
                if (count > 0) {
                    waiting.put(node.getName(), count);
                }
            }
        });
        waiting.forEach((node, count) ->
                found.accept(new Finding(HealthCode.NODE_SLOW, "node " + node, count + " operations are waiting")));
    }
}
