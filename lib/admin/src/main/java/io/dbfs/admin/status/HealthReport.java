package io.dbfs.admin.status;

import java.util.List;

/**
 * What {@code dbfs health} shows.
 *
 * @param findings errors first
 */
public record HealthReport(List<FindingView> findings) {

    private static final int WARNINGS = 1;
    private static final int ERRORS = 2;

    public HealthReport {
        findings = List.copyOf(findings);
    }

    /** Whether the same things are wrong; figures may differ. */
    public boolean isSame(HealthReport other) {
        return identities().equals(other.identities());
    }

    private List<List<String>> identities() {
        return findings.stream()
                .map(finding -> List.of(finding.code(), finding.subject(), String.valueOf(finding.mutedUntil())))
                .toList();
    }

    /** 0, 1 or 2, by the worst finding that is not muted. */
    public int exitStatus() {
        return findings.stream()
                .filter(finding -> finding.mutedUntil() == null)
                .mapToInt(finding -> finding.isError() ? ERRORS : WARNINGS)
                .max()
                .orElse(0);
    }
}
