package io.dbfs.admin.status;

import java.util.List;

/**
 * The report that {@code dbfs health} shows.
 *
 * @param findings errors first
 */
public record HealthReport(List<FindingView> findings) {

    private static final int WARNINGS = 1;
    private static final int ERRORS = 2;

    public HealthReport {
        findings = List.copyOf(findings);
    }

    /** Returns whether both reports have the same findings, ignoring their figures. */
    public boolean isSame(HealthReport other) {
        return identities().equals(other.identities());
    }

    private List<List<String>> identities() {
        return findings.stream()
                .map(finding -> List.of(finding.code(), finding.subject(), String.valueOf(finding.mutedUntil())))
                .toList();
    }

    /** Returns 0, 1 or 2, depending on the worst finding that is not muted. */
    public int exitStatus() {
        return findings.stream()
                .filter(finding -> finding.mutedUntil() == null)
                .mapToInt(finding -> finding.isError() ? ERRORS : WARNINGS)
                .max()
                .orElse(0);
    }
}
