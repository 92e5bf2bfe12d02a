package io.dbfs.names.lease;

import com.google.protobuf.ByteString;
import io.dbfs.common.InodeId;
import io.dbfs.common.takeover.Intent;
import io.dbfs.machine.Transaction;
import io.dbfs.names.Capability;
import io.dbfs.names.JournalRules;
import io.dbfs.names.LeaseCommands;
import io.dbfs.names.SetIdentity;
import io.dbfs.names.state.NamesReader;
import io.dbfs.names.state.NamesTables;
import io.dbfs.proto.DecidedOperation;
import io.dbfs.proto.EntryRecord;
import io.dbfs.proto.FetchEntriesReply;
import io.dbfs.proto.HomeOffer;
import io.dbfs.proto.Inode;
import io.dbfs.proto.InodeType;
import io.dbfs.proto.JournalEntry;
import io.dbfs.proto.JournalReply;
import io.dbfs.proto.JournalState;
import io.dbfs.proto.NameOperation;
import io.dbfs.proto.NameOutcome;
import io.dbfs.proto.RenameOperation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A mount's leases under one journal: decides operations on its copy of what they cover. Its user exchanges the messages. When the
 * supernode answers ESTALE, the user calls {@link #revoked}, replays the journal, and drops the holder. Not thread-safe.
 */
public final class LeaseHolder {
    private static final int LEASES_MAX = 4_096;

    /** A program that fills many directories in turn comes back to each one, and is slow if that takes a request. */
    private static final int BUSY_IDLE_FACTOR = 12;

    /** About 40,000 files. */
    private static final long STATE_BYTES_MAX = 16 << 20;

    /** Limits the time that {@link #linkedFiles} takes. */
    private static final int SEARCHED_ENTRIES_MAX = 1_024;

    private final LongSupplier nanoTime;
    private final SupernodeClock clock;
    private final LeaseJournal journal;
    private final LeaseValidity validity;
    private final LeasedState state = new LeasedState();

    /** The leases with the time of their last change, least recently changed first. */
    private final Map<Long, Long> leases = new LinkedHashMap<>();

    /** The leases with a pending request. The value is false if the reply must be ignored. */
    private final Map<Long, Boolean> requested = new HashMap<>();

    private List<HomeOffer> homes = List.of();
    private long nextInode;
    private long endInode;

    private long changedNanos;
    private boolean revoked;

    /**
     * @param nanoTime a monotonic clock
     * @param wallNanos this host's time since the epoch, which may be wrong
     */
    public LeaseHolder(JournalReply opened, LongSupplier nanoTime, LongSupplier wallNanos) {
        this.nanoTime = nanoTime;
        clock = new SupernodeClock(nanoTime, wallNanos);
        journal = new LeaseJournal(opened.getJournal().getId());
        validity = new LeaseValidity(nanoTime, wallNanos);
        changedNanos = nanoTime.getAsLong();
        received(opened);
    }

    public LeaseJournal journal() {
        return journal;
    }

    /**
     * Returns how long the leases remain valid without a renewal. If the result is not positive, other mounts may hold
     * them.
     */
    public long validNanos() {
        return revoked ? 0 : validity.leftNanos();
    }

    /** Records that the leases are gone. The journal gets no further entries, and its batches have to be sent as a replay. */
    public void revoked() {
        revoked = true;
    }

    public boolean isRevoked() {
        return revoked;
    }

    /** Applies the reply to a replayed batch, and returns the entries that the supernode could neither apply nor save. */
    public List<LeaseJournal.Pending> replayed(JournalState known) {
        List<LeaseJournal.Pending> lost = new ArrayList<>();
        Set<Long> lostEntries = Set.copyOf(known.getLostEntriesList());
        long number = journal.applied();
        for (LeaseJournal.Pending pending : journal.pending()) {
            if (lostEntries.contains(++number)) {
                lost.add(pending);
            }
        }
        journal.confirm(known.getApplied());
        return lost;
    }

    /** Whether the journal needs attention: renewals of the leases that the supernode may have recorded, or a replay. */
    public boolean isActive() {
        return revoked || !leases.isEmpty() || !requested.isEmpty() || journal.applied() < journal.length();
    }

    /** Whether a lease covers the inode. */
    public boolean covers(long inode) {
        return state.covers(inode);
    }

    /** Whether the journal has to be shipped before the next operation: it is full, or has used all of its ids. */
    public boolean isExhausted() {
        return journal.isFull() || nextInode == endInode;
    }

    /** Whether a mount can decide this operation, given the leases. */
    public boolean canDecide(NameOperation operation) {
        return JournalRules.isLocal(operation) && !homes.isEmpty() && !mayDropPrivileges(operation);
    }

    /** A write drops privileges first. Its contents do not wait for the journal, so after a crash they could have the old privileges. */
    private boolean mayDropPrivileges(NameOperation operation) {
        return operation.hasSetIdentity()
                ? state.inode(operation.getSetIdentity().getInode())
                        .filter(SetIdentity::isPrivileged)
                        .isPresent()
                : operation.getRemoveXattr().getName().equals(Capability.NAME);
    }

    /** The clusters that new files may get. */
    public Set<Integer> offeredHomes() {
        return homes.stream()
                .flatMap(offer -> Stream.of(offer.getUsual(), offer.getMirrored()))
                .filter(home -> home != 0)
                .collect(Collectors.toSet());
    }

    /** Reads what the leases cover; its methods throw {@link NotLeasedException} for anything else. */
    public NamesReader names() {
        return new NamesReader(state);
    }

    /**
     * Decides an operation that it {@link #canDecide}, and adds it to the journal if it changes something. Requires {@link #validNanos}, and
     * not {@link #isExhausted}.
     *
     * @throws NotLeasedException if it needs another lease
     */
    public NameOutcome decide(Intent intent, NameOperation operation) {
        DecidedOperation.Builder decided =
                DecidedOperation.newBuilder().setOperation(operation).setTimeNanos(clock.now());
        boolean makesFile = operation.getCreate().getType() == InodeType.REGULAR;
        if (makesFile) {
            decided.setHome(nextHome(operation.getCreate().getParent()));
        }
        long subject = JournalRules.attributesOf(operation);
        if (subject != 0) {
            state.inode(subject).ifPresent(before -> decided.setOwner(before.getUid()));
        }
        Transaction changes = state.begin(decided.getTimeNanos());
        NameOutcome outcome = JournalRules.decide(changes, decided, nextInode, journal.id());
        if (outcome.hasRefusal() || (operation.hasCreate() && !outcome.getCreated())) {
            return outcome;
        }
        long now = nanoTime.getAsLong();
        changedNanos = now;
        if (JournalRules.beginsLease(operation, outcome)) {
            leases.put(outcome.getInode().getId(), now);
        }
        for (Inode inode : JournalRules.changed(outcome)) {
            track(changes, inode, now);
        }
        state.commit(changes);
        expectEntries(decided, outcome);
        JournalEntry entry = JournalEntry.newBuilder()
                .setDecided(decided.setDigest(JournalRules.digest(outcome)))
                .build();
        journal.addDecision(intent, LeaseJournal.Pending.of(entry, outcome, now), outcome);
        if (outcome.getCreated()) {
            nextInode++;
        }
        makeRoom();
        return outcome;
    }

    /** Records which inodes had the names that an operation has removed or replaced. */
    private static void expectEntries(DecidedOperation.Builder decided, NameOutcome outcome) {
        NameOperation operation = decided.getOperation();
        if (operation.hasUnlink() || operation.hasRemoveDirectory() || operation.hasRename()) {
            decided.setSource(outcome.getInode().getId());
        }
        if (operation.hasRename()) {
            RenameOperation rename = operation.getRename();
            for (Inode other : outcome.getAlsoChangedList()) {
                if (other.getId() != rename.getParent() && other.getId() != rename.getNewParent()) {
                    decided.setTarget(other.getId());
                }
            }
        }
    }

    /**
     * Chooses the next home. It names a mirrored cluster only if the directory requires one, which {@link #leaveHome}
     * relies on.
     */
    private HomeOffer nextHome(long directory) {
        HomeOffer offer = homes.get((int) (nextInode % homes.size()));
        return offer.getMirrored() == 0
                        || state.inode(directory).filter(Inode::getMirrored).isPresent()
                ? offer
                : offer.toBuilder().clearMirrored().build();
    }

    private void track(Transaction changes, Inode inode, long nowNanos) {
        long lease = leases.remove(inode.getId()) != null ? inode.getId() : inode.getParent();
        if (inode.getLinkCount() == 0) {
            requested.replace(inode.getId(), false);
            state.ended(inode.getId());
            LeasedRecords.delete(changes, inode);
        } else {
            leases.remove(lease);
            leases.put(lease, nowNanos);
        }
    }

    private void makeRoom() {
        while (!revoked && (leases.size() > LEASES_MAX || state.bytes() > STATE_BYTES_MAX)) {
            giveBack(leases.keySet().iterator().next());
        }
    }

    /** Moves the contents of a file whose creation was never sent; false if they cannot move to that cluster. */
    public interface ContentsMover {
        boolean move(long file, int cluster);
    }

    /**
     * Moves new files away from an unreachable cluster, if the supernode offers another home and their contents can
     * move.
     */
    public void leaveHome(int silent, ContentsMover mover) {
        journal.replaceAll(pending -> {
            DecidedOperation creation = pending.entry().getDecided();
            boolean mirrored = creation.getHome().getMirrored() != 0;
            for (HomeOffer offer : homes) {
                int home = mirrored ? offer.getMirrored() : offer.getUsual();
                if (pending.newFile() != 0
                        && home != 0
                        && home != silent
                        && !creation.getAbandonedHomesList().contains(home)
                        && mover.move(pending.newFile(), home)) {
                    setHome(pending.newFile(), home);
                    JournalEntry.Builder entry = pending.entry().toBuilder();
                    entry.getDecidedBuilder()
                            .setHome(HomeOffer.newBuilder().setUsual(home).setMirrored(mirrored ? home : 0))
                            .addAbandonedHomes(silent);
                    return new LeaseJournal.Pending(
                            entry.build(), pending.changed(), pending.newFile(), null, pending.addedNanos());
                }
            }
            return pending;
        });
    }

    private void setHome(long file, int home) {
        Transaction changes = state.begin(0);
        state.inode(file)
                .ifPresent(inode -> NamesTables.INODES.put(
                        changes,
                        new InodeId(file),
                        inode.toBuilder().setHomeCluster(home).build()));
        state.commit(changes);
    }

    /**
     * Begins to ask for a lease; false if that is needless. The journal has to be shipped after this call and before the request, since it
     * may return the same lease. {@link #granted} or {@link #notGranted} must follow.
     */
    public boolean request(long lease) {
        return !covers(lease) && requested.putIfAbsent(lease, true) == null;
    }

    /** Takes a lease, unless its recall has overtaken the reply. {@code sentNanos}: when the request was first sent. */
    public void granted(long lease, JournalReply reply, long sentNanos) {
        renewed(reply, sentNanos);
        boolean wanted = Objects.requireNonNull(requested.remove(lease));
        if (!wanted || revoked || covers(lease)) {
            giveBack(lease);
            return;
        }
        state.granted(lease, reply.getNames());
        leases.put(lease, nanoTime.getAsLong());
        makeRoom();
    }

    /**
     * The request that must precede the use of a name, if its directory has a partial lease and the name is unknown. The journal need not
     * be shipped for it.
     */
    public Optional<EntryFetch> missingEntry(long directory, ByteString name) {
        return state.missingEntry(journal.id(), directory, name);
    }

    /** Applies the reply to a {@link #missingEntry}, unless the lease has been returned in the meantime. */
    public void fetched(EntryFetch fetch, FetchEntriesReply reply) {
        state.fetched(fetch, reply);
        makeRoom();
    }

    /**
     * The files that a removal is about to reach and that need leases of their own, because they have several links: those that follow
     * this name in its directory, then those before it, then, if {@code recursive}, those in the other leased directories.
     */
    public List<Long> linkedFiles(long directory, ByteString name, boolean recursive) {
        long cookie =
                state.storedEntry(directory, name).map(EntryRecord::getCookie).orElse(0L);
        List<EntryRecord> entries = state.storedEntries(directory, cookie, SEARCHED_ENTRIES_MAX);
        entries.addAll(state.storedEntries(directory, 0, SEARCHED_ENTRIES_MAX / 4));
        for (Iterator<Long> held = leases.keySet().iterator();
                recursive && held.hasNext() && entries.size() < SEARCHED_ENTRIES_MAX; ) {
            entries.addAll(state.storedEntries(held.next(), 0, SEARCHED_ENTRIES_MAX / 4));
        }
        return entries.stream()
                .filter(entry -> entry.getType() != InodeType.DIRECTORY && !covers(entry.getInode()))
                .map(EntryRecord::getInode)
                .distinct()
                .limit(LeaseCommands.FURTHER_GRANTS_MAX)
                .toList();
    }

    /** As {@link #granted} or {@link #notGranted}, for a lease that was asked for along with another. */
    public void answered(long further, JournalReply reply, long sentNanos) {
        if (reply.containsFurther(further)) {
            granted(
                    further,
                    reply.toBuilder().setNames(reply.getFurtherOrThrow(further)).build(),
                    sentNanos);
        } else {
            notGranted(further);
        }
    }

    /** A request has failed. The lease is returned all the same, because an attempt whose reply was lost may have got it. */
    public void notGranted(long lease) {
        requested.remove(lease);
        giveBack(lease);
    }

    /** Applies the reply to a renewal that was first sent at {@code sentNanos}. */
    public void renewed(JournalReply reply, long sentNanos) {
        validity.renewed(sentNanos);
        received(reply);
        clock.asked(sentNanos, reply.getTimeNanos());
        if (reply.getRecalledCount() > 0) {
            if (reply.getSuspended()) {
                requested.replaceAll((lease, wanted) -> false);
                List.copyOf(leases.keySet()).forEach(this::giveBack);
            }
            // Recalls are repeated while the journal cannot be shipped, and must not fill it.
            Set<Long> returning = new HashSet<>();
            journal.pending().forEach(pending -> returning.add(pending.entry().getReturned()));
            for (long lease : reply.getRecalledList()) {
                // Negative IDs are barriers, and each search adds a new one.
                if (!returning.contains(lease) && (lease > 0 || !journal.isFull())) {
                    giveBack(lease);
                }
            }
            journal.hurry();
        }
    }

    /** Applies what any reply says about the journal. Replies may come in any order. */
    public void received(JournalReply reply) {
        JournalState known = reply.getJournal();
        journal.confirm(known.getApplied());
        if (known.getEndInode() > endInode) {
            nextInode = known.getNextInode();
            endInode = known.getEndInode();
        }
        if (reply.getHomesCount() > 0) {
            homes = reply.getHomesList();
        }
        clock.reported(reply.getTimeNanos());
    }

    /** Returns all leases if nothing was changed under any for this long, and otherwise those that were unused for much longer. */
    public void giveBackIdle(long idleNanos) {
        long now = nanoTime.getAsLong();
        long limit = now - changedNanos >= idleNanos ? idleNanos : BUSY_IDLE_FACTOR * idleNanos;
        while (!revoked && !leases.isEmpty() && now - leases.values().iterator().next() >= limit) {
            giveBack(leases.keySet().iterator().next());
        }
    }

    /** The return is an entry of the journal, so it cannot overtake the changes that were made under the lease. */
    private void giveBack(long lease) {
        if (revoked) {
            return;
        }
        requested.replace(lease, false);
        if (leases.remove(lease) != null) {
            state.ended(lease);
            List<Inode> covered = new ArrayList<>(List.of(state.inode(lease).orElseThrow()));
            for (EntryRecord entry : names().entriesAfter(new InodeId(lease), 0, Integer.MAX_VALUE)) {
                if (!leases.containsKey(entry.getInode())) {
                    state.inode(entry.getInode()).ifPresent(covered::add);
                }
            }
            Transaction changes = state.begin(0);
            covered.forEach(inode -> LeasedRecords.delete(changes, inode));
            state.commit(changes);
        }
        journal.addReturn(new LeaseJournal.Pending(
                JournalEntry.newBuilder().setReturned(lease).build(), new long[0], 0, null, nanoTime.getAsLong()));
    }
}
