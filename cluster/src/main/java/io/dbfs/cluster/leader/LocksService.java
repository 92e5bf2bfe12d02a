package io.dbfs.cluster.leader;

import io.dbfs.cluster.contents.state.ContentsView;
import io.dbfs.cluster.member.ContentsGroup;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.concurrent.RunningClock;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.machine.lock.LockTable;
import io.dbfs.proto.AcquireLock;
import io.dbfs.proto.DropHolder;
import io.dbfs.proto.GrantedTicket;
import io.dbfs.proto.KeepLocksReply;
import io.dbfs.proto.KeepLocksRequest;
import io.dbfs.proto.ListLocksReply;
import io.dbfs.proto.ListLocksRequest;
import io.dbfs.proto.LockHolderRecord;
import io.dbfs.proto.LockMode;
import io.dbfs.proto.LockRange;
import io.dbfs.proto.LockReply;
import io.dbfs.proto.LockRequest;
import io.dbfs.proto.LockResult;
import io.dbfs.proto.LocksGrpc;
import io.dbfs.proto.OwnedLock;
import io.dbfs.proto.SettledReply;
import io.dbfs.proto.SettledRequest;
import io.dbfs.proto.TestLockReply;
import io.dbfs.proto.TestLockRequest;
import io.dbfs.proto.WaitingTicket;
import io.dbfs.raft.Replies;
import io.dbfs.rpc.request.ServedRequest;
import io.dbfs.support.invalidation.InvalidationSubscribers;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves file locks to mounts, and releases those of mounts whose lease has expired. No method blocks. */
final class LocksService extends LocksGrpc.LocksImplBase {
    private static final Logger LOG = LoggerFactory.getLogger(LocksService.class);
    private static final long HOLD_MILLIS_MAX = 3_000;
    private static final int LISTED_MAX = 1_000;

    private final ContentsGroup group;
    private final Replies replies;
    private final InvalidationSubscribers subscribers;
    private final LockLeases leases;
    private final LockPolls polls = new LockPolls();
    private final LockInquiries inquiries = new LockInquiries();
    private final LockSharing sharing;
    private final int leaseMillis;

    LocksService(
            ContentsGroup group,
            Replies replies,
            InvalidationSubscribers subscribers,
            Duration lease,
            LongSupplier nanoClock) {
        this.group = group;
        this.replies = replies;
        this.subscribers = subscribers;
        this.sharing = new LockSharing(nanoClock);
        this.leases = new LockLeases(lease, new RunningClock(nanoClock));
        this.leaseMillis = Math.toIntExact(lease.toMillis());
    }

    /** Called when leadership begins: every mount gets a full lease. */
    void begin() {
        leases.clear();
        polls.clear();
    }

    /** Completes pending polls, because the server stops. */
    void close() {
        polls.close();
    }

    /** Releases the locks of mounts with expired leases; called about once a second by the leader. */
    void tick() {
        if (group.serving().duty().getServes() && !group.serving().isValid()) {
            // Renewals are refused until the supernode allows this cluster to serve again.
            leases.clear();
            return;
        }
        Map<Long, LockHolderRecord> holders = group.readNow(ContentsView::lockHolders);
        Set<Long> expired = Set.copyOf(leases.expired(holders.keySet()));
        inquiries.retain(holders.keySet());
        holders.forEach((holder, record) -> {
            if (expired.contains(holder)) {
                report(holder);
                drop(holder, record.getLease());
            }
        });
    }

    /** Logs an expired lease. A mount without locks does not renew its lease, which is no reason to warn. */
    private void report(long holder) {
        if (group.readNow(view -> view.isLocking(holder))) {
            LOG.warn(
                    "mount {} has not renewed its lease for {} ms: its locks are released",
                    Long.toHexString(holder),
                    leaseMillis);
        } else {
            LOG.debug("mount {} has locked nothing for {} ms", Long.toHexString(holder), leaseMillis);
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // The stage handles every outcome.
    private void drop(long holder, long lease) {
        LockRequest request = LockRequest.newBuilder()
                .setHolder(holder)
                .setLease(lease)
                .setDropHolder(DropHolder.getDefaultInstance())
                .build();
        group.lock(request).whenComplete((outcome, failure) -> {
            if (failure == null) {
                polls.wake(outcome.getGrantsList());
            } else {
                LOG.info(
                        "releasing the locks of mount {} failed and will be retried: {}",
                        Long.toHexString(holder),
                        failure.toString());
            }
        });
    }

    @Override
    public void execute(LockRequest request, StreamObserver<LockReply> observer) {
        replies.send(
                "lock " + request.getRequestCase(),
                checked(() -> execute(request)),
                LockReply.getDefaultInstance(),
                observer);
    }

    private CompletableFuture<LockReply> execute(LockRequest request) {
        if (request.getRequestCase() == LockRequest.RequestCase.REQUEST_NOT_SET) {
            throw new FsException(Errno.EOPNOTSUPP, "lock request unknown to this version");
        }
        if (request.getHolder() == 0) {
            throw new FsException(Errno.EINVAL, "holder: 0 (expected: a session)");
        }
        if (!request.hasDropHolder()) {
            requireLease(request.getHolder());
        }
        if (request.hasReturnDelegation() && group.leads() && group.group().featureLevel() < FeatureLevel.RELEASE_0_4) {
            throw new FsException(Errno.ESTALE, "this cluster has no delegations until its upgrade is finalized");
        }
        if (request.hasAcquire()) {
            // The client caches the attributes that come with the lock, so it needs later invalidations.
            subscribers.subscribe(
                    request.getOp().getClient(), List.of(request.getAcquire().getInode()));
        }
        return group.lock(withBackoff(request)).thenCompose(outcome -> {
            polls.wake(outcome.getGrantsList());
            LockReply.Builder reply = outcome.toBuilder().clearGrants().setLeaseMillis(leaseMillis);
            if (outcome.getResult() == LockResult.BUSY) {
                return busy(request.getHolder(), request.getAcquire(), reply);
            }
            if (outcome.getResult() == LockResult.WAITING) {
                var _ = recall(InodeId.of(request.getAcquire().getInode()), request.getHolder());
            } else if (request.hasReturnDelegation()) {
                inquiries.returned(
                        request.getHolder(), request.getReturnDelegation().getDelegation());
            }
            return CompletableFuture.completedFuture(reply.build());
        });
    }

    /** A switch to the other cluster of a pair does not wait for mounts, which would continue to grant locks. */
    private boolean isPaired() {
        return group.serving().duty().getEpoch() != 0;
    }

    /** Removes the request for a delegation if other mounts also lock the file, or if the cluster has a mirror. */
    private LockRequest withBackoff(LockRequest request) {
        if (!request.hasAcquire()) {
            return request;
        }
        AcquireLock acquire = request.getAcquire();
        sharing.used(acquire.getInode(), request.getHolder());
        return acquire.getDelegate() && (isPaired() || sharing.isShared(acquire.getInode()))
                ? request.toBuilder()
                        .setAcquire(acquire.toBuilder().clearDelegate())
                        .build()
                : request;
    }

    private CompletableFuture<LockReply> busy(long holder, AcquireLock acquire, LockReply.Builder reply) {
        InodeId inode = InodeId.of(acquire.getInode());
        if (acquire.getDelegate()) {
            // The mount holds back its other requests for this file, so the reply must not wait for another mount.
            var _ = recall(inode, holder);
            return CompletableFuture.completedFuture(reply.setUndecided(true).build());
        }
        if (reply.getUndecided()) {
            // Mounts of earlier releases only know `retry`.
            return recall(inode, holder)
                    .thenApply(returned -> reply.setRetry(true).build());
        }
        OwnedLock wanted = wanted(holder, acquire.getOwner(), acquire.getRange());
        return releaseStale(inode, wanted)
                .thenApply(
                        stale -> reply.setRetry(stale && isFree(inode, wanted)).build());
    }

    /** Recalls the file's delegation unless {@code requester} has it. Completes after its return, or after a few seconds. */
    private CompletableFuture<Void> recall(InodeId inode, long requester) {
        return group.readNow(view -> view.lockDelegate(inode))
                .filter(mount -> mount.holder() != requester)
                .map(mount -> {
                    // The delegate has been using the file without requests.
                    sharing.used(inode.value(), mount.holder());
                    sharing.used(inode.value(), requester);
                    return recall(inode, mount);
                })
                .orElseGet(() -> CompletableFuture.completedFuture(null));
    }

    private CompletableFuture<Void> recall(InodeId inode, LockTable.Delegate mount) {
        CompletableFuture<Void> returned = inquiries.recall(mount.holder(), inode, mount.delegation());
        if (inquiries.hasUnsent(mount.holder())) {
            polls.wake(mount.holder());
        }
        return returned;
    }

    private static OwnedLock wanted(long holder, long owner, LockRange range) {
        return OwnedLock.newBuilder()
                .setHolder(holder)
                .setOwner(owner)
                .setRange(range)
                .build();
    }

    private boolean isFree(InodeId inode, OwnedLock wanted) {
        return group.readNow(view -> view.lockBlockers(inode, wanted)).stream()
                .allMatch(holder -> holder == wanted.getHolder());
    }

    /**
     * Asks the mounts that hold conflicting locks to release those of closed files, which they may not have sent yet. Completes
     * with whether there may be fewer locks than when the conflict was found: a mount was asked, or the release arrived meanwhile.
     */
    private CompletableFuture<Boolean> releaseStale(InodeId inode, OwnedLock wanted) {
        List<CompletableFuture<Void>> answers = new ArrayList<>();
        Set<Long> blockers = group.readNow(view -> view.lockBlockers(inode, wanted));
        for (long holder : blockers) {
            if (holder != wanted.getHolder()) {
                answers.add(inquiries.ask(holder, inode));
                polls.wake(holder);
            }
        }
        return CompletableFuture.allOf(answers.toArray(CompletableFuture<?>[]::new))
                .thenApply(all -> blockers.isEmpty() || !answers.isEmpty());
    }

    private void requireLease(long holder) {
        if (group.leads() && !leases.renew(holder)) {
            throw new FsException(Errno.ESTALE, "the lock lease of mount " + Long.toHexString(holder) + " has expired");
        }
    }

    @Override
    public void testLock(TestLockRequest request, StreamObserver<TestLockReply> observer) {
        replies.send(
                "testLock",
                group.readForClient(view -> test(view, request)).thenCompose(now -> again(now, request)),
                TestLockReply.getDefaultInstance(),
                observer);
    }

    private CompletableFuture<TestLockReply> again(TestLockReply now, TestLockRequest request) {
        sharing.used(request.getInode(), request.getHolder());
        if (now.getUndecided()) {
            return recall(InodeId.of(request.getInode()), request.getHolder())
                    .thenCompose(returned -> group.readForClient(view -> test(view, request)));
        }
        if (!now.hasConflict()) {
            return CompletableFuture.completedFuture(now);
        }
        OwnedLock wanted = wanted(request.getHolder(), request.getOwner(), request.getRange());
        return releaseStale(InodeId.of(request.getInode()), wanted)
                .thenApply(stale -> stale ? group.readNow(view -> test(view, request)) : now);
    }

    @Override
    public void listLocks(ListLocksRequest request, StreamObserver<ListLocksReply> observer) {
        replies.send(
                "listLocks",
                group.readForClient(this::recallListed)
                        .thenCompose(recalls -> CompletableFuture.allOf(recalls.toArray(CompletableFuture<?>[]::new)))
                        .thenCompose(returned -> group.readForClient(view -> ListLocksReply.newBuilder()
                                .addAllLocks(view.listLocks(LISTED_MAX))
                                .build())),
                ListLocksReply.getDefaultInstance(),
                observer);
    }

    /** Only the delegates know the current locks of their files. They can obtain the delegations again at once. */
    private List<CompletableFuture<Void>> recallListed(ContentsView view) {
        return view.listLocks(LISTED_MAX).stream()
                .map(lock -> InodeId.of(lock.getInode()))
                .distinct()
                .flatMap(inode -> view.lockDelegate(inode).map(mount -> recall(inode, mount)).stream())
                .toList();
    }

    @Override
    public void settled(SettledRequest request, StreamObserver<SettledReply> observer) {
        inquiries.answered(request.getHolder(), request.getInquiry());
        observer.onNext(SettledReply.getDefaultInstance());
        observer.onCompleted();
    }

    /** The conflict has no pid of a holder on another host, where it would name the wrong process. */
    private static TestLockReply test(ContentsView view, TestLockRequest request) {
        OwnedLock wanted = wanted(request.getHolder(), request.getOwner(), request.getRange());
        TestLockReply.Builder reply = TestLockReply.newBuilder();
        long delegate = view.lockDelegate(InodeId.of(request.getInode()))
                .map(LockTable.Delegate::holder)
                .orElse(request.getHolder());
        if (delegate != request.getHolder()) {
            return reply.setUndecided(true)
                    .setHolder(delegate)
                    .setConflict(request.getRange().toBuilder()
                            .setMode(LockMode.EXCLUSIVE)
                            .clearPid())
                    .build();
        }
        view.lockConflict(InodeId.of(request.getInode()), wanted).ifPresent(conflict -> {
            LockRange.Builder range = conflict.getRange().toBuilder();
            reply.setHolder(conflict.getHolder())
                    .setHolderPid(range.getPid())
                    .setConflict(conflict.getHolder() == request.getHolder() ? range : range.clearPid());
        });
        return reply.build();
    }

    @Override
    public void keepLocks(KeepLocksRequest request, StreamObserver<KeepLocksReply> observer) {
        replies.send("keepLocks", checked(() -> keep(request)), KeepLocksReply.getDefaultInstance(), observer);
    }

    private CompletableFuture<KeepLocksReply> keep(KeepLocksRequest request) {
        long millis = Math.min(Integer.toUnsignedLong(request.getHoldMillis()), HOLD_MILLIS_MAX);
        // Register the poll before reading the state, so that no grant is missed in between.
        CompletableFuture<Void> woken = polls.await(request.getHolder(), millis);
        inquiries.setSupported(request.getHolder(), request.getSettles());
        ServedRequest served = ServedRequest.current();
        return group.readForClient(view -> granted(view, request, /* renews= */ true))
                .thenCompose(now -> {
                    if (now.getGrantedCount() > 0 || now.getSettleCount() > 0) {
                        return CompletableFuture.completedFuture(now);
                    }
                    return ServedRequest.idleUntil(served, woken)
                            .thenCompose(
                                    done -> group.readForClient(view -> granted(view, request, /* renews= */ false)));
                });
    }

    private KeepLocksReply granted(ContentsView view, KeepLocksRequest request, boolean renews) {
        boolean live = view.lockHolder(request.getHolder())
                .filter(record -> !record.getEnding() && record.getLease() == request.getLease())
                .isPresent();
        if (!live) {
            throw new FsException(Errno.ESTALE, "lock lease " + request.getLease() + " has ended");
        }
        if (renews) {
            requireLease(request.getHolder());
        }
        KeepLocksReply.Builder reply =
                KeepLocksReply.newBuilder().setRecallsAll(isPaired()).addAllSettle(inquiries.take(request.getHolder()));
        for (WaitingTicket waiting : request.getWaitingList()) {
            InodeId inode = InodeId.of(waiting.getInode());
            if (!view.isWaitingForLock(inode, waiting.getTicket())) {
                reply.addGranted(GrantedTicket.newBuilder()
                        .setTicket(waiting.getTicket())
                        .setAttributes(view.attributes(inode)));
            } else if (renews) {
                // An earlier recall may have been lost with a reply or a leader.
                var _ = recall(inode, request.getHolder());
            }
        }
        return reply.build();
    }

    /** Turns a refusal thrown before the proposal into a failed future. */
    private static <T> CompletableFuture<T> checked(Supplier<CompletableFuture<T>> request) {
        try {
            return request.get();
        } catch (FsException refused) {
            return CompletableFuture.failedFuture(refused);
        }
    }
}
