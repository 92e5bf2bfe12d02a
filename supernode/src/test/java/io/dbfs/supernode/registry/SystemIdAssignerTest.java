package io.dbfs.supernode.registry;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.dbfs.common.Caller;
import io.dbfs.common.security.SystemIdentity;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.machine.memory.LocalGroup;
import io.dbfs.machine.memory.MemoryKvStore;
import io.dbfs.names.SupernodeMachine;
import io.dbfs.supernode.group.SupernodeState;
import io.dbfs.testing.Await;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;

final class SystemIdAssignerTest {
    private final LocalGroup group =
            new LocalGroup(new SupernodeMachine(), new MemoryKvStore(), InstantSource.system());
    private final SupernodeState state = new SupernodeState(group, raft -> raft, Caller.ROOT);

    @AfterEach
    void close() {
        group.close();
    }

    @Test
    void aNewNamespaceRefusesClientsOfOtherSystemsWhileItsIdIsBeingAssigned() {
        SystemIdentity identity = new SystemIdentity();
        List<Boolean> refused = new ArrayList<>();
        state.raiseFeatureLevel(FeatureLevel.NEWEST).join();

        new SystemIdAssigner(
                        state,
                        identity,
                        () -> {
                            refused.add(identity.isNew());
                            return new UUID(1, 2);
                        },
                        Assertions::fail)
                .create();

        assertEquals(List.of(true), refused);
        Await.until("the ID is assigned", () -> !identity.isNew());
        assertEquals(new UUID(1, 2).toString(), identity.id());
    }
}
