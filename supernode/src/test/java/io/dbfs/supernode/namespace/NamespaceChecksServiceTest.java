package io.dbfs.supernode.namespace;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.common.Caller;
import io.dbfs.common.InodeId;
import io.dbfs.machine.memory.LocalGroup;
import io.dbfs.machine.memory.MemoryKvStore;
import io.dbfs.names.SupernodeMachine;
import io.dbfs.proto.RollbackStatus;
import io.dbfs.supernode.group.SupernodeState;
import java.time.InstantSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class NamespaceChecksServiceTest {
    private final LocalGroup group =
            new LocalGroup(new SupernodeMachine(), new MemoryKvStore(), InstantSource.system());
    private final SupernodeState state = new SupernodeState(group, raft -> raft, Caller.ROOT);

    @AfterEach
    void close() {
        group.close();
    }

    @Test
    void aMissingInodeCountsAsDeletedOnlyIfItsIdWasIssuedAndNoRollbackIsOpen() {
        RollbackStatus none = RollbackStatus.getDefaultInstance();
        assertFalse(isDeleted(none));
        state.skipInodes(1000).join();
        assertTrue(isDeleted(none));
        assertFalse(isDeleted(RollbackStatus.newBuilder().setSuspected(true).build()));
        assertFalse(isDeleted(RollbackStatus.newBuilder().setLostUntilNanos(1).build()));
    }

    private boolean isDeleted(RollbackStatus rollback) {
        return state.readHere(names -> MissedDeletions.isDeleted(names, rollback, new InodeId(500)));
    }
}
