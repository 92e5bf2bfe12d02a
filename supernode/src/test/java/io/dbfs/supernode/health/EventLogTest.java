package io.dbfs.supernode.health;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.dbfs.proto.GetStatusReply;
import io.dbfs.proto.HealthFinding;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

final class EventLogTest {
    private final EventLog log = new EventLog();

    private void see(long session, HealthFinding... findings) {
        GetStatusReply.Builder status = GetStatusReply.newBuilder();
        status.addSupernodesBuilder().setAddress("a:7400").setLeads(true);
        status.addMountsBuilder().setSession(session).setHost("web").setMountPoint("/" + session);
        log.add(Instant.EPOCH, status.build(), List.of(findings));
    }

    private List<String> texts() {
        return log.list().stream()
                .map(event -> event.getSubject() + " " + event.getText())
                .toList();
    }

    @Test
    void eachChangeIsListedOnce() {
        HealthFinding dead = HealthFinding.newBuilder()
                .setCode("NODE_DEAD")
                .setSubject("node n1")
                .setDetail("unreachable")
                .build();
        see(1);
        see(1, dead);
        see(1, dead);
        see(2);
        assertEquals(
                List.of(
                        "node n1 resolved",
                        "mount web:/2 was mounted",
                        "mount web:/1 was unmounted, or its session expired",
                        "node n1 unreachable",
                        "supernode a:7400 became the leader"),
                texts());
    }

    @Test
    void changesUnderAnotherLeaderAreNotInvented() {
        see(1);
        log.interrupt();
        see(2);
        assertEquals(Collections.nCopies(2, "supernode a:7400 became the leader"), texts());
    }

    @Test
    void theOldestEventsAreDropped() {
        for (int session = 1; session <= EventLog.EVENTS_MAX; session++) {
            see(session);
        }
        assertEquals(EventLog.EVENTS_MAX, texts().size());
        assertEquals("mount web:/" + EventLog.EVENTS_MAX + " was mounted", texts().get(0));
    }
}
