package io.dbfs.supernode.health;

import io.dbfs.common.HealthCode;
import io.dbfs.common.config.Quantities;
import io.dbfs.common.text.Quoting;
import io.dbfs.names.state.QuotaTable;
import io.dbfs.proto.MountStatus;
import io.dbfs.proto.ProcessFigures;
import io.dbfs.proto.QuotaSettings;
import io.dbfs.proto.QuotaSummary;
import io.dbfs.proto.QuotaUsage;
import io.dbfs.supernode.quota.QuotaMonitor;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Health rules for quotas. */
final class QuotaRules {
    private QuotaRules() {}

    static void check(HealthInputs system, Consumer<Finding> found) {
        QuotaSummary quotas = system.status().getQuotas();
        QuotaSettings settings = quotas.getSettings();
        if (settings.getDirectories() + settings.getUsers() + settings.getGroups() == 0) {
            return;
        }
        if (!quotas.getCounted()) {
            found.accept(new Finding(HealthCode.QUOTAS_NOT_ENFORCED, "quotas", "the supernode is counting the usage"));
        }
        for (MountStatus mount : system.status().getMountsList()) {
            // Only a mount that has sent a heartbeat has said which release it runs.
            if (!mount.hasQuotaRevision() && !mount.getProcess().equals(ProcessFigures.getDefaultInstance())) {
                found.accept(new Finding(
                        HealthCode.QUOTAS_NOT_ENFORCED,
                        "mount " + mount.getHost() + ":" + mount.getMountPoint(),
                        "runs " + mount.getVersion()));
            }
        }
        quotas.getNearlyFullList()
                .forEach(usage -> found.accept(new Finding(
                        HealthCode.QUOTA_NEARLY_FULL,
                        "quota " + Quoting.line(QuotaMonitor.name(usage)),
                        describe(usage))));
    }

    private static String describe(QuotaUsage usage) {
        List<String> parts = new ArrayList<>();
        if (usage.getQuota().getBytes() != 0) {
            parts.add(Quantities.describeBytes(QuotaTable.usedBytes(usage.getUsed())) + " of "
                    + Quantities.describeBytes(usage.getQuota().getBytes()));
        }
        if (usage.getQuota().getInodes() != 0) {
            parts.add(QuotaTable.usedInodes(usage.getUsed()) + " of "
                    + usage.getQuota().getInodes() + " inodes");
        }
        return String.join(", ", parts);
    }
}
