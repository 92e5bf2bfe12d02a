package io.dbfs.admin.status;

import io.dbfs.proto.HealthFinding;
import io.dbfs.proto.Severity;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A finding of the health checks. The component names are JSON field names: they may be added, but not changed or
 * removed.
 *
 * @param severity "warning" or "error"
 * @param mutedUntil null if it is not muted
 */
public record FindingView(
        String code,
        String severity,
        String subject,
        String detail,
        String remedy,
        String since,
        @Nullable String mutedUntil) {
    public static FindingView of(HealthFinding finding) {
        return new FindingView(
                finding.getCode(),
                finding.getSeverity() == Severity.SEVERITY_ERROR ? "error" : "warning",
                finding.getSubject(),
                finding.getDetail(),
                finding.getRemedy(),
                time(finding.getSinceMillis()),
                finding.getMutedUntilMillis() == 0 ? null : time(finding.getMutedUntilMillis()));
    }

    private static String time(long epochMillis) {
        return Instant.ofEpochMilli(epochMillis).toString();
    }

    boolean isError() {
        return severity.equals("error");
    }

    public Verdict verdict() {
        return isError() ? Verdict.PROBLEM : Verdict.WARNING;
    }
}
