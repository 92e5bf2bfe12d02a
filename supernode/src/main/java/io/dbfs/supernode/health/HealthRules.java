package io.dbfs.supernode.health;

import java.util.List;

/** All rules. */
final class HealthRules {
    static final List<HealthRule> ALL = List.of(
            ClusterRules::check,
            MirrorRules::check,
            NodeRules::check,
            ProcessRules::check,
            UnrenewedCertificates::check,
            MountRules::check,
            SupernodeRules::check,
            EncryptionRules::check,
            SnapshotRules::check,
            ContentBackupRules::check,
            QuotaRules::check,
            ReleaseRules::check);

    private HealthRules() {}
}
