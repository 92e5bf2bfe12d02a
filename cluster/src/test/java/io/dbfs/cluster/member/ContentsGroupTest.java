package io.dbfs.cluster.member;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.dbfs.cluster.contents.ContentsMachine;
import io.dbfs.common.Errno;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.machine.memory.LocalGroup;
import io.dbfs.machine.memory.MemoryKvStore;
import io.dbfs.proto.ContentsCommand;
import io.dbfs.proto.InternalOutcome;
import io.dbfs.proto.NodeState;
import io.dbfs.proto.ReserveChunkIds;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Commands that are proposed together. */
final class ContentsGroupTest {
    private static final ContentsCommand RESERVE = ContentsCommand.newBuilder()
            .setReserveChunkIds(ReserveChunkIds.newBuilder().setCount(10))
            .build();
    /** Refused: there is no such node. */
    private static final ContentsCommand REFUSED = LeaderCommands.setState(7, NodeState.GONE);

    private final MemoryKvStore store = new MemoryKvStore();

    @Test
    void areOneLogEntryWithAnOutcomeForEach() {
        assertEquals(1, entries(FeatureLevel.LOCAL_DECISIONS, List.of(RESERVE, REFUSED, RESERVE)));
    }

    @Test
    void areSingleEntriesWhileMembersMayNotKnowBatches() {
        assertEquals(3, entries(FeatureLevel.FIRST, List.of(RESERVE, REFUSED, RESERVE)));
    }

    @Test
    void areSingleEntriesWhenThereAreTooManyForOne() {
        try (LocalGroup group = group(FeatureLevel.LOCAL_DECISIONS)) {
            long before = store.appliedIndex();
            new ContentsGroup(group).propose(Collections.nCopies(101, RESERVE)).forEach(CompletableFuture::join);
            assertEquals(101, store.appliedIndex() - before);
        }
    }

    /** Number of log entries; checks the outcomes. */
    private long entries(int level, List<ContentsCommand> commands) {
        try (LocalGroup group = group(level)) {
            long before = store.appliedIndex();
            List<InternalOutcome> outcomes = new ContentsGroup(group)
                    .propose(commands).stream().map(CompletableFuture::join).toList();
            assertEquals(0, outcomes.get(0).getFirstChunkId());
            assertEquals(
                    Optional.of(Errno.ESTALE),
                    Errno.ofCode(outcomes.get(1).getRefusal().getErrno()));
            assertEquals(10, outcomes.get(2).getFirstChunkId());
            return store.appliedIndex() - before;
        }
    }

    private LocalGroup group(int level) {
        return new LocalGroup(new ContentsMachine(), store, () -> Instant.ofEpochSecond(1), level);
    }
}
