package io.dbfs.machine.changes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.BytesValue;
import com.google.protobuf.Empty;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.machine.Command;
import io.dbfs.machine.KvStore;
import io.dbfs.machine.MessageCommand;
import io.dbfs.machine.Proposal;
import io.dbfs.machine.StateMachine;
import io.dbfs.machine.StateView;
import io.dbfs.machine.Transaction;
import io.dbfs.machine.memory.LocalGroup;
import io.dbfs.machine.memory.MemoryKvStore;
import io.dbfs.proto.Change;
import io.dbfs.proto.ChangeKind;
import io.dbfs.proto.ChangeLogCommand;
import io.dbfs.proto.ChangePosition;
import io.dbfs.proto.ChangeRetention;
import io.dbfs.proto.PinRequest;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class ChangeLogTest {
    private static final ChangeRetention TEN_MINUTES =
            ChangeRetention.newBuilder().setMinutes(10).setBytes(1 << 20).build();

    private Instant now = Instant.parse("2030-01-01T00:00:30Z");
    private final LocalGroup group = new LocalGroup(new Publisher(), new MemoryKvStore(), () -> now);
    private long changes;

    /** Publishes a change with the command's number; an empty command changes nothing visible. */
    private static final class Publisher implements StateMachine {
        @Override
        public Command<?> decode(ByteBuffer encoded) {
            return new MessageCommand<>(MessageCommand.parse(BytesValue.parser(), encoded), Empty.getDefaultInstance());
        }

        @Override
        public <O> O decide(Transaction state, Command<O> command) {
            BytesValue message = (BytesValue) ((MessageCommand<?, ?>) command).message();
            if (!message.getValue().isEmpty()) {
                state.publish(Change.newBuilder()
                        .setKind(ChangeKind.CREATED)
                        .setInode(Long.parseLong(message.getValue().toStringUtf8())));
            }
            return command.typed(Empty.getDefaultInstance());
        }
    }

    @AfterEach
    void close() {
        group.close();
    }

    @Test
    void changesAreReadInOrderFromAnyPosition() {
        List<Long> positions = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            positions.add(newest().getIndex());
            change();
            idle();
            now = now.plusSeconds(37L * (i % 5));
        }

        for (int i = 0; i < positions.size(); i++) {
            assertEquals(LongStream.rangeClosed(i + 1, 100).boxed().toList(), after(positions.get(i)), "from " + i);
        }
        assertEquals(List.of(), after(newest().getIndex()));
    }

    @Test
    void aTimeLeadsToTheFirstChangeFromThenOn() {
        change();
        now = now.plusSeconds(90);
        change();
        change();

        assertEquals(List.of(1L, 2L, 3L), after(at(now.minusSeconds(90))));
        assertEquals(List.of(2L, 3L), after(at(now.minusSeconds(89))));
        assertEquals(List.of(), after(at(now.plusSeconds(1))));
    }

    @Test
    void oldMinutesAreDeletedByAge() {
        retain(TEN_MINUTES);
        change();
        now = now.plus(Duration.ofMinutes(5));
        change();
        now = now.plus(Duration.ofMinutes(6));
        change();

        assertEquals(List.of(2L, 3L), after(oldest()));
    }

    @Test
    void aClockThatJumpsAheadDeletesNothingAndRetentionGoesOnAfterItsCorrection() {
        retain(ChangeRetention.newBuilder().setMinutes(100).setBytes(1 << 20).build());
        change();
        now = now.plus(Duration.ofDays(365));
        change();
        now = now.minus(Duration.ofDays(365)).plusSeconds(90);
        Instant corrected = now;
        change();
        assertEquals(List.of(1L, 2L, 3L), after(oldest()));
        assertEquals(List.of(2L, 3L), after(at(corrected)), "no change since then is missed");

        for (int step = 0; step < 11; step++) {
            now = now.plus(Duration.ofMinutes(10));
            idle();
        }
        change();

        assertEquals(List.of(4L), after(oldest()));
    }

    @Test
    void aTimeIsRefusedOnlyIfChangesSinceThenHaveBeenDeleted() {
        retain(TEN_MINUTES);
        change();
        long deleted = Duration.between(Instant.EPOCH, now).toNanos();
        now = now.plus(Duration.ofHours(1));
        change();

        try (StateView view = group.view(KvStore.NEWEST)) {
            ChangeLogReader log = ChangeLogReader.of(view).orElseThrow();
            assertEquals(
                    Errno.ERANGE,
                    assertThrows(FsException.class, () -> log.requireKeptSince(deleted))
                            .errno());
            log.requireKeptSince(deleted + Duration.ofMinutes(1).toNanos());
        }
    }

    @Test
    void oldMinutesAreDeletedWhenThereAreTooManyBytes() {
        retain(ChangeRetention.newBuilder().setMinutes(1000).setBytes(1000).build());
        for (int i = 0; i < 500; i++) {
            change();
            now = now.plusSeconds(20);
        }

        long kept = after(oldest()).size();
        assertTrue(kept > 10 && kept < 100, "kept: " + kept);
        assertEquals(LongStream.rangeClosed(500 - kept + 1, 500).boxed().toList(), after(oldest()));
    }

    @Test
    void aPinKeepsWhatAConsumerHasNotReadUntilItExpires() {
        retain(TEN_MINUTES);
        change();
        ChangePosition read = newest();
        change();
        group.changeLog(ChangeLogCommand.newBuilder()
                        .setPin(PinRequest.newBuilder()
                                .setName("mirror")
                                .setAfter(read)
                                .setMinutes(60))
                        .build())
                .join();

        now = now.plus(Duration.ofMinutes(30));
        change();
        now = now.plus(Duration.ofMinutes(20));
        change();
        assertEquals(List.of(2L, 3L, 4L), after(read.getIndex()));

        now = now.plus(Duration.ofMinutes(20));
        change();
        now = now.plus(Duration.ofMinutes(1));
        change();
        assertEquals(List.of(5L, 6L), after(oldest()));
    }

    private void retain(ChangeRetention retention) {
        group.changeLog(ChangeLogCommand.newBuilder().setRetention(retention).build())
                .join();
    }

    private void change() {
        propose(Long.toString(++changes));
    }

    private void idle() {
        propose("");
    }

    private void propose(String value) {
        BytesValue message = BytesValue.of(com.google.protobuf.ByteString.copyFromUtf8(value));
        group.propose(Proposal.idempotent(new MessageCommand<>(message, Empty.getDefaultInstance())))
                .join();
    }

    private ChangePosition newest() {
        try (StateView view = group.view(KvStore.NEWEST)) {
            return ChangeLogReader.of(view).orElseThrow().newest();
        }
    }

    private long oldest() {
        try (StateView view = group.view(KvStore.NEWEST)) {
            return ChangeLogReader.of(view).orElseThrow().oldest().getIndex();
        }
    }

    private long at(Instant time) {
        long nanos = Duration.between(Instant.EPOCH, time).toNanos();
        try (StateView view = group.view(KvStore.NEWEST)) {
            return ChangeLogReader.of(view).orElseThrow().at(nanos).getIndex();
        }
    }

    private List<Long> after(long index) {
        List<Long> read = new ArrayList<>();
        try (StateView view = group.view(KvStore.NEWEST)) {
            ChangeLogReader.of(view)
                    .orElseThrow()
                    .read(
                            index,
                            (at, changed) -> read.addAll(
                                    changed.stream().map(Change::getInode).toList()));
        }
        return read;
    }
}
