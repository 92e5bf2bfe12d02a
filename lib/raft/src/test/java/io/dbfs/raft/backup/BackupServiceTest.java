package io.dbfs.raft.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.dbfs.common.Errno;
import io.dbfs.machine.Proposal;
import io.dbfs.machine.StateMachine;
import io.dbfs.machine.memory.BytesMachine;
import io.dbfs.machine.memory.LocalGroup;
import io.dbfs.machine.memory.MemoryKvStore;
import io.dbfs.proto.OpenStateReply;
import io.dbfs.proto.OpenStateRequest;
import io.dbfs.proto.ReadStateReply;
import io.dbfs.proto.ReadStateRequest;
import io.dbfs.proto.Refusal;
import io.dbfs.proto.StateRecord;
import io.dbfs.raft.Replies;
import io.grpc.stub.StreamObserver;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class BackupServiceTest implements ReleasePause {
    private static final int VALUE_BYTES = 300_000;

    private final LocalGroup group = new LocalGroup(
            new BytesMachine((state, key) -> {
                byte[] name = key.toByteArray();
                state.put(name, new byte[VALUE_BYTES]);
                return key;
            }),
            new MemoryKvStore(),
            () -> Instant.ofEpochSecond(1));
    private long nanos;
    private int pauses;
    private boolean encrypted;
    private final BackupService service = new BackupService(
            group, new Replies(leader -> "", (operation, cause) -> operation), this, () -> nanos, () -> encrypted);

    @Override
    public void begin() {
        pauses++;
    }

    @Override
    public void end() {
        pauses--;
    }

    @AfterEach
    void close() {
        service.close();
        assertEquals(0, pauses);
        group.close();
    }

    @Test
    void theWholeStateIsReadInPiecesAsItWasWhenOpened() {
        List<String> keys = new ArrayList<>();
        for (char name = 'a'; name <= 'j'; name++) {
            put(String.valueOf(name));
            keys.add(String.valueOf(name));
        }
        put(String.valueOf((char) StateMachine.RESERVED_FROM));
        long view = open().getView();
        put("k");
        List<String> read = new ArrayList<>();
        ByteString after = ByteString.EMPTY;
        int replies = 0;
        for (boolean end = false; !end; replies++) {
            ReadStateReply reply = read(view, after);
            for (StateRecord record : reply.getRecords().getRecordsList()) {
                after = record.getKey();
                if (after.byteAt(0) != 0) {
                    assertEquals(VALUE_BYTES, record.getValue().size());
                    read.add(after.toStringUtf8());
                }
            }
            end = reply.getEnd();
        }
        assertEquals(keys, read, "without the change log, and without what came later");
        assertTrue(replies > 2, "replies: " + replies);
    }

    @Test
    void deletionsElsewhereWaitForTheFirstRead() {
        long view = open().getView();
        assertEquals(1, pauses);
        read(view, ByteString.EMPTY);
        assertEquals(0, pauses);
    }

    @Test
    void aViewThatNobodyReadsIsClosed() {
        long read = open().getView();
        long idle = open().getView();
        nanos = BackupService.IDLE_NANOS_MAX - 1;
        service.tick();
        read(read, ByteString.EMPTY);
        nanos++;
        service.tick();
        assertEquals(0, pauses);
        assertEquals(0, read(read, ByteString.EMPTY).getRefusal().getErrno());
        assertEquals(Errno.ESTALE, errno(read(idle, ByteString.EMPTY).getRefusal()));
    }

    @Test
    void theNumberOfViewsIsLimited() {
        for (int i = 0; i < BackupService.COPIES_MAX; i++) {
            open();
        }
        assertEquals(Errno.EBUSY, errno(open().getRefusal()));
        assertEquals(BackupService.COPIES_MAX, pauses);
    }

    private static Errno errno(Refusal refusal) {
        return Errno.ofCode(refusal.getErrno()).orElseThrow();
    }

    private void put(String key) {
        group.propose(Proposal.idempotent(BytesMachine.command(key))).join();
    }

    private OpenStateReply open() {
        return call(service::openState, OpenStateRequest.getDefaultInstance());
    }

    private ReadStateReply read(long view, ByteString after) {
        return call(
                service::readState,
                ReadStateRequest.newBuilder().setView(view).setAfter(after).build());
    }

    /** A local group answers before the method returns. */
    private static <Q, A> A call(BiConsumer<Q, StreamObserver<A>> method, Q request) {
        List<A> replies = new ArrayList<>();
        method.accept(request, new StreamObserver<>() {
            @Override
            public void onNext(A reply) {
                replies.add(reply);
            }

            @Override
            public void onError(Throwable failure) {
                throw new AssertionError(failure);
            }

            @Override
            public void onCompleted() {
                // The reply is there.
            }
        });
        return replies.get(0);
    }

    @Test
    void anEncryptedSystemRefusesAClientThatWouldWritePlaintext() {
        encrypted = true;
        OpenStateReply reply = call(service::openState, OpenStateRequest.getDefaultInstance());
        assertEquals(Errno.EPERM.code(), reply.getRefusal().getErrno());
    }
}
