package io.dbfs.cluster.leader;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.cluster.contents.ContentsMachine;
import io.dbfs.cluster.member.ContentsGroup;
import io.dbfs.cluster.member.LeaderCommands;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.machine.memory.LocalGroup;
import io.dbfs.machine.memory.MemoryKvStore;
import io.dbfs.proto.ClusterDuty;
import io.dbfs.proto.CommitOperation;
import io.dbfs.proto.ContentsOperation;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class CopiedChangesTest {
    private static final ClusterDuty AWAITS = ClusterDuty.newBuilder()
            .setEpoch(1)
            .setServes(true)
            .setAwaitsCopies(true)
            .build();
    private static final long LATE_NANOS = 5_000_000_000L;

    private final LocalGroup local =
            new LocalGroup(new ContentsMachine(), new MemoryKvStore(), () -> Instant.ofEpochSecond(1));
    private long nanos;
    private final ContentsGroup group = new ContentsGroup(local, () -> nanos);
    private final CopiedChanges changes = new CopiedChanges(group, () -> nanos);

    @BeforeEach
    void serve() {
        follow(AWAITS);
        changes.copied(0);
    }

    @AfterEach
    void close() {
        local.close();
    }

    @Test
    void aReplyWaitsUntilItsChangeIsCopied() {
        long index = write();
        CompletableFuture<Void> reply = changes.await();
        changes.copied(index - 1);
        assertFalse(reply.isDone());
        changes.copied(index);
        assertTrue(reply.isDone());
        assertTrue(changes.await().isDone());
    }

    @Test
    void whenCopiesAreNotAwaitedAnyMoreTheReplyIsGiven() {
        write();
        CompletableFuture<Void> reply = changes.await();
        nanos = LATE_NANOS;
        assertTrue(changes.areLate());
        follow(AWAITS.toBuilder().setAwaitsCopies(false).build());
        assertTrue(reply.isDone() && !reply.isCompletedExceptionally());
        assertFalse(changes.areLate());
    }

    @Test
    void whenTheOtherClusterServesNothingIsAcknowledged() {
        write();
        CompletableFuture<Void> reply = changes.await();
        follow(ClusterDuty.newBuilder().setEpoch(2).setCopies("other").build());
        assertTrue(reply.isCompletedExceptionally());
    }

    private void follow(ClusterDuty duty) {
        assertTrue(group.propose(LeaderCommands.duty(duty, FeatureLevel.NEWEST))
                .join()
                .isInitialized());
        group.serving().reset();
        group.serving().renew(duty.toBuilder().setLeaseMillis(60_000).build(), nanos);
        changes.reset();
    }

    /** Changes a file; returns the index of that in the log. */
    private long write() {
        ContentsOperation operation = ContentsOperation.newBuilder()
                .setCommit(CommitOperation.newBuilder().setInode(7).setMinSize(1))
                .build();
        assertTrue(group.execute(operation).join().getAttributes().getExists());
        return group.readNow(view -> view.lastChange(0));
    }
}
