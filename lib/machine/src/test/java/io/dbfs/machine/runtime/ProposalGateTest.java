package io.dbfs.machine.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.dbfs.machine.Proposal;
import io.dbfs.machine.memory.BytesMachine;
import io.dbfs.proto.Cut;
import io.dbfs.proto.HistoryCommand;
import io.dbfs.proto.PrepareCut;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ProposalGateTest {
    private final List<Long> delays = new ArrayList<>();
    private final List<Runnable> timers = new ArrayList<>();
    private final List<String> log = new ArrayList<>();
    private final ProposalGate gate = new ProposalGate(millis -> {
        delays.add(millis);
        return timers::add;
    });

    @Test
    void proposalsWaitFromThePreparationToTheCutAndKeepTheirOrder() {
        propose("a");
        prepare(200);
        propose("b");
        propose("c");
        assertEquals(List.of("a", "prepare"), log);
        gate.submit(
                new HistoryEntry(
                        0,
                        HistoryCommand.newBuilder()
                                .setCut(Cut.getDefaultInstance())
                                .build()),
                () -> log.add("cut"));
        propose("d");
        assertEquals(List.of("a", "prepare", "cut", "b", "c", "d"), log);
    }

    @Test
    void theGateReopensByItselfButNotForTheTimerOfAnEarlierPreparation() {
        prepare(200);
        propose("a");
        prepare(-1);
        propose("b");
        timers.get(0).run();
        assertEquals(List.of("prepare", "a", "prepare"), log);
        timers.get(1).run();
        assertEquals(List.of("prepare", "a", "prepare", "b"), log);
        assertEquals(List.of(200L, 2000L), delays);
    }

    private void propose(String name) {
        gate.submit(new CommandEntry<>(0, Proposal.idempotent(BytesMachine.command(name))), () -> log.add(name));
    }

    private void prepare(int holdMillis) {
        HistoryCommand command = HistoryCommand.newBuilder()
                .setPrepare(PrepareCut.newBuilder().setHoldMillis(holdMillis))
                .build();
        gate.submit(new HistoryEntry(0, command), () -> log.add("prepare"));
    }
}
