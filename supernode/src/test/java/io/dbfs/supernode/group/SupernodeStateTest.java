package io.dbfs.supernode.group;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.dbfs.common.Caller;
import io.dbfs.common.InodeId;
import io.dbfs.machine.memory.LocalGroup;
import io.dbfs.machine.memory.MemoryKvStore;
import io.dbfs.names.SupernodeMachine;
import io.dbfs.proto.Inode;
import io.dbfs.proto.SessionRecord;
import java.time.Instant;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class SupernodeStateTest {
    private final LocalGroup group =
            new LocalGroup(new SupernodeMachine(), new MemoryKvStore(), () -> Instant.ofEpochSecond(1));

    @AfterEach
    void close() {
        group.close();
    }

    @Test
    void theRootDirectoryBelongsToWhoCreatedTheNamespace() {
        openSession(new Caller(1000, 100, 0));
        assertRootOwner(1000, 100);
        // As if another user started it later.
        openSession(Caller.ROOT);
        assertRootOwner(1000, 100);
    }

    private void openSession(Caller rootOwner) {
        new SupernodeState(group, raftAddress -> "", rootOwner)
                .openSession(SessionRecord.getDefaultInstance())
                .join();
    }

    private void assertRootOwner(int uid, int gid) {
        Inode root = new SupernodeState(group, raftAddress -> "", Caller.ROOT)
                .readHere(names -> names.inode(InodeId.ROOT))
                .orElseThrow();
        assertEquals(uid, root.getUid());
        assertEquals(gid, root.getGid());
    }
}
