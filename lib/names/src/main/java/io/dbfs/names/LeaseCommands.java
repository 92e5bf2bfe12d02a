package io.dbfs.names;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.Refusals;
import io.dbfs.common.SessionId;
import io.dbfs.machine.ApplyContext;
import io.dbfs.machine.CachedReader;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.machine.LogPositions;
import io.dbfs.machine.Transaction;
import io.dbfs.names.state.LeaseTable;
import io.dbfs.names.state.NamesReader;
import io.dbfs.names.state.NamesTables;
import io.dbfs.names.state.NamesTransaction;
import io.dbfs.names.state.Orphans;
import io.dbfs.proto.AcquireLeaseRequest;
import io.dbfs.proto.ClusterPair;
import io.dbfs.proto.DecidedOperation;
import io.dbfs.proto.DirectoryLeaseRecord;
import io.dbfs.proto.HomeOffer;
import io.dbfs.proto.Inode;
import io.dbfs.proto.JournalBatch;
import io.dbfs.proto.JournalEntry;
import io.dbfs.proto.JournalReplay;
import io.dbfs.proto.JournalReply;
import io.dbfs.proto.JournalState;
import io.dbfs.proto.LeaseCommand;
import io.dbfs.proto.NameOperation;
import io.dbfs.proto.NameOutcome;
import io.dbfs.proto.NamespaceRecord;
import io.dbfs.proto.RegisteredCluster;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;

/** Applies one command to a journal and its leases. */
public final class LeaseCommands {
    /** Entries that are read at once and sent with a grant. A larger directory only has partial leases. */
    public static final int GRANTED_ENTRIES_MAX = 8_000;

    /** Leases that are granted along with the one that is needed. */
    public static final int FURTHER_GRANTS_MAX = 256;

    /** Inode ids that a journal gets at a time. When it is discarded, the unused ones are queued for release in one commit. */
    static final int INODE_RANGE = 8_192;

    /** How far a mount's time may be ahead of the log's. */
    private static final long AHEAD_NANOS_MAX = TimeUnit.MINUTES.toNanos(1);

    private final Transaction state;
    private final NamesReader names;
    private final JournalState.Builder journal = JournalState.newBuilder();
    private long latestNanos;

    private LeaseCommands(Transaction state) {
        this.state = state;
        this.names = new NamesReader(state);
    }

    static JournalReply decide(Transaction state, LeaseCommand command) {
        // The entries of a batch ask for the same few leases again and again.
        Transaction changes = new Transaction(new CachedReader(state), state.at());
        JournalReply reply = new LeaseCommands(changes).apply(command);
        changes.mergeInto(state);
        return reply;
    }

    private JournalReply apply(LeaseCommand command) {
        try {
            return switch (command.getCommandCase()) {
                case OPEN -> open(command.getOpen().getSession());
                case GRANT -> loadActive(command.getGrant().getJournal()).grant(command.getGrant());
                case BATCH ->
                    command.getBatch().hasReplay() && keepsRevoked()
                            ? load(command.getBatch().getJournal()).replay(command.getBatch())
                            : loadActive(command.getBatch().getJournal()).ship(command.getBatch());
                case REVOKE -> load(command.getRevoke()).revoke();
                case DISCARD -> load(command.getDiscard()).discard();
                case COMMAND_NOT_SET -> throw new IllegalStateException("command of a newer version");
            };
        } catch (FsException refused) {
            state.discard();
            return JournalReply.newBuilder().setRefusal(Refusals.of(refused)).build();
        }
    }

    /**
     * Closes all journals of a restored state. Discarding them would delete the contents of files created after the
     * backup.
     */
    static void endAll(Transaction state) {
        for (JournalState open : new NamesReader(state).leases().journals()) {
            var _ = new LeaseCommands(state).load(open.getId()).end();
        }
    }

    private LeaseCommands load(long id) {
        journal.mergeFrom(names.leases().journal(id));
        return this;
    }

    private LeaseCommands loadActive(long id) {
        journal.mergeFrom(names.leases().activeJournal(id));
        return this;
    }

    private boolean keepsRevoked() {
        return state.at().level() >= FeatureLevel.RELEASE_0_3;
    }

    private JournalReply open(long session) {
        if (names.session(new SessionId(session)).isEmpty()) {
            throw new FsException(Errno.ESTALE, "session " + session + " has ended");
        }
        for (JournalState open : names.leases().journals()) {
            if (open.getSession() == session
                    && open.getApplied() == 0
                    && open.getLeases() == 0
                    && !LeaseTable.isRevoked(open)) {
                // Made by an earlier attempt.
                return load(open.getId()).save(0);
            }
        }
        journal.setId(new NamesTransaction(state, 0).number()).setSession(session);
        return save(1);
    }

    /** Fails with EBUSY unless the journal can have this lease. */
    public static void requireGrantable(NamesReader names, AcquireLeaseRequest request) {
        long entriesMax = request.getPartial() ? Long.MAX_VALUE : GRANTED_ENTRIES_MAX;
        if (!isGrantable(names, request.getJournal(), request.getInode(), entriesMax)) {
            throw new FsException(Errno.EBUSY, "inode " + request.getInode() + " cannot be leased now");
        }
    }

    /** Whether the journal can have this lease. */
    public static boolean isGrantable(NamesReader names, long journal, long lease) {
        return isGrantable(names, journal, lease, GRANTED_ENTRIES_MAX);
    }

    private static boolean isGrantable(NamesReader names, long journal, long lease, long entriesMax) {
        long holder = names.leases().holder(lease);
        boolean suits = lease > 0
                && names.inode(new InodeId(lease))
                        .filter(inode -> inode.getLinkCount() > 1 && inode.getSize() <= entriesMax)
                        .isPresent();
        // Files of release 0.1 know their directory only when the index is complete.
        return suits
                && (holder == LeaseTable.NOBODY || holder == journal)
                && names.index().progress().getComplete();
    }

    private JournalReply grant(AcquireLeaseRequest request) {
        // A leader of release 0.2 copies the field into the log, although it does not know it.
        boolean knowsPartial = state.at().level() >= FeatureLevel.RELEASE_0_3;
        requireGrantable(
                names,
                knowsPartial ? request : request.toBuilder().clearPartial().build());
        hold(request.getInode());
        request.getFurtherList().stream()
                .filter(lease -> isGrantable(names, journal.getId(), lease))
                .forEach(this::hold);
        return save(0);
    }

    private JournalReply ship(JournalBatch batch) {
        if (Long.compareUnsigned(batch.getAfter(), journal.getApplied()) > 0) {
            return refuse(discard(), "is missing");
        }
        boolean wantsPosition = false;
        for (long at = journal.getApplied() - batch.getAfter(); at < batch.getEntriesCount(); at++) {
            JournalEntry entry = batch.getEntries((int) at);
            if (entry.hasReturned()) {
                release(entry.getReturned());
            } else if (!repeat(entry.getDecided())) {
                return refuse(revoke(), "has another outcome at the supernode");
            }
            journal.setApplied(journal.getApplied() + 1);
            wantsPosition |= entry.getDecided().getOperation().getWithLogPosition();
        }
        JournalReply reply = batch.getLast() ? end() : save(0);
        return wantsPosition
                ? reply.toBuilder().setLogPosition(LogPositions.of(state.at())).build()
                : reply;
    }

    /** Applies an operation if it has the same outcome as in the mount. */
    private boolean repeat(DecidedOperation decided) {
        NameOperation operation = decided.getOperation();
        if (!isValid(decided)) {
            return false;
        }
        ApplyContext at = state.at();
        long nanos = Math.min(decided.getTimeNanos(), at.timeNanos() + AHEAD_NANOS_MAX);
        Transaction own = new Transaction(state, at.with(at.position(), nanos));
        NameOutcome outcome = JournalRules.decide(own, decided, journal.getNextInode(), journal.getId());
        if (outcome.hasRefusal() || JournalRules.digest(outcome) != decided.getDigest()) {
            return false;
        }
        own.mergeInto(state);
        latestNanos = Math.max(latestNanos, nanos);
        if (outcome.getCreated()) {
            dropContents(decided.getAbandonedHomesList(), journal.getNextInode());
            journal.setNextInode(journal.getNextInode() + 1);
        }
        if (JournalRules.beginsLease(operation, outcome)) {
            hold(outcome.getInode().getId());
        }
        for (Inode inode : JournalRules.changed(outcome)) {
            if (inode.getLinkCount() == 0) {
                release(inode.getId());
            }
        }
        return true;
    }

    private boolean isValid(DecidedOperation decided) {
        NameOperation operation = decided.getOperation();
        return JournalRules.isLocal(operation) && (!operation.hasCreate() || (hasIds() && knowsHomes(decided)));
    }

    /** Clusters are numbered from 1; 0 is none. */
    private boolean knowsHomes(DecidedOperation decided) {
        int last = names.namespace().getLastCluster();
        HomeOffer home = decided.getHome();
        return Math.min(home.getUsual(), home.getMirrored()) >= 0
                && Math.max(home.getUsual(), home.getMirrored()) <= last
                && decided.getAbandonedHomesList().stream()
                        .allMatch(left ->
                                left > 0 && left <= last && left != home.getUsual() && left != home.getMirrored());
    }

    private void dropContents(List<Integer> clusters, long inode) {
        if (!clusters.isEmpty()) {
            NamesTransaction transaction = new NamesTransaction(state, 0);
            clusters.stream().distinct().forEach(cluster -> Orphans.releaseContents(transaction, cluster, inode));
            transaction.flush();
        }
    }

    private boolean hasIds() {
        return journal.getNextInode() < journal.getEndInode();
    }

    private void hold(long lease) {
        if (names.leases().holder(lease) == LeaseTable.NOBODY) {
            NamesTables.LEASES.put(
                    state,
                    lease,
                    DirectoryLeaseRecord.newBuilder()
                            .setJournal(journal.getId())
                            .build());
            journal.setLeases(journal.getLeases() + 1);
        }
    }

    private void release(long lease) {
        if (names.leases().holder(lease) == journal.getId()) {
            NamesTables.LEASES.delete(state, lease);
            journal.setLeases(journal.getLeases() - 1);
        }
    }

    /** Applies the entries of a journal that has lost its leases, up to the first one that needs a lease of another mount. */
    private JournalReply replay(JournalBatch batch) {
        if (Long.compareUnsigned(batch.getAfter(), journal.getApplied()) > 0) {
            return refuse(discard(), "is missing");
        }
        // The mount may have learned of the revocation before it was committed.
        takeLeases();
        List<Long> unacknowledged = journal.getLostEntriesList().stream()
                .filter(entry -> entry > batch.getAfter())
                .toList();
        journal.clearLostEntries().addAllLostEntries(unacknowledged);
        JournalReply.Builder reply = JournalReply.newBuilder();
        for (long at = journal.getApplied() - batch.getAfter(); at < batch.getEntriesCount(); at++) {
            JournalEntry entry = batch.getEntries((int) at);
            if (!entry.hasReturned()) {
                if (!isValid(entry.getDecided())) {
                    return refuse(discard(), "is not valid");
                }
                if (!replay(entry.getDecided(), batch.getReplay(), reply)) {
                    return reply.mergeFrom(save(0)).build();
                }
            }
            journal.setApplied(journal.getApplied() + 1);
        }
        return reply.mergeFrom(batch.getLast() ? end() : save(0)).build();
    }

    /** Returns false, and changes nothing but the reply, if other mounts have to return leases first. */
    private boolean replay(DecidedOperation decided, JournalReplay replay, JournalReply.Builder reply) {
        ReplayTransaction changes = new ReplayTransaction(state);
        LostAndFound recovery = new LostAndFound(changes, journal, replay.getHost());
        boolean applied;
        try {
            applied = new EntryReplay(changes, recovery, decided, journal, replay.getRewrittenList()).apply();
            recovery.finish();
        } catch (ReplayTransaction.LeaseConflict conflict) {
            reply.addAllAwaitedLeases(conflict.leases());
            return false;
        }
        reply.addAllAppliedOperations(changes.commit());
        journal.clearRecoveryDirectories().addAllRecoveryDirectories(recovery.directories());
        if (!applied) {
            journal.addLostEntries(journal.getApplied() + 1);
        }
        if (decided.getOperation().hasCreate()) {
            dropContents(decided.getAbandonedHomesList(), journal.getNextInode());
            if (!applied && JournalRules.home(decided) != 0) {
                dropContents(List.of(JournalRules.home(decided)), journal.getNextInode());
            }
            journal.setNextInode(journal.getNextInode() + 1);
        }
        return true;
    }

    /** The entries before this one stay applied. */
    private JournalReply refuse(JournalReply reply, String why) {
        String message = "entry " + (journal.getApplied() + 1) + " of journal " + journal.getId() + " " + why;
        return reply.toBuilder().setRefusal(Refusals.of(Errno.ESTALE, message)).build();
    }

    /** The mount may only be paused, so it keeps what it needs for a replay: the count of entries, the ids and their contents. */
    private JournalReply revoke() {
        if (!keepsRevoked() || !mayHaveChanges()) {
            return discard();
        }
        takeLeases();
        return save(0);
    }

    /** Changes need a lease, whose return follows them in the journal. */
    private boolean mayHaveChanges() {
        return journal.getLeases() > 0 || LeaseTable.isRevoked(journal);
    }

    private void takeLeases() {
        if (!LeaseTable.isRevoked(journal)) {
            names.leases().heldBy(journal.getId()).forEach(this::release);
            NamesTransaction transaction = new NamesTransaction(state, 0);
            journal.setRevokedNanos(Math.max(1, transaction.now()))
                    .setRevokedElapsedNanos(state.at().elapsedNanos());
            transaction.namespace().setJournals(transaction.namespace().getJournals() - 1);
            transaction.flush();
        }
    }

    /** Contents are shipped before their names, so any cluster may have some for ids that will never get one. */
    private JournalReply discard() {
        NamesTransaction transaction = new NamesTransaction(state, 0);
        List<String> mirrors =
                names.clusterPairs().stream().map(ClusterPair::getMirror).toList();
        for (RegisteredCluster cluster : names.clusters()) {
            if (mayHaveChanges() && !mirrors.contains(cluster.getName())) {
                LongStream.range(journal.getNextInode(), journal.getEndInode())
                        .forEach(inode -> Orphans.releaseContents(transaction, cluster.getId(), inode));
            }
        }
        transaction.flush();
        return end();
    }

    private JournalReply end() {
        names.leases().heldBy(journal.getId()).forEach(this::release);
        NamesTables.JOURNALS.delete(state, journal.getId());
        return finish(new NamesTransaction(state, 0), LeaseTable.isRevoked(journal) ? 0 : -1);
    }

    private JournalReply save(int newJournals) {
        NamesTransaction transaction = new NamesTransaction(state, 0);
        if (!hasIds() && !LeaseTable.isRevoked(journal)) {
            long first = transaction.reserveInodes(INODE_RANGE);
            journal.setNextInode(first).setEndInode(first + INODE_RANGE);
        }
        NamesTables.JOURNALS.put(state, journal.getId(), journal.build());
        return finish(transaction, newJournals);
    }

    private JournalReply finish(NamesTransaction transaction, int newJournals) {
        NamespaceRecord.Builder namespace = transaction.namespace();
        long earlierNanos =
                state.at().isFromWrongClock(namespace.getJournalTimeNanos()) ? 0 : namespace.getJournalTimeNanos();
        namespace
                .setJournals(namespace.getJournals() + newJournals)
                .setJournalTimeNanos(Math.max(earlierNanos, latestNanos));
        transaction.flush();
        return JournalReply.newBuilder()
                .setJournal(journal)
                .setTimeNanos(transaction.now())
                .build();
    }
}
