package io.dbfs.supernode.namespace;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import com.google.protobuf.ByteString;
import io.dbfs.common.Caller;
import io.dbfs.common.Errno;
import io.dbfs.machine.ReplicatedGroup;
import io.dbfs.machine.ReplicatedGroup.Leadership;
import io.dbfs.machine.memory.LocalGroup;
import io.dbfs.machine.memory.MemoryKvStore;
import io.dbfs.names.SupernodeMachine;
import io.dbfs.proto.CreateOperation;
import io.dbfs.proto.InodeType;
import io.dbfs.proto.NameOperation;
import io.dbfs.proto.NameOutcome;
import io.dbfs.proto.UnlinkOperation;
import io.dbfs.supernode.group.SupernodeState;
import io.dbfs.supernode.registry.ClusterRegistry;
import io.dbfs.supernode.session.OrphanHolders;
import io.dbfs.support.invalidation.InvalidationSubscribers;
import io.grpc.stub.StreamObserver;
import java.lang.reflect.Proxy;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class NamesServiceTest {
    private static final ByteString NAME = ByteString.copyFromUtf8("d");

    private final LocalGroup group =
            new LocalGroup(new SupernodeMachine(), new MemoryKvStore(), () -> Instant.ofEpochSecond(1));
    private boolean diskExhausted;
    private boolean leads = true;
    private final SupernodeState state = new SupernodeState(withLeadership(), raftAddress -> "", Caller.ROOT);
    private final NamesService service = new NamesService(
            state,
            new ClusterRegistry(() -> 0, new SplittableRandom(1)),
            new OrphanHolders(state),
            new InvalidationSubscribers(() -> 0),
            () -> diskExhausted);

    private ReplicatedGroup withLeadership() {
        return (ReplicatedGroup) Proxy.newProxyInstance(
                ReplicatedGroup.class.getClassLoader(),
                new Class<?>[] {ReplicatedGroup.class},
                (proxy, method, arguments) -> method.getName().equals("leadership") && !leads
                        ? new Leadership(false, "", 1)
                        : method.invoke(group, arguments));
    }

    @AfterEach
    void close() {
        group.close();
    }

    @Test
    void aFullDiskTakesNoNewNamesButLetsGoOfOldOnes() {
        assertEquals(0, makeFifo());
        diskExhausted = true;
        assertEquals(Errno.ENOSPC.code(), makeFifo());
        assertEquals(0, unlink());
        diskExhausted = false;
        assertEquals(0, makeFifo());
    }

    @Test
    void anEmptyOperationFailsWithEnosys() {
        assertEquals(Errno.ENOSYS.code(), execute(NameOperation.newBuilder()));
    }

    @Test
    void anUnknownOutcomeMakesTheClientAskAgain() {
        group.close();
        assertEquals(true, answer(NameOperation.newBuilder()).getRefusal().getNotLeader(), "may have been applied");
    }

    @Test
    void onlyTheLeaderRefusesForLackOfSpace() {
        leads = false;
        diskExhausted = true;
        assertNotEquals(Errno.ENOSPC.code(), makeFifo());
    }

    private int makeFifo() {
        return execute(NameOperation.newBuilder()
                .setCreate(
                        CreateOperation.newBuilder().setParent(1).setName(NAME).setType(InodeType.FIFO)));
    }

    private int unlink() {
        return execute(NameOperation.newBuilder()
                .setUnlink(UnlinkOperation.newBuilder().setParent(1).setName(NAME)));
    }

    private int execute(NameOperation.Builder operation) {
        return answer(operation).getRefusal().getErrno();
    }

    private NameOutcome answer(NameOperation.Builder operation) {
        Answer answer = new Answer(new ArrayList<>());
        service.execute(operation.build(), answer);
        assertEquals(1, answer.replies.size());
        return answer.replies.get(0);
    }

    private record Answer(List<NameOutcome> replies) implements StreamObserver<NameOutcome> {
        @Override
        public void onNext(NameOutcome reply) {
            replies.add(reply);
        }

        @Override
        public void onError(Throwable failure) {
            throw new AssertionError(failure);
        }

        @Override
        public void onCompleted() {
            assertEquals(1, replies.size());
        }
    }
}
