package io.dbfs.supernode.namespace;

import com.google.common.collect.Comparators;
import io.dbfs.common.ClusterId;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.TimeSource;
import io.dbfs.common.config.BackgroundTimer;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.machine.runtime.LogState;
import io.dbfs.names.JournalRules;
import io.dbfs.names.LeaseCommands;
import io.dbfs.names.lease.LeaseRecalls;
import io.dbfs.names.lease.LeaseTimes;
import io.dbfs.names.lease.LeasedRecords;
import io.dbfs.names.state.LeaseTable;
import io.dbfs.names.state.NamesReader;
import io.dbfs.proto.AcquireLeaseRequest;
import io.dbfs.proto.AppliedOperation;
import io.dbfs.proto.AwaitJournalsRequest;
import io.dbfs.proto.FetchEntriesReply;
import io.dbfs.proto.FetchEntriesRequest;
import io.dbfs.proto.HomeOffer;
import io.dbfs.proto.JournalBatch;
import io.dbfs.proto.JournalEntry;
import io.dbfs.proto.JournalReply;
import io.dbfs.proto.JournalState;
import io.dbfs.proto.KeepLeasesRequest;
import io.dbfs.proto.LeaseCommand;
import io.dbfs.proto.LeasedNames;
import io.dbfs.proto.LeasesGrpc;
import io.dbfs.proto.OpId;
import io.dbfs.proto.OpenJournalRequest;
import io.dbfs.supernode.group.SupernodeState;
import io.dbfs.supernode.registry.ClusterRegistry;
import io.dbfs.support.invalidation.InvalidationSubscribers;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Grants, renews and revokes directory leases, and applies the journals of their holders. No method blocks. */
public final class LeasesService extends LeasesGrpc.LeasesImplBase {
    private static final Logger LOG = LoggerFactory.getLogger(LeasesService.class);

    /** Each reply has new offers, so this many are enough to reflect the clusters' weights. */
    private static final int HOME_OFFERS = 7;

    /** A larger directory is worth a commit of its own. */
    private static final int FURTHER_ENTRIES_MAX = 128;

    private static final int FURTHER_BYTES_MAX = 1 << 20;

    /** Far above any valid batch; keeps garbage out of the log. */
    private static final int BATCH_BYTES_MAX = 4 << 20;

    /** Mounts of this release cannot be made to drop all names of a directory. */
    private static final String RELEASE_WITHOUT_LEASES = "0.1.";

    private final SupernodeState state;
    private final ClusterRegistry registry;
    private final InvalidationSubscribers subscribers;
    private final BooleanSupplier diskExhausted;
    private final InstantSource clock;
    /** Only used by {@link #tick}. */
    private Instant lastAging = Instant.EPOCH;

    private record Fetched(FetchEntriesReply reply, JournalState holder) {}

    /** @param diskExhausted whether leases are refused and recalled, so that programs get ENOSPC */
    public LeasesService(
            SupernodeState state,
            ClusterRegistry registry,
            InvalidationSubscribers subscribers,
            BooleanSupplier diskExhausted,
            InstantSource clock) {
        this.state = state;
        this.registry = registry;
        this.subscribers = subscribers;
        this.diskExhausted = diskExhausted;
        this.clock = clock;
        subscribers.onStreamEnd(session -> state.recalls().disconnected(session));
    }

    @Override
    public void openJournal(OpenJournalRequest request, StreamObserver<JournalReply> client) {
        send("open journal", state.lease(LeaseCommand.newBuilder().setOpen(request)), client);
    }

    @Override
    public void acquireLease(AcquireLeaseRequest request, StreamObserver<JournalReply> client) {
        send(
                "lease " + request.getInode(),
                state.read(names -> admit(names, request))
                        .thenCompose(state::lease)
                        .thenApply(granted -> state.readHere(names -> withNames(names, request, granted)))
                        .thenCompose(granted -> invalidate(request.getInode(), granted)),
                client);
    }

    /** Refuses without a commit what cannot be granted. */
    private LeaseCommand.Builder admit(NamesReader names, AcquireLeaseRequest request) {
        JournalState journal = state.recalls().renew(names.leases(), request.getJournal());
        if (request.getPartial() && state.featureLevel() < FeatureLevel.RELEASE_0_3) {
            throw new FsException(Errno.EBUSY, "large directories are leased after dbfs upgrade finalize");
        }
        LeaseCommands.requireGrantable(names, request);
        requireNotSuspended();
        if (state.recalls().isCoolingDown(request.getInode())
                || diskExhausted.getAsBoolean()
                || names.sessions().values().stream()
                        .anyMatch(session -> session.getVersion().startsWith(RELEASE_WITHOUT_LEASES))) {
            throw new FsException(
                    Errno.EBUSY, "the lease was recalled recently, the disk is full, or a mount runs release 0.1");
        }
        return LeaseCommand.newBuilder()
                .setGrant(request.toBuilder()
                        .clearFurther()
                        .addAllFurther(further(request)
                                .filter(lease -> LeaseCommands.isGrantable(names, journal.getId(), lease)
                                        && !state.recalls().isCoolingDown(lease)
                                        && isSmall(names, lease))
                                .toList()));
    }

    private static Stream<Long> further(AcquireLeaseRequest request) {
        return request.getFurtherList().stream().limit(LeaseCommands.FURTHER_GRANTS_MAX);
    }

    private static boolean isSmall(NamesReader names, long directory) {
        return names.inode(new InodeId(directory)).orElseThrow().getSize() <= FURTHER_ENTRIES_MAX;
    }

    private void requireNotSuspended() {
        if (state.areLeasesSuspended()) {
            throw new FsException(Errno.EBUSY, "no lease is granted while a snapshot is being taken");
        }
    }

    private JournalReply withNames(NamesReader names, AcquireLeaseRequest request, JournalReply granted) {
        // A suspension that began during the commit may have missed this grant. The mount returns a refused lease.
        requireNotSuspended();
        if (names.leases().holder(request.getInode()) != request.getJournal()) {
            throw new FsException(Errno.EBUSY, "the lease was recalled already");
        }
        JournalReply.Builder reply = granted.toBuilder().setNames(LeasedRecords.read(names, request));
        long bytes = 0;
        for (long lease : further(request).toList()) {
            if (names.leases().holder(lease) == request.getJournal()) {
                LeasedNames covered = LeasedRecords.read(names, lease);
                bytes += covered.getSerializedSize();
                if (bytes > FURTHER_BYTES_MAX) {
                    // The mount returns those that the reply lacks.
                    break;
                }
                reply.putFurther(lease, covered);
            }
        }
        return reply.build();
    }

    /**
     * Once the grant is committed, no other mount can read what the lease covers, so its batches need no invalidations.
     */
    private CompletableFuture<JournalReply> invalidate(long lease, JournalReply granted) {
        Map<Long, LeasedNames> all = new HashMap<>(granted.getFurtherMap());
        all.put(lease, granted.getNames());
        List<CompletableFuture<Void>> drops = new ArrayList<>();
        all.forEach((directory, names) -> drops.add(invalidate(directory, names, granted.getJournal())));
        return CompletableFuture.allOf(drops.toArray(CompletableFuture[]::new)).thenApply(dropped -> granted);
    }

    private CompletableFuture<Void> invalidate(long lease, LeasedNames names, JournalState holder) {
        List<Long> inodes = names.getInodesList().stream()
                .map(leased -> leased.getInode().getId())
                .toList();
        return CompletableFuture.allOf(
                subscribers.sending(holder.getSession(), inodes),
                subscribers.directoryLeased(lease, inodes, holder.getSession()));
    }

    @Override
    public void fetchEntries(FetchEntriesRequest request, StreamObserver<FetchEntriesReply> client) {
        state.replies()
                .send(
                        () -> "fetch entries of " + request.getDirectory(),
                        state.read(names -> new Fetched(
                                        LeasedRecords.fetch(names, request),
                                        names.leases().journal(request.getJournal())))
                                .thenCompose(fetched -> invalidate(request.getDirectory(), fetched)),
                        FetchEntriesReply.getDefaultInstance(),
                        client);
    }

    /** Other mounts may have cached the inodes since before the grant, which did not name them. */
    private CompletableFuture<FetchEntriesReply> invalidate(long lease, Fetched fetched) {
        FetchEntriesReply reply = fetched.reply();
        return reply.getNames().getInodesCount() == 0
                ? CompletableFuture.completedFuture(reply)
                : invalidate(lease, reply.getNames(), fetched.holder()).thenApply(dropped -> reply);
    }

    @Override
    public void shipJournal(JournalBatch request, StreamObserver<JournalReply> client) {
        send("ship journal", ship(request), client);
    }

    private CompletableFuture<JournalReply> ship(JournalBatch batch) {
        if (batch.getEntriesCount() > JournalRules.BATCH_ENTRIES_MAX || batch.getSerializedSize() > BATCH_BYTES_MAX) {
            return CompletableFuture.failedFuture(new FsException(
                    Errno.E2BIG,
                    "batch too large (expected: <= " + JournalRules.BATCH_ENTRIES_MAX + " entries, " + BATCH_BYTES_MAX
                            + " bytes)"));
        }
        if (batch.hasReplay()) {
            return state.replay(batch, replayed -> invalidate(replayed, batch.getSession()));
        }
        List<Long> returned = batch.getEntriesList().stream()
                .filter(JournalEntry::hasReturned)
                .map(JournalEntry::getReturned)
                .toList();
        subscribers.leasesReturned(
                batch.getSession(), returned.stream().filter(lease -> lease > 0).toList());
        return state.lease(LeaseCommand.newBuilder().setBatch(batch)).thenApply(reply -> {
            state.recalls().shipped(reply.getJournal(), returned);
            return reply;
        });
    }

    /** The replaying mount is left out, because it invalidates all of its names afterwards. */
    private CompletableFuture<Void> invalidate(List<AppliedOperation> replayed, long session) {
        return CompletableFuture.allOf(replayed.stream()
                .map(applied -> NameChanges.invalidate(
                        subscribers,
                        applied.getOperation().toBuilder()
                                .setOp(OpId.newBuilder().setClient(session))
                                .build(),
                        applied.getOutcome()))
                .toArray(CompletableFuture[]::new));
    }

    @Override
    public void keepLeases(KeepLeasesRequest request, StreamObserver<JournalReply> client) {
        send(
                "keep leases",
                state.read(names -> renew(names, request))
                        .thenCompose(journal -> awaitRecalls(journal, request.getWaits())),
                client);
    }

    private JournalState renew(NamesReader names, KeepLeasesRequest request) {
        LeaseRecalls recalls = state.recalls();
        JournalState journal = recalls.renew(names.leases(), request.getJournal());
        if (request.getRestartable()) {
            recalls.restartable(journal.getId());
        }
        if (diskExhausted.getAsBoolean()) {
            var _ = recalls.recall(names.leases(), names.leases().heldBy(journal.getId()));
        }
        return journal;
    }

    private CompletableFuture<JournalReply> awaitRecalls(JournalState journal, boolean waits) {
        LeaseRecalls recalls = state.recalls();
        return recalls.news(journal.getId())
                .completeOnTimeout(null, waits ? LeaseTimes.POLL.toNanos() : 0, TimeUnit.NANOSECONDS)
                .thenApply(over -> JournalReply.newBuilder()
                        .setJournal(journal)
                        .addAllRecalled(recalls.recalled(journal.getId()))
                        .setSuspended(state.areLeasesSuspended())
                        .build());
    }

    @Override
    public void awaitJournals(AwaitJournalsRequest request, StreamObserver<JournalReply> client) {
        send("await journals", state.awaitJournals().thenApply(returned -> JournalReply.getDefaultInstance()), client);
    }

    /** Revokes the leases of unresponsive mounts and discards abandoned journals; called about once a second, whether this process leads or not. */
    public void tick() {
        if (!state.leads()) {
            return;
        }
        for (JournalState journal : state.readHere(state.recalls()::expired)) {
            LOG.info(
                    "revoking {} directory leases of the unresponsive session {}",
                    journal.getLeases(),
                    journal.getSession());
            subscribers.invalidateAll(journal.getSession());
            inBackground(LeaseCommand.newBuilder().setRevoke(journal.getId()), "revoking journal " + journal.getId());
        }
        List<JournalState> abandoned = state.readHere(names ->
                names.leases().abandonedJournals(names.elapsedNanos(), BackgroundTimer.REVOKED_JOURNAL.duration()));
        if (abandoned.isEmpty()) {
            ageRevokedJournals();
        } else {
            JournalState journal = abandoned.get(0);
            LOG.info(
                    "discarding the revoked journal of session {}, whose mount has not returned", journal.getSession());
            inBackground(
                    LeaseCommand.newBuilder().setDiscard(journal.getId()), "discarding journal " + journal.getId());
        }
    }

    /**
     * Only commits advance the log's elapsed time, so revoked journals would never expire on an idle system. A repeated
     * revocation is a commit that changes nothing else.
     */
    private void ageRevokedJournals() {
        Duration shorter = Comparators.min(BackgroundTimer.REVOKED_JOURNAL.duration(), LogState.ELAPSED_STEP_MAX);
        Instant now = clock.instant();
        if (Duration.between(lastAging, now).abs().compareTo(shorter.dividedBy(4)) < 0) {
            return;
        }
        lastAging = now;
        state.readHere(names -> names.leases().journals()).stream()
                .filter(LeaseTable::isRevoked)
                .findFirst()
                .ifPresent(journal -> inBackground(
                        LeaseCommand.newBuilder().setRevoke(journal.getId()), "aging journal " + journal.getId()));
    }

    private void inBackground(LeaseCommand.Builder command, String description) {
        CompletableFuture<JournalReply> _ = state.lease(command).whenComplete((reply, failure) -> {
            if (failure != null) {
                LOG.warn("{} failed and will be retried: {}", description, failure.toString());
            }
        });
    }

    /** Adds what the leader chooses for operations that it decides itself: home clusters and the time. */
    private void send(String operation, CompletableFuture<JournalReply> reply, StreamObserver<JournalReply> client) {
        List<HomeOffer> homes = homes();
        state.replies()
                .send(
                        operation,
                        reply.thenApply(done -> done.toBuilder()
                                .addAllHomes(homes)
                                .setTimeNanos(Math.max(done.getTimeNanos(), TimeSource.epochNanos(clock)))
                                .build()),
                        JournalReply.getDefaultInstance(),
                        client);
    }

    private List<HomeOffer> homes() {
        List<HomeOffer> offers = new ArrayList<>();
        for (int i = 0; i < HOME_OFFERS; i++) {
            registry.chooseHomeCluster()
                    .ifPresent(usual -> offers.add(HomeOffer.newBuilder()
                            .setUsual(usual.value())
                            .setMirrored(registry.chooseMirroredHome()
                                    .map(ClusterId::value)
                                    .orElse(0))
                            .build()));
        }
        return offers;
    }
}
