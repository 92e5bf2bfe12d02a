package io.dbfs.cli.health;

import io.dbfs.cli.progress.Verdict;
import io.dbfs.cli.system.FindingView;
import io.dbfs.cli.system.Replicas;
import io.dbfs.cli.system.SystemAccess;
import io.dbfs.common.config.Quantities;
import io.dbfs.common.refusal.Refusals;
import io.dbfs.daemon.process.CommandFailure;
import io.dbfs.daemon.process.ExitCode;
import io.dbfs.proto.GetFindingsReply;
import io.dbfs.proto.GetFindingsRequest;
import io.dbfs.proto.GetStatusReply;
import io.dbfs.proto.HealthChecksGrpc;
import io.dbfs.proto.HealthFinding;
import io.dbfs.supernode.health.HealthCode;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import picocli.CommandLine.Help.Ansi;

/**
 * What {@code dbfs health} shows.
 *
 * @param findings errors first
 */
record HealthReport(List<FindingView> findings) {
    /** All nodes have reported to a new leader after this time, or are silent. */
    private static final int PARTIAL_SECONDS_MAX = 15;

    private static final Duration SECOND = Duration.ofSeconds(1);

    private static final int WARNINGS = 1;
    private static final int ERRORS = 2;

    HealthReport {
        findings = List.copyOf(findings);
    }

    /**
     * From the leader, once all nodes have reported to it. Without a leader that is what is wrong.
     *
     * @throws CommandFailure if no process of the supernode answers
     */
    static HealthReport ask(SystemAccess access) {
        try {
            GetFindingsReply reply = request(access);
            for (int second = 0;
                    reply.getPartial() && second < PARTIAL_SECONDS_MAX && SystemAccess.pause(SECOND);
                    second++) {
                reply = request(access);
            }
            if (reply.getPartial()) {
                throw CommandFailure.unavailable(
                        "the supernode leader was just elected and is still collecting reports; try again");
            }
            return new HealthReport(
                    reply.getFindingsList().stream().map(FindingView::of).toList());
        } catch (CommandFailure failure) {
            if (failure.exitCode() != ExitCode.UNAVAILABLE) {
                throw failure;
            }
            return withoutLeader(access.status(), failure);
        }
    }

    private static GetFindingsReply request(SystemAccess access) {
        return access.supernode(
                calls -> calls.call(HealthChecksGrpc.getGetFindingsMethod(), GetFindingsRequest.getDefaultInstance()));
    }

    private static HealthReport withoutLeader(GetStatusReply status, CommandFailure failure) {
        if (!Refusals.refused(status.getRefusal())) {
            throw failure;
        }
        HealthCode code = HealthCode.SUPERNODE_WITHOUT_LEADER;
        List<String> idle = Replicas.notRunning(status);
        long age = status.getStateAgeMillis();
        return new HealthReport(List.of(FindingView.of(HealthFinding.newBuilder()
                .setCode(code.name())
                .setSeverity(code.severity())
                .setSubject("supernode")
                .setDetail(idle.isEmpty() ? "no process is the leader" : String.join("; ", idle))
                .setRemedy(code.remedy())
                .setSinceMillis(Instant.now().toEpochMilli() - age)
                .build())));
    }

    /** Whether the same things are wrong; figures may differ. */
    boolean isSame(HealthReport other) {
        return identities().equals(other.identities());
    }

    private List<List<String>> identities() {
        return findings.stream()
                .map(finding -> List.of(finding.code(), finding.subject(), String.valueOf(finding.mutedUntil())))
                .toList();
    }

    /** 0, 1 or 2, by the worst finding that is not muted. */
    int exitStatus() {
        return findings.stream()
                .filter(finding -> finding.mutedUntil() == null)
                .mapToInt(finding -> finding.isError() ? ERRORS : WARNINGS)
                .max()
                .orElse(0);
    }

    /** Two lines for each finding. */
    String text(Instant now, Ansi colours) {
        return findings.isEmpty()
                ? Verdict.OK.paint("no problems found", colours).toString()
                : findings.stream().map(finding -> text(finding, now, colours)).collect(Collectors.joining("\n"));
    }

    private static String text(FindingView finding, Instant now, Ansi colours) {
        Duration age = Duration.between(Instant.parse(finding.since()), now);
        return String.format(
                Locale.ROOT,
                "%s  %s  %s: %s (for %s%s)%n         %s",
                finding.verdict()
                        .paint(
                                String.format(
                                        Locale.ROOT, "%-7s", finding.severity().toUpperCase(Locale.ROOT)),
                                colours),
                finding.code(),
                finding.subject(),
                finding.detail(),
                Quantities.describeTime(Duration.ofSeconds(Math.max(0, age.toSeconds()))),
                finding.mutedUntil() == null ? "" : ", muted until " + finding.mutedUntil(),
                finding.remedy());
    }
}
