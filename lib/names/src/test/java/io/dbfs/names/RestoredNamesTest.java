package io.dbfs.names;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.machine.MessageCommand;
import io.dbfs.machine.Proposal;
import io.dbfs.machine.StateMachine;
import io.dbfs.machine.memory.LocalGroup;
import io.dbfs.machine.memory.MemoryKvStore;
import io.dbfs.machine.runtime.RestoredState;
import io.dbfs.proto.NamesCommand;
import io.dbfs.proto.ReserveInodesCommand;
import io.dbfs.proto.ReservedInodes;
import java.time.Instant;
import org.junit.jupiter.api.Test;

final class RestoredNamesTest {
    private final StateMachine machine = new SupernodeMachine();
    private final MemoryKvStore store = new MemoryKvStore();

    @Test
    void inodesMadeAfterTheBackupAreNotMadeAgain() {
        long last = reserve();
        RestoredState.complete(machine, store, store.appliedIndex(), 1);
        assertTrue(reserve() > last + StateMachine.RESTORE_GAP);
    }

    private long reserve() {
        NamesCommand command = NamesCommand.newBuilder()
                .setReserveInodes(ReserveInodesCommand.newBuilder().setCount(10))
                .build();
        return new LocalGroup(machine, store, () -> Instant.ofEpochSecond(1))
                .propose(Proposal.idempotent(new MessageCommand<>(command, ReservedInodes.getDefaultInstance())))
                .join()
                .getFirst();
    }
}
