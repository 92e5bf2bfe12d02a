package io.dbfs.names.lease;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.Refusals;
import io.dbfs.names.JournalRules;
import io.dbfs.names.state.LeaseConflicts;
import io.dbfs.names.state.LeaseTable;
import io.dbfs.names.state.NamesTables;
import io.dbfs.proto.AcquireLeaseRequest;
import io.dbfs.proto.EntryRecord;
import io.dbfs.proto.FetchEntriesReply;
import io.dbfs.proto.FetchEntriesRequest;
import io.dbfs.proto.HomeOffer;
import io.dbfs.proto.InodeType;
import io.dbfs.proto.JournalBatch;
import io.dbfs.proto.JournalEntry;
import io.dbfs.proto.JournalReply;
import io.dbfs.proto.JournalState;
import io.dbfs.proto.LeaseCommand;
import io.dbfs.proto.NameOperation;
import io.dbfs.proto.NameOutcome;
import io.dbfs.proto.OpenJournalRequest;
import io.dbfs.proto.RenameOperation;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The supernode with its real state machine and recalls, and one cluster.  */
final class ModelSupernode {
    private static final long TICK_MILLIS = 500;

    /** How long a mount may use names that it has cached, with a margin for clocks. */
    private static final long CACHE_MILLIS = 850;

    final ModelNames names = ModelNames.create();
    final Reference reference = new Reference(names);
    final List<ModelMount> mounts = new ArrayList<>();

    /** Files whose contents the cluster has. */
    final Set<Long> contents = new HashSet<>();

    private final Simulation simulation;
    private final Mistake mistake;
    private final Map<Object, NameOutcome> outcomes = new HashMap<>();
    private LeaseRecalls recalls;

    ModelSupernode(Simulation simulation, Mistake mistake) {
        this.simulation = simulation;
        this.mistake = mistake;
        recalls = new LeaseRecalls(simulation::nanos);
        simulation.after(0, this::tick);
    }

    /** Another process leads: it knows what is replicated, and nothing else. */
    void elect() {
        simulation.note(() -> "another leader");
        recalls = new LeaseRecalls(simulation::nanos);
        if (mistake == Mistake.NEW_LEADER_REVOKES_AT_ONCE) {
            table().journals().forEach(this::revoke);
        }
    }

    boolean isQuiet() {
        return !recalls.isRecalling() && reference.isShipped();
    }

    LeaseTable table() {
        return names.reader().leases();
    }

    private void tick() {
        recalls.expired(names.reader()).forEach(this::revoke);
        simulation.after(TICK_MILLIS, this::tick);
    }

    private void revoke(JournalState journal) {
        JournalReply unused = apply(LeaseCommand.newBuilder().setRevoke(journal.getId()));
        if (mistake == Mistake.REVOCATION_DISCARDS_JOURNAL) {
            unused = apply(LeaseCommand.newBuilder().setDiscard(journal.getId()));
        }
        reference.revoked(journal.getId());
    }

    private JournalReply apply(LeaseCommand.Builder command) {
        simulation.note(() -> "commit " + command);
        JournalReply reply = names.apply(command);
        recalls.update(table());
        return reply.toBuilder().addHomes(HomeOffer.newBuilder().setUsual(1)).build();
    }

    void execute(Object id, NameOperation operation, Consumer<NameOutcome> answer) {
        NameOutcome outcome = outcomes.get(id);
        if (outcome == null) {
            List<JournalState> journals = mistake == Mistake.IDS_GIVEN_TWICE ? table().journals() : List.of();
            outcome = names.apply(
                    operation, journals.isEmpty() ? 0 : journals.get(0).getNextInode());
            if (ModelNames.MACHINE.isFinal(outcome)) {
                simulation.note(() -> "commit " + operation);
                reference.changed(operation, outcome);
                outcomes.put(id, outcome);
                // Invalidations of direct changes are not what is modelled here.
                JournalRules.changed(outcome).forEach(inode -> mounts.forEach(mount -> mount.drop(inode.getId())));
            } else if (mistake == Mistake.CONFLICT_IS_REMEMBERED) {
                outcomes.put(id, outcome);
            }
        }
        if (isFree(outcome.getAwaitedLeasesList(), () -> execute(id, operation, answer))) {
            answer.accept(outcome);
        }
    }

    void list(long session, long directory, Consumer<List<EntryRecord>> answer) {
        LeaseConflicts conflicts = LeaseConflicts.ofReader(table(), session);
        Object listing = ModelNames.list(names.reader().observed(conflicts), directory);
        if (mistake == Mistake.READ_IGNORES_LEASES
                || isFree(conflicts.leases(), () -> list(session, directory, answer))) {
            // Otherwise another program of the same mount has made changes since this call began.
            if (table().journals().stream()
                    .noneMatch(own -> own.getSession() == session && reference.isAhead(own.getId()))) {
                reference.listed(directory, listing);
            }
            answer.accept(names.reader().entriesAfter(new InodeId(directory), 0, Integer.MAX_VALUE));
        }
    }

    /** If not, the request is repeated after the recall, unless the leader changes before. */
    private boolean isFree(Collection<Long> conflicts, Runnable request) {
        if (!conflicts.isEmpty()) {
            var _ = recalls.recall(table(), conflicts)
                    .thenRun(() -> simulation.after(simulation.random.nextInt(1, 5), request));
        }
        return conflicts.isEmpty();
    }

    JournalReply open(long session) {
        return apply(LeaseCommand.newBuilder()
                .setOpen(OpenJournalRequest.newBuilder().setSession(session)));
    }

    void acquire(long journal, long lease, List<Long> further, Consumer<JournalReply> answer) {
        AcquireLeaseRequest request = AcquireLeaseRequest.newBuilder()
                .setJournal(journal)
                .setInode(lease)
                .addAllFurther(further)
                .setPartial(simulation.oneIn(3))
                .build();
        JournalReply reply = refusing(() -> {
            var _ = recalls.renew(table(), journal);
            if (recalls.isCoolingDown(lease)) {
                throw new FsException(Errno.EBUSY);
            }
            return apply(LeaseCommand.newBuilder().setGrant(request));
        });
        if (reply.hasRefusal()) {
            answer.accept(reply);
            return;
        }
        JournalReply.Builder records = reply.toBuilder().setNames(LeasedRecords.read(names.reader(), request));
        for (long other : further) {
            if (table().holder(other) == journal) {
                records.putFurther(other, LeasedRecords.read(names.reader(), other));
            }
        }
        JournalReply granted = records.build();
        Set<ModelMount> awaited = new HashSet<>(mounts);
        simulation.after(
                mistake == Mistake.GRANT_BEFORE_CACHES_ARE_DROPPED ? 0 : CACHE_MILLIS, () -> answer.accept(granted));
        mounts.forEach(mount -> simulation.send(mount.host, () -> {
            mount.drop(lease);
            granted.getFurtherMap().keySet().forEach(mount::drop);
            simulation.send(mount.host, () -> {
                if (awaited.remove(mount) && awaited.isEmpty()) {
                    answer.accept(granted);
                }
            });
        }));
    }

    /** Answers with an empty optional if the lease is not held. */
    void fetch(FetchEntriesRequest request, Consumer<Optional<FetchEntriesReply>> answer) {
        try {
            answer.accept(Optional.of(LeasedRecords.fetch(names.reader(), request)));
        } catch (FsException refused) {
            answer.accept(Optional.empty());
        }
    }

    void keep(long journal, boolean waits, Consumer<JournalReply> answer) {
        LeaseRecalls leader = recalls;
        JournalReply renewed = refusing(() -> JournalReply.newBuilder()
                .setJournal(leader.renew(table(), journal))
                .build());
        CompletableFuture<Void> news = leader.news(journal);
        simulation.after(waits && !renewed.hasRefusal() ? LeaseTimes.POLL.toMillis() : 0, () -> news.complete(null));
        var _ = news.thenRun(() -> answer.accept(
                renewed.toBuilder().addAllRecalled(leader.recalled(journal)).build()));
    }

    JournalReply ship(JournalBatch batch) {
        return refusing(() -> {
            JournalState before = table().activeJournal(batch.getJournal());
            JournalReply reply = apply(LeaseCommand.newBuilder()
                    .setBatch(
                            mistake == Mistake.BATCH_WITHOUT_PREDECESSOR
                                    ? batch.toBuilder()
                                            .setAfter(before.getApplied())
                                            .build()
                                    : batch));
            assertEquals("", reply.getRefusal().getMessage());
            for (long id = before.getNextInode(); id < reply.getJournal().getNextInode(); id++) {
                names.reader()
                        .inode(new InodeId(id))
                        .ifPresent(inode -> assertTrue(
                                inode.getType() != InodeType.REGULAR || contents.contains(inode.getId()),
                                "a name without contents"));
            }
            return reply;
        });
    }

    /** Applies a batch of a revoked journal. */
    void replay(JournalBatch batch, Consumer<JournalReply> answer) {
        JournalReply reply = refusing(() -> {
            ReplayCheck check = new ReplayCheck(names, batch, table().journal(batch.getJournal()));
            JournalReply replayed = apply(LeaseCommand.newBuilder()
                    .setBatch(mistake == Mistake.REPLAY_WITHOUT_PRECONDITIONS ? forced(batch) : batch));
            check.verify(replayed.getJournal(), contents);
            reference.revoked(batch.getJournal());
            return replayed;
        });
        reply.getAppliedOperationsList()
                .forEach(applied -> JournalRules.changed(applied.getOutcome())
                        .forEach(inode -> mounts.forEach(mount -> mount.drop(inode.getId()))));
        if (isFree(reply.getAwaitedLeasesList(), () -> replay(batch, answer))) {
            answer.accept(reply);
        }
    }

    private JournalBatch forced(JournalBatch batch) {
        JournalBatch.Builder forced = batch.toBuilder();
        for (JournalEntry.Builder entry : forced.getEntriesBuilderList()) {
            RenameOperation rename = entry.getDecided().getOperation().getRename();
            Long target = names.entries().get(new NamesTables.Name(rename.getNewParent(), rename.getNewName()));
            if (target != null) {
                entry.getDecidedBuilder().setTarget(target);
            }
        }
        return forced.build();
    }

    private static JournalReply refusing(Supplier<JournalReply> request) {
        try {
            return request.get();
        } catch (FsException e) {
            return JournalReply.newBuilder().setRefusal(Refusals.of(e)).build();
        }
    }
}
