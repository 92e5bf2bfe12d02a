package io.dbfs.supernode.health;

import io.dbfs.common.HealthCode;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.proto.GetStatusReply;
import io.dbfs.proto.NodeStatus;
import io.dbfs.proto.Protection;
import io.dbfs.proto.SupernodeStatus;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/** Health rules for versions and configuration. */
final class ReleaseRules {
    private static final String SUBJECT = "system";

    private ReleaseRules() {}

    static void check(HealthInputs system, Consumer<Finding> found) {
        GetStatusReply status = system.status();
        Set<String> versions = new TreeSet<>();
        status.getSupernodesList().stream().map(SupernodeStatus::getVersion).forEach(versions::add);
        status.getClustersList().stream()
                .flatMap(cluster -> cluster.getNodesList().stream())
                .map(NodeStatus::getVersion)
                .forEach(versions::add);
        // Processes that have not reported have an empty version.
        versions.remove("");
        if (versions.size() > 1) {
            found.accept(new Finding(HealthCode.VERSIONS_DIFFER, SUBJECT, String.join(", ", versions)));
        } else if (status.getFeatureLevel() < FeatureLevel.NEWEST) {
            found.accept(new Finding(
                    HealthCode.UPGRADE_NOT_FINALIZED,
                    SUBJECT,
                    "feature level " + status.getFeatureLevel() + " of " + FeatureLevel.NEWEST));
        }
        if (status.getProtection() == Protection.PROTECTION_OPTIONAL) {
            found.accept(new Finding(HealthCode.SECURITY_OPTIONAL, SUBJECT, "certificates are optional"));
        } else if (status.getProtection() == Protection.PROTECTION_OFF && !system.isLocal()) {
            found.accept(new Finding(HealthCode.SECURITY_OFF, SUBJECT, "there are no certificates"));
        }
    }
}
