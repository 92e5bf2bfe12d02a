package io.dbfs.client.lease;

import com.google.protobuf.ByteString;
import io.dbfs.client.connection.Connection;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.TimeSource;
import io.dbfs.names.lease.EntryFetch;
import io.dbfs.names.lease.LeaseHolder;
import io.dbfs.names.lease.LeaseTimes;
import io.dbfs.proto.AcquireLeaseRequest;
import io.dbfs.proto.FetchEntriesReply;
import io.dbfs.proto.JournalReply;
import io.dbfs.proto.KeepLeasesRequest;
import io.dbfs.proto.LeasedNames;
import io.dbfs.proto.LeasesGrpc;
import io.dbfs.proto.OpenJournalRequest;
import io.dbfs.rpc.leader.RemoteCall;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Acquires and renews leases. Thread-safe; blocks. */
final class LeaseRequests {
    private static final Logger LOG = LoggerFactory.getLogger(LeaseRequests.class);

    /** A supernode of release 0.1 never answers this request. Without a journal the mount just has no leases. */
    private static final Duration OPEN_TIMEOUT = Duration.ofSeconds(2);

    private static final long OPEN_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final HeldLeases held;
    private final JournalShipper shipper;
    private final Connection connection;
    private final TimeSource time;
    private final LongSupplier nanoTime;
    private long nextOpenNanos;

    LeaseRequests(HeldLeases held, JournalShipper shipper, Connection connection, TimeSource time) {
        this.held = held;
        this.shipper = shipper;
        this.connection = connection;
        this.time = time;
        nanoTime = time.monotonic();
        nextOpenNanos = nanoTime.getAsLong();
    }

    /**
     * Requests a lease together with further ones. Returns the names that the granted leases cover, or nothing if the
     * first lease was refused. Fails if the supernode does not respond.
     */
    List<LeasedNames> acquire(long lease, List<Long> wanted) {
        LeaseHolder holder = open();
        if (holder == null || !held.request(holder, lease)) {
            return List.of();
        }
        boolean partial = LeaseDemand.needsPartial(
                held.caches().entries(new InodeId(lease)).orElse(0));
        List<Long> further =
                wanted.stream().filter(other -> held.request(holder, other)).toList();
        try {
            shipper.flush();
            long sent = nanoTime.getAsLong();
            JournalReply reply = connection
                    .supernode()
                    .call(
                            LeasesGrpc.getAcquireLeaseMethod(),
                            AcquireLeaseRequest.newBuilder()
                                    .setJournal(holder.journal().id())
                                    .setInode(lease)
                                    .addAllFurther(further)
                                    .setPartial(partial)
                                    .build());
            held.update(() -> {
                holder.granted(lease, reply, sent);
                further.forEach(other -> holder.answered(other, reply, sent));
            });
            return Stream.concat(reply.getFurtherMap().values().stream(), Stream.of(reply.getNames()))
                    .toList();
        } catch (FsException e) {
            held.update(() -> {
                holder.notGranted(lease);
                further.forEach(holder::notGranted);
            });
            if (e.errno() != Errno.EBUSY && e.errno() != Errno.E2BIG) {
                held.failed(holder, e);
            }
            return List.of();
        }
    }

    /** Fetches an entry if its directory has a partial lease and the name is unknown. Fails if the supernode does not answer. */
    void fetchIfMissing(InodeId directory, ByteString name) {
        LeaseHolder holder = held.current();
        EntryFetch fetch = holder == null
                ? null
                : held.get(() -> holder.missingEntry(directory.value(), name)).orElse(null);
        if (holder == null || fetch == null) {
            return;
        }
        try {
            FetchEntriesReply reply = connection.supernode().call(LeasesGrpc.getFetchEntriesMethod(), fetch.request());
            held.update(() -> holder.fetched(fetch, reply));
        } catch (FsException e) {
            if (e.errno() != Errno.EBUSY) {
                held.failed(holder, e);
            }
        }
    }

    private synchronized @Nullable LeaseHolder open() {
        if (held.current() == null && nanoTime.getAsLong() - nextOpenNanos >= 0) {
            try {
                OpenJournalRequest request = OpenJournalRequest.newBuilder()
                        .setSession(connection.session().id())
                        .build();
                JournalReply opened = connection
                        .supernode()
                        .call(RemoteCall.of(LeasesGrpc.getOpenJournalMethod(), request), OPEN_TIMEOUT);
                held.begin(new LeaseHolder(opened, nanoTime, time::epochNanos));
            } catch (FsException e) {
                LOG.info("continuing without directory leases for now: {}", e.getMessage());
                nextOpenNanos = nanoTime.getAsLong() + OPEN_PAUSE_NANOS;
            }
        }
        return held.current();
    }

    /** Waits until there are leases, renews them, and returns those that are recalled. */
    void renewNext() throws InterruptedException {
        LeaseHolder holder = held.awaitRenewable();
        boolean hasTime = held.get(holder::validNanos) > 2 * LeaseTimes.POLL.toNanos();
        KeepLeasesRequest request = KeepLeasesRequest.newBuilder()
                .setJournal(holder.journal().id())
                .setWaits(hasTime)
                .setRestartable(held.isKept())
                .build();
        long sent = nanoTime.getAsLong();
        try {
            JournalReply reply = connection.supernode().call(LeasesGrpc.getKeepLeasesMethod(), request);
            held.update(() -> holder.renewed(reply, sent));
        } catch (FsException e) {
            held.failed(holder, e);
        }
    }
}
