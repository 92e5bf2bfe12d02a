package io.dbfs.supernode.health;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.dbfs.common.HealthCode;
import io.dbfs.proto.FindingMute;
import io.dbfs.proto.GetStatusReply;
import io.dbfs.proto.HealthFinding;
import io.dbfs.proto.SystemEvent;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Tracks the current health findings on the leader, and when each first appeared. Thread-safe. */
public final class HealthMonitor {
    private static final Comparator<HealthFinding> WORST_FIRST = Comparator.comparing(HealthFinding::getSeverity)
            .reversed()
            .thenComparing(HealthFinding::getCode)
            .thenComparing(HealthFinding::getSubject);

    private final Supplier<Optional<HealthInputs>> system;
    private final List<HealthRule> rules;

    @GuardedBy("this")
    private Map<Key, Instant> since = Map.of();

    private volatile List<HealthFinding> findings = List.of();

    private volatile Optional<GetStatusReply> checked = Optional.empty();
    private final EventLog events = new EventLog();

    private record Key(HealthCode code, String subject) {}

    /** @param system collects the inputs; empty while this process does not lead, or does not know the system yet */
    public HealthMonitor(Supplier<Optional<HealthInputs>> system) {
        this(system, HealthRules.ALL);
    }

    HealthMonitor(Supplier<Optional<HealthInputs>> system, List<HealthRule> rules) {
        this.system = system;
        this.rules = rules;
    }

    /**
     * Returns all findings, including muted ones, errors first. They are at most a second old, and empty on a follower.
     */
    public List<HealthFinding> findings() {
        return findings;
    }

    /** Returns the changes that the checks have seen, the newest first. */
    List<SystemEvent> events() {
        return events.list();
    }

    /** Returns the status that the last check saw; empty if this process is not the leader or does not know the system yet. */
    public Optional<GetStatusReply> checkedStatus() {
        return checked;
    }

    /** Checks everything again; called once a second, and after a change of the mutes. */
    public synchronized void check() {
        Optional<HealthInputs> now = system.get();
        checked = now.map(HealthInputs::status);
        if (now.isEmpty()) {
            events.interrupt();
            since = Map.of();
            findings = List.of();
            return;
        }
        HealthInputs inputs = now.get();
        Map<Key, Instant> before = since;
        Map<Key, Instant> present = new HashMap<>();
        List<HealthFinding> reported = new ArrayList<>();
        for (HealthRule rule : rules) {
            rule.check(inputs, finding -> {
                Key key = new Key(finding.code(), finding.subject());
                Instant began = before.getOrDefault(key, inputs.now());
                present.put(key, began);
                if (!began.plus(finding.code().gracePeriod()).isAfter(inputs.now())) {
                    reported.add(describe(finding, began, inputs));
                }
            });
        }
        since = present;
        reported.sort(WORST_FIRST);
        findings = List.copyOf(reported);
        events.add(inputs.now(), inputs.status(), findings);
    }

    private static HealthFinding describe(Finding finding, Instant began, HealthInputs inputs) {
        HealthCode code = finding.code();
        return HealthFinding.newBuilder()
                .setCode(code.name())
                .setSeverity(code.severity())
                .setSubject(finding.subject())
                .setDetail(finding.detail())
                .setRemedy(code.remedyFor(finding.subject()))
                .setSinceMillis(began.toEpochMilli())
                .setMutedUntilMillis(mutedUntil(finding, inputs))
                .build();
    }

    /** 0: it is not muted. */
    private static long mutedUntil(Finding finding, HealthInputs inputs) {
        long now = inputs.now().toEpochMilli();
        return inputs.mutes().stream()
                .filter(mute -> mute.getUntilMillis() > now && covers(mute, finding))
                .mapToLong(FindingMute::getUntilMillis)
                .max()
                .orElse(0);
    }

    /** A subject may be given without its kind. */
    private static boolean covers(FindingMute mute, Finding finding) {
        String subject = mute.getSubject();
        return mute.getCode().equals(finding.code().name())
                && (subject.isEmpty()
                        || finding.subject().equals(subject)
                        || finding.subject().endsWith(" " + subject));
    }
}
