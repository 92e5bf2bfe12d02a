package io.dbfs.supernode.health;

import io.dbfs.proto.ClusterStatus;
import io.dbfs.proto.GetStatusReply;
import io.dbfs.proto.HealthFinding;
import io.dbfs.proto.NodeStatus;
import io.dbfs.proto.SupernodeStatus;
import io.dbfs.proto.SystemEvent;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Derives events from the differences between the leader's successive views of the system. They are not stored. Thread-safe. */
final class EventLog {
    static final int EVENTS_MAX = 1000;

    private final Deque<SystemEvent> events = new ArrayDeque<>();

    /** Null until this process has seen the system as its leader. */
    private @Nullable Set<Fact> facts;

    private Map<String, HealthFinding> findings = Map.of();

    /**
     * Something that is true for a while.
     *
     * @param id distinguishes facts with equal texts
     * @param ended empty if the end is not an event
     */
    private record Fact(String subject, long id, String begun, String ended) {}

    /** Adds the changes since the previous call. */
    synchronized void add(Instant now, GetStatusReply status, List<HealthFinding> found) {
        Set<Fact> current = facts(status);
        Set<Fact> before = facts;
        if (before == null) {
            status.getSupernodesList().stream()
                    .filter(SupernodeStatus::getLeads)
                    .forEach(leader -> add(event(now, "supernode " + leader.getAddress(), "became the leader")));
        } else {
            before.stream()
                    .filter(fact -> !current.contains(fact) && !fact.ended.isEmpty())
                    .forEach(fact -> add(event(now, fact.subject, fact.ended)));
            current.stream()
                    .filter(fact -> !before.contains(fact))
                    .forEach(fact -> add(event(now, fact.subject, fact.begun)));
        }
        facts = current;
        addFindings(now, found);
    }

    private void addFindings(Instant now, List<HealthFinding> found) {
        Map<String, HealthFinding> current = new LinkedHashMap<>();
        found.forEach(finding -> current.put(finding.getCode() + " " + finding.getSubject(), finding));
        findings.forEach((key, finding) -> {
            if (!current.containsKey(key)) {
                add(event(now, finding.getSubject(), "resolved").setCode(finding.getCode()));
            }
        });
        current.forEach((key, finding) -> {
            if (!findings.containsKey(key)) {
                add(event(now, finding.getSubject(), finding.getDetail())
                        .setCode(finding.getCode())
                        .setSeverity(finding.getSeverity()));
            }
        });
        findings = current;
    }

    /** Forgets the previous view, because this process is not the leader and misses changes. */
    synchronized void interrupt() {
        facts = null;
        findings = Map.of();
    }

    private static Set<Fact> facts(GetStatusReply status) {
        Set<Fact> facts = new LinkedHashSet<>();
        status.getSupernodesList()
                .forEach(supernode ->
                        facts.add(new Fact("supernode " + supernode.getAddress(), 0, "was added", "was removed")));
        for (ClusterStatus cluster : status.getClustersList()) {
            long id = cluster.getClusterId();
            for (NodeStatus node : cluster.getNodesList()) {
                String subject = "node " + node.getName();
                facts.add(new Fact(
                        subject, id, "joined cluster " + cluster.getName(), "left cluster " + cluster.getName()));
                if (node.getAddress().equals(cluster.getLeader())) {
                    facts.add(new Fact(subject, id, "became the leader of cluster " + cluster.getName(), ""));
                }
                if (node.getDrains()) {
                    facts.add(new Fact(subject, id, "is being drained", "is no longer being drained"));
                }
                if (node.getMaintenanceUntilMillis() != 0) {
                    facts.add(new Fact(subject, id, "entered maintenance", "left maintenance"));
                }
                if (node.getStopped()) {
                    facts.add(new Fact(subject, id, "was stopped", "is no longer stopped"));
                }
            }
        }
        status.getMountsList()
                .forEach(mount -> facts.add(new Fact(
                        ProcessRules.subject(mount),
                        mount.getSession(),
                        "was mounted",
                        "was unmounted, or its session expired")));
        return facts;
    }

    private static SystemEvent.Builder event(Instant time, String subject, String text) {
        return SystemEvent.newBuilder()
                .setTimeMillis(time.toEpochMilli())
                .setSubject(subject)
                .setText(text);
    }

    private void add(SystemEvent.Builder event) {
        events.addFirst(event.build());
        if (events.size() > EVENTS_MAX) {
            events.removeLast();
        }
    }

    /** Returns the events, the newest first. */
    synchronized List<SystemEvent> list() {
        return List.copyOf(events);
    }
}
