package io.dbfs.cluster.leader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.cluster.contents.ContentsMachine;
import io.dbfs.cluster.member.ApiLocator;
import io.dbfs.cluster.member.ContentsGroup;
import io.dbfs.cluster.member.LeaderCommands;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.machine.ReplicatedGroup;
import io.dbfs.machine.memory.LocalGroup;
import io.dbfs.machine.memory.MemoryKvStore;
import io.dbfs.proto.AcquireLock;
import io.dbfs.proto.ClusterDuty;
import io.dbfs.proto.KeepLocksReply;
import io.dbfs.proto.KeepLocksRequest;
import io.dbfs.proto.ListLocksReply;
import io.dbfs.proto.ListLocksRequest;
import io.dbfs.proto.ListedLock;
import io.dbfs.proto.LockMode;
import io.dbfs.proto.LockRange;
import io.dbfs.proto.LockReply;
import io.dbfs.proto.LockRequest;
import io.dbfs.proto.LockResult;
import io.dbfs.proto.OpId;
import io.dbfs.proto.ReleaseOwner;
import io.dbfs.rpc.request.RequestsInFlight;
import io.dbfs.rpc.request.ServedRequest;
import io.dbfs.support.invalidation.InvalidationSubscribers;
import io.grpc.Attributes;
import io.grpc.stub.StreamObserver;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Refused locks, and releases that arrive while a refusal is on its way. */
final class LocksServiceTest {
    private static final long FILE = 12;
    private static final long HOLDER = 7;
    private static final long OTHER = 8;
    private static final LockRange WHOLE = LockRange.newBuilder()
            .setFlock(true)
            .setMode(LockMode.EXCLUSIVE)
            .setEnd(Long.MAX_VALUE)
            .build();

    private final LocalGroup local =
            new LocalGroup(new ContentsMachine(), new MemoryKvStore(), () -> Instant.ofEpochSecond(1));

    /** Runs once, after the next command is applied and before its outcome is used. */
    private final AtomicReference<Runnable> afterNext = new AtomicReference<>(() -> {});

    private final AtomicLong nanos = new AtomicLong();
    private final ContentsGroup group = new ContentsGroup(interrupted(), nanos::get);
    private final LocksService service = new LocksService(
            group,
            ((ApiLocator) Optional::empty).replies(),
            new InvalidationSubscribers(nanos::get),
            Duration.ofSeconds(30),
            nanos::get);

    private long sequence;

    private ReplicatedGroup interrupted() {
        return (ReplicatedGroup) Proxy.newProxyInstance(
                ReplicatedGroup.class.getClassLoader(), new Class<?>[] {ReplicatedGroup.class}, (proxy, method, of) -> {
                    Object result = method.invoke(local, of);
                    if (method.getName().equals("propose")) {
                        afterNext.getAndSet(() -> {}).run();
                    }
                    return result;
                });
    }

    @AfterEach
    void close() {
        service.close();
        local.close();
    }

    private LockReply run(long holder, LockRequest.Builder request) {
        OpId op = OpId.newBuilder().setClient(holder).setSequence(++sequence).build();
        CompletableFuture<LockReply> reply = new CompletableFuture<>();
        service.execute(request.setHolder(holder).setOp(op).build(), completing(reply));
        return reply.join();
    }

    private static <R> StreamObserver<R> completing(CompletableFuture<R> reply) {
        return new StreamObserver<>() {
            @Override
            public void onNext(R value) {
                reply.complete(value);
            }

            @Override
            public void onError(Throwable failure) {
                reply.completeExceptionally(failure);
            }

            @Override
            public void onCompleted() {}
        };
    }

    private LockReply acquire(long holder, long owner) {
        return run(
                holder,
                LockRequest.newBuilder()
                        .setAcquire(AcquireLock.newBuilder()
                                .setInode(FILE)
                                .setOwner(owner)
                                .setRange(WHOLE)));
    }

    @Test
    void aLockReleasedBetweenTheRefusalAndItsCheckIsTriedAgain() {
        long lease = acquire(HOLDER, 1).getLease();
        afterNext.set(() -> run(
                HOLDER,
                LockRequest.newBuilder()
                        .setLease(lease)
                        .setReleaseOwner(
                                ReleaseOwner.newBuilder().setInode(FILE).setOwner(1))));
        LockReply refused = acquire(OTHER, 1);
        assertEquals(LockResult.BUSY, refused.getResult());
        assertTrue(refused.getRetry());
        assertEquals(LockResult.DONE, acquire(OTHER, 1).getResult());
    }

    @Test
    void aLockOfAnotherProcessOnTheSameMountIsNotTriedAgain() {
        acquire(HOLDER, 1);
        LockReply refused = acquire(HOLDER, 2);
        assertEquals(LockResult.BUSY, refused.getResult());
        assertFalse(refused.getRetry());
    }

    @Test
    void aLongPollIsNotASlowRequest() {
        KeepLocksRequest poll = KeepLocksRequest.newBuilder()
                .setHolder(HOLDER)
                .setLease(acquire(HOLDER, 1).getLease())
                .setHoldMillis(3_000)
                .build();
        RequestsInFlight requests = new RequestsInFlight(nanos::get);
        ServedRequest request = requests.begin("KeepLocks", Attributes.EMPTY);
        CompletableFuture<KeepLocksReply> reply = new CompletableFuture<>();
        CompletableFuture<Void> _ = reply.thenRun(request::end);

        ServedRequest.run(request, () -> service.keepLocks(poll, completing(reply)));
        nanos.addAndGet(TimeUnit.SECONDS.toNanos(2));

        assertEquals(List.of(), requests.slow(caller -> "mount"));
    }

    @Test
    void administratorsSeeWhatIsLocked() {
        acquire(HOLDER, 1);
        CompletableFuture<ListLocksReply> reply = new CompletableFuture<>();
        service.listLocks(ListLocksRequest.getDefaultInstance(), completing(reply));
        assertEquals(
                List.of(ListedLock.newBuilder()
                        .setInode(FILE)
                        .setHolder(HOLDER)
                        .setRange(WHOLE)
                        .build()),
                reply.join().getLocksList());
    }

    @Test
    void aLeaseExpiresOnlyWhileTheLeaderIsRunning() {
        acquire(HOLDER, 1);
        service.tick();
        nanos.addAndGet(TimeUnit.SECONDS.toNanos(90));
        service.tick();
        assertEquals(LockResult.BUSY, acquire(HOLDER, 2).getResult());
        for (int second = 0; second <= 30; second++) {
            nanos.addAndGet(TimeUnit.SECONDS.toNanos(1));
            service.tick();
        }
        assertEquals(LockResult.DONE, acquire(OTHER, 1).getResult());
    }

    @Test
    void leasesDoNotExpireWhileAFencedClusterRefusesToRenewThem() {
        assertEquals(0, acquire(HOLDER, 1).getRefusal().getErrno());
        ClusterDuty duty = ClusterDuty.newBuilder().setEpoch(1).setServes(true).build();
        group.propose(LeaderCommands.duty(duty, FeatureLevel.NEWEST)).join();
        group.serving().reset();
        for (int second = 0; second < 40; second++) {
            nanos.addAndGet(Duration.ofSeconds(1).toNanos());
            service.tick();
        }
        group.serving().renew(duty.toBuilder().setLeaseMillis(10_000).build(), nanos.get());
        service.tick();

        boolean isLocking = group.readNow(view -> view.isLocking(HOLDER));
        assertTrue(isLocking);
    }
}
