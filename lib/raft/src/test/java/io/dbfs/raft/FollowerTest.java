package io.dbfs.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.Empty;
import com.google.protobuf.Int64Value;
import io.dbfs.common.Errno;
import io.dbfs.machine.Command;
import io.dbfs.machine.KvStore;
import io.dbfs.machine.MessageCommand;
import io.dbfs.machine.Proposal;
import io.dbfs.machine.StateMachine;
import io.dbfs.machine.StateView;
import io.dbfs.machine.Transaction;
import io.dbfs.machine.changes.ChangeLogReader;
import io.dbfs.machine.memory.LocalGroup;
import io.dbfs.machine.memory.MemoryKvStore;
import io.dbfs.proto.Change;
import io.dbfs.proto.ChangeKind;
import io.dbfs.proto.ChangeLogCommand;
import io.dbfs.proto.ChangePosition;
import io.dbfs.proto.ChangeRetention;
import io.dbfs.proto.FollowReply;
import io.dbfs.proto.FollowRequest;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class FollowerTest {
    private static final int ROUNDS_OF_A_MINUTE = 6000;

    private Instant now = Instant.parse("2030-01-01T00:00:00Z");
    private final LocalGroup group = new LocalGroup(new Publisher(), new MemoryKvStore(), () -> now);
    private final ReplyRecorder client = new ReplyRecorder();

    /** A positive number is published as a change; others change nothing visible. */
    private static final class Publisher implements StateMachine {
        @Override
        public Command<?> decode(ByteBuffer encoded) {
            return new MessageCommand<>(MessageCommand.parse(Int64Value.parser(), encoded), Empty.getDefaultInstance());
        }

        @Override
        public <O> O decide(Transaction state, Command<O> command) {
            long number = ((Int64Value) ((MessageCommand<?, ?>) command).message()).getValue();
            if (number > 0) {
                ChangeKind kind = number % 2 == 0 ? ChangeKind.CREATED : ChangeKind.UNLINKED;
                state.publish(Change.newBuilder().setKind(kind).setInode(number));
            }
            return command.typed(Empty.getDefaultInstance());
        }
    }

    @AfterEach
    void close() {
        group.close();
    }

    @Test
    void onlyTheKindsAskedForAreTold() {
        Follower follower = new Follower(
                FollowRequest.newBuilder()
                        .setOldest(true)
                        .addKinds(ChangeKind.CREATED)
                        .build(),
                client);
        for (int number = 1; number <= 10; number++) {
            propose(number);
        }

        round(follower);

        assertEquals(
                List.of(2L, 4L, 6L, 8L, 10L),
                client.replies.stream()
                        .flatMap(reply -> reply.getChangesList().stream())
                        .map(Change::getInode)
                        .toList());
    }

    @Test
    void aReaderGetsChangesTogetherAfterItsInterval() {
        Follower follower =
                new Follower(FollowRequest.newBuilder().setIntervalMillis(50).build(), client);
        round(follower);
        assertEquals(1, client.replies.size());

        for (int number = 1; number < 10; number++) {
            propose(number);
            round(follower);
        }

        assertEquals(2, client.replies.size());
        assertEquals(5, client.replies.get(1).getChangesCount());
    }

    @Test
    void whileNothingHappensThePositionIsToldOnceAMinute() {
        Follower follower = new Follower(FollowRequest.getDefaultInstance(), client);
        round(follower);
        assertEquals(1, client.replies.size());

        for (int i = 0; i < ROUNDS_OF_A_MINUTE; i++) {
            propose(0);
            round(follower);
        }

        assertEquals(2, client.replies.size());
        FollowReply last = client.replies.get(1);
        assertTrue(last.getPosition().getIndex()
                > client.replies.get(0).getPosition().getIndex());
        assertEquals(0, last.getChangesCount());
    }

    @Test
    void aPositionWhoseChangesAreGoneIsRefusedWithTheOldest() {
        propose(1);
        ChangePosition old = newest();
        group.changeLog(ChangeLogCommand.newBuilder()
                        .setRetention(ChangeRetention.newBuilder().setMinutes(1).setBytes(1 << 20))
                        .build())
                .join();
        for (int number = 2; number < 6; number++) {
            now = now.plus(Duration.ofMinutes(2));
            propose(number);
        }

        round(new Follower(FollowRequest.newBuilder().setAfter(old).build(), client));

        FollowReply reply = client.replies.get(0);
        assertEquals(Errno.ERANGE.code(), reply.getRefusal().getErrno());
        assertTrue(reply.getPosition().getIndex() > old.getIndex(), reply.toString());
        assertTrue(client.isCompleted);
    }

    @Test
    void aPositionOfAnotherLogIsRefused() {
        ChangePosition other =
                newest().toBuilder().setLogId(newest().getLogId() + 1).build();

        round(new Follower(FollowRequest.newBuilder().setAfter(other).build(), client));

        assertEquals(Errno.ESTALE.code(), client.replies.get(0).getRefusal().getErrno());
    }

    private void propose(long number) {
        group.propose(Proposal.idempotent(new MessageCommand<>(Int64Value.of(number), Empty.getDefaultInstance())))
                .join();
    }

    private ChangePosition newest() {
        try (StateView view = group.view(KvStore.NEWEST)) {
            return ChangeLogReader.of(view).orElseThrow().newest();
        }
    }

    private void round(Follower follower) {
        if (follower.isDue(1)) {
            try (StateView view = group.view(KvStore.NEWEST)) {
                follower.send(ChangeLogReader.of(view).orElseThrow());
            }
        }
    }
}
