package io.dbfs.cluster.contents;

import com.google.protobuf.MessageLite;
import io.dbfs.proto.AcquireLock;
import io.dbfs.proto.CancelWait;
import io.dbfs.proto.ContentsCommand;
import io.dbfs.proto.DropHolder;
import io.dbfs.proto.LockMode;
import io.dbfs.proto.LockRange;
import io.dbfs.proto.LockReply;
import io.dbfs.proto.LockRequest;
import io.dbfs.proto.ReleaseLock;
import io.dbfs.proto.ReleaseOwner;
import java.util.SplittableRandom;
import java.util.function.LongSupplier;

/** Random lock requests of a few mounts, each with a few owners. */
final class RandomLocks {
    private static final int HOLDERS = 3;
    private static final int OWNERS = 2;
    private static final int RANGE_BYTES = 100;

    private final SplittableRandom random;
    private final LongSupplier file;
    /** Of the last locks. */
    private long lease;

    private long ticket;
    private final LockRequest.Builder delegationReturn = LockRequest.newBuilder();

    RandomLocks(SplittableRandom random, LongSupplier file) {
        this.random = random;
        this.file = file;
    }

    long holder() {
        return random.nextInt(1, HOLDERS + 1);
    }

    /** A lease that some mount has or had. */
    long lease() {
        return lease;
    }

    void add(ContentsCommand command, MessageLite outcome) {
        if (command.hasLock() && outcome instanceof LockReply reply) {
            lease = reply.getLease() != 0 ? reply.getLease() : lease;
            ticket = reply.getTicket() != 0 ? reply.getTicket() : ticket;
            if (reply.hasDelegatedLocks()) {
                delegationReturn
                        .setHolder(command.getLock().getHolder())
                        .getReturnDelegationBuilder()
                        .setInode(command.getLock().getAcquire().getInode())
                        .setDelegation(reply.getDelegation())
                        .setLocks(reply.getDelegatedLocks());
            }
        }
    }

    LockRequest next() {
        if (delegationReturn.hasReturnDelegation() && random.nextInt(10) == 0) {
            return delegationReturn.build();
        }
        // Without a lease, a request is about the one that the mount has.
        LockRequest.Builder request =
                LockRequest.newBuilder().setHolder(holder()).setLease(random.nextInt(10) == 0 ? lease : 0);
        long start = random.nextInt(RANGE_BYTES);
        long end = start + random.nextInt(-1, RANGE_BYTES);
        switch (random.nextInt(20)) {
            case 0 -> request.setDropHolder(DropHolder.getDefaultInstance());
            case 1, 2 ->
                request.setCancelWait(
                        CancelWait.newBuilder().setInode(file.getAsLong()).setTicket(ticket));
            case 3, 4 ->
                request.setReleaseOwner(ReleaseOwner.newBuilder()
                        .setInode(file.getAsLong())
                        .setOwner(owner())
                        .setWaitsToo(random.nextBoolean()));
            case 5, 6, 7 ->
                request.setRelease(ReleaseLock.newBuilder()
                        .setInode(file.getAsLong())
                        .setOwner(owner())
                        .setFlock(random.nextInt(4) == 0)
                        .setStart(start)
                        .setEnd(end));
            default ->
                request.setAcquire(AcquireLock.newBuilder()
                        .setInode(file.getAsLong())
                        .setOwner(owner())
                        .setWait(random.nextBoolean())
                        .setRepeatsUndecided(true)
                        .setDelegate(random.nextInt(4) == 0)
                        .setRange(LockRange.newBuilder()
                                .setFlock(random.nextInt(4) == 0)
                                .setMode(random.nextBoolean() ? LockMode.EXCLUSIVE : LockMode.SHARED)
                                .setStart(start)
                                .setEnd(end)));
        }
        return request.build();
    }

    private long owner() {
        return random.nextInt(1, OWNERS + 1);
    }
}
