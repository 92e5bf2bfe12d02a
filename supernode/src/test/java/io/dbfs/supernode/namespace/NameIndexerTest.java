package io.dbfs.supernode.namespace;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.dbfs.common.Caller;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.machine.KvStore;
import io.dbfs.machine.StateView;
import io.dbfs.machine.memory.LocalGroup;
import io.dbfs.machine.memory.MemoryKvStore;
import io.dbfs.names.HomeChoice;
import io.dbfs.names.SupernodeMachine;
import io.dbfs.names.state.NamesTables.Link;
import io.dbfs.proto.CreateOperation;
import io.dbfs.proto.InodeType;
import io.dbfs.proto.NameIndexRecord;
import io.dbfs.proto.NameOperation;
import io.dbfs.proto.SessionRecord;
import io.dbfs.supernode.group.SupernodeState;
import java.time.Instant;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Names of an earlier release get into the index after an upgrade. */
class NameIndexerTest {
    private static final int NAMES = NameIndexer.NAMES * NameIndexer.COMMANDS + 10;

    private final MemoryKvStore store = new MemoryKvStore();
    private final LocalGroup group =
            new LocalGroup(new SupernodeMachine(), store, () -> Instant.ofEpochSecond(1), FeatureLevel.FIRST);
    private final SupernodeState state = new SupernodeState(group, raftAddress -> "", Caller.ROOT);

    @AfterEach
    void close() {
        group.close();
    }

    @Test
    void anotherLeaderGoesOnWhereTheFirstStopped() {
        state.openSession(SessionRecord.getDefaultInstance()).join();
        for (int i = 0; i < NAMES; i++) {
            make("f" + i);
        }
        NameIndexer first = new NameIndexer(state);
        first.tick();
        assertEquals(NameIndexRecord.getDefaultInstance(), progress(), "not before the upgrade is finalized");

        state.raiseFeatureLevel(FeatureLevel.NEWEST).join();
        first.tick();
        assertEquals(NAMES - 10, progress().getEntries());
        assertFalse(progress().getComplete());
        NameIndexer second = new NameIndexer(state);
        second.tick();
        assertTrue(progress().getComplete());
        assertEquals(NAMES, progress().getEntries());
        assertEquals(
                NAMES,
                state.readHere(names -> names.index().ownedAfter(7, new Link(0, 0, 0), NAMES + 1))
                        .size());

        long before = appliedIndex();
        second.tick();
        assertEquals(before, appliedIndex(), "a complete index costs nothing");
    }

    private NameIndexRecord progress() {
        return state.readHere(names -> names.index().progress());
    }

    private long appliedIndex() {
        try (StateView view = store.view(KvStore.NEWEST)) {
            return view.index();
        }
    }

    private void make(String name) {
        NameOperation operation = NameOperation.newBuilder()
                .setCaller(io.dbfs.proto.Caller.newBuilder().setUid(7))
                .setCreate(CreateOperation.newBuilder()
                        .setParent(1)
                        .setName(ByteString.copyFromUtf8(name))
                        .setType(InodeType.FIFO))
                .build();
        assertTrue(state.execute(operation, HomeChoice.NONE).join().getCreated());
    }
}
