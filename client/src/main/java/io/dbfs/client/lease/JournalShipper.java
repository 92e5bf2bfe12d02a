package io.dbfs.client.lease;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.dbfs.client.codec.RemoteCall;
import io.dbfs.client.connection.Connection;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.names.lease.LeaseHolder;
import io.dbfs.names.lease.LeaseJournal;
import io.dbfs.proto.JournalBatch;
import io.dbfs.proto.JournalReply;
import io.dbfs.proto.LeasesGrpc;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;

/** Ships the journal, one batch at a time, on the thread that needs it. Thread-safe; blocks. */
final class JournalShipper {
    /** The supernode ends the journal by itself if this fails. */
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);

    private final HeldLeases held;
    private final NewFiles files;
    private final Connection connection;
    private final Duration timeout;

    /** Fair, so that a thread whose entries were shipped by another returns before the next batch. */
    private final ReentrantLock order = new ReentrantLock(true);

    JournalShipper(HeldLeases held, NewFiles files, Connection connection, Duration timeout) {
        this.held = held;
        this.files = files;
        this.connection = connection;
        this.timeout = timeout;
    }

    /** Ships all entries so far; false if they were lost. If it fails like a request, they stay in the journal. */
    @CanIgnoreReturnValue
    boolean flush() {
        HeldLeases.Mark all = held.unshipped();
        try {
            return all == null || ship(all);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new FsException(Errno.EINTR, "interrupted while shipping the journal");
        }
    }

    /** Waits until entries are due, and ships them. */
    void shipNext() throws InterruptedException {
        ship(held.awaitDue());
    }

    @CanIgnoreReturnValue
    private boolean ship(HeldLeases.Mark mark) throws InterruptedException {
        if (!order.tryLock(timeout.toNanos(), TimeUnit.NANOSECONDS)) {
            throw new FsException(Errno.ETIMEDOUT, "earlier changes under directory leases are not committed yet");
        }
        try {
            LeaseHolder holder = mark.holder();
            while (held.get(holder.journal()::applied) < mark.entry()) {
                if (!holder.equals(held.current())) {
                    return false;
                }
                send(holder, held.get(() -> holder.journal().batch(mark.entry())));
            }
            return true;
        } finally {
            order.unlock();
        }
    }

    private void send(LeaseHolder holder, LeaseJournal.Batch batch) {
        try {
            // Nothing would collect contents that are stored after a revocation.
            held.awaitRenewal(holder);
            // Contents first, so that a crash never leaves an empty file where a whole one was renamed.
            files.storeUpTo(batch.newestFile());
            // If the journal was lost meanwhile, so were contents that these names need.
            if (holder.equals(held.current())) {
                JournalReply reply = connection.supernode().call(request(batch.message().toBuilder()));
                held.update(() -> holder.received(reply));
            }
        } catch (FsException e) {
            held.failed(holder, e);
        }
    }

    private RemoteCall<JournalReply> request(JournalBatch.Builder batch) {
        return RemoteCall.of(
                LeasesGrpc.getShipJournalMethod(),
                batch.setSession(connection.session().id()).build(),
                JournalReply::getRefusal);
    }

    /** Ends the journal, and so returns all leases. It must be empty, and no program may use the mount any more. */
    void end(LeaseHolder holder) {
        JournalBatch.Builder last =
                JournalBatch.newBuilder().setJournal(holder.journal().id()).setLast(true);
        JournalReply unused = connection.supernode().call(request(last), CLOSE_TIMEOUT);
    }
}
