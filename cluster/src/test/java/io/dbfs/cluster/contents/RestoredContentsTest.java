package io.dbfs.cluster.contents;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.cluster.contents.state.ContentsView;
import io.dbfs.machine.KvStore;
import io.dbfs.machine.MessageCommand;
import io.dbfs.machine.Proposal;
import io.dbfs.machine.StateMachine;
import io.dbfs.machine.StateView;
import io.dbfs.machine.memory.LocalGroup;
import io.dbfs.machine.memory.MemoryKvStore;
import io.dbfs.machine.runtime.LogState;
import io.dbfs.machine.runtime.RestoredState;
import io.dbfs.proto.ContentsCommand;
import io.dbfs.proto.FormCluster;
import io.dbfs.proto.InternalOutcome;
import io.dbfs.proto.ReserveChunkIds;
import io.dbfs.proto.VoidChunks;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class RestoredContentsTest {
    private final StateMachine machine = new ContentsMachine();
    private final MemoryKvStore store = new MemoryKvStore();
    private Instant now = Instant.parse("2030-01-01T00:00:00Z");
    private LocalGroup group = new LocalGroup(machine, store, () -> now);

    @BeforeEach
    void restore() {
        run(ContentsCommand.newBuilder().setFormCluster(FormCluster.newBuilder().setClusterUuid("u")));
        reserve();
        RestoredState.complete(machine, store, store.appliedIndex(), 1);
        group = new LocalGroup(machine, store, () -> now);
    }

    @AfterEach
    void close() {
        group.close();
    }

    private InternalOutcome run(ContentsCommand.Builder command) {
        return group.propose(Proposal.idempotent(
                        new MessageCommand<>(command.build(), InternalOutcome.getDefaultInstance())))
                .join();
    }

    private long reserve() {
        return run(ContentsCommand.newBuilder()
                        .setReserveChunkIds(ReserveChunkIds.newBuilder().setCount(100)))
                .getFirstChunkId();
    }

    private long voidBelow(long chunk) {
        run(ContentsCommand.newBuilder().setVoidChunks(VoidChunks.newBuilder().setBelow(chunk)));
        try (StateView view = store.view(KvStore.NEWEST)) {
            return new ContentsView(view).cluster().getVoidBelow();
        }
    }

    @Test
    void chunkIdsGivenAfterTheBackupAreNotGivenAgain() {
        assertTrue(reserve() > StateMachine.RESTORE_GAP);
    }

    @Test
    void aClockThatJumpsAheadDeletesNoUnknownChunks() {
        assertEquals(0, voidBelow(500));
        now = now.plus(Duration.ofDays(365));
        assertEquals(0, voidBelow(500));
    }

    @Test
    void unknownChunksAreKeptForAWeek() {
        assertEquals(0, voidBelow(500));
        Instant end = now.plus(Duration.ofDays(7));
        while (now.isBefore(end)) {
            assertEquals(0, voidBelow(500));
            now = now.plus(LogState.ELAPSED_STEP_MAX);
        }
        assertEquals(500, voidBelow(500));
    }
}
