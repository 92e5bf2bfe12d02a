package io.dbfs.names.lease;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.common.InodeId;
import io.dbfs.names.JournalRules;
import io.dbfs.proto.EntryRecord;
import io.dbfs.proto.JournalState;
import io.dbfs.proto.NameOperation;
import io.dbfs.proto.NameOutcome;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The one namespace that all mounts are to see: each change is made here when it is decided, wherever that is. Fails as soon as an answer
 * differs. It has no leases, so what equals it has no cycle and no id twice.
 */
final class Reference {
    /** Of open journals, also those of mounts that have crashed. */
    private final Map<Long, LeaseHolder> holders = new TreeMap<>();

    private final Set<Long> ids = new HashSet<>();
    private final Set<Long> revoked = new HashSet<>();
    private final ModelNames supernode;
    private ModelNames names;

    Reference(ModelNames supernode) {
        this.supernode = supernode;
        names = supernode.withoutLeases();
    }

    void opened(LeaseHolder holder) {
        if (isOpen(holder)) {
            holders.put(holder.journal().id(), holder);
        }
    }

    boolean isOpen(LeaseHolder holder) {
        return !revoked.contains(holder.journal().id());
    }

    /** Whether the supernode lacks entries of this journal. */
    boolean isAhead(long journal) {
        LeaseHolder holder = holders.get(journal);
        return holder != null
                && holder.journal().length()
                        > supernode.reader().leases().journal(journal).getApplied();
    }

    boolean isShipped() {
        return holders.keySet().stream().noneMatch(this::isAhead);
    }

    void changed(NameOperation operation, NameOutcome outcome) {
        long id = outcome.getInode().getId();
        assertTrue(!outcome.getCreated() || ids.add(id), "an id is used twice");
        assertEquals(visible(names.apply(operation, id)), visible(outcome), operation::toString);
    }

    private static List<Object> visible(NameOutcome outcome) {
        return List.of(
                outcome.getRefusal().getErrno(),
                JournalRules.changed(outcome).stream()
                        .map(ModelNames::withoutTimes)
                        .toList());
    }

    void listed(long directory, Object listing) {
        assertEquals(ModelNames.list(names.reader(), directory), listing, () -> "listing of " + directory);
    }

    void cached(long directory, List<EntryRecord> entries) {
        assertEquals(entries(directory), entries, "cached names");
    }

    List<EntryRecord> entries(long directory) {
        return names.reader().entriesAfter(new InodeId(directory), 0, Integer.MAX_VALUE);
    }

    /** What a revoked journal had not shipped is taken back until its replay, which {@link ReplayCheck} verifies. The journals of all others must apply as before, in any order. */
    void revoked(long journal) {
        holders.remove(journal);
        revoked.add(journal);
        names = supernode.withoutLeases();
        holders.forEach((id, holder) -> {
            JournalState known = supernode.reader().leases().journal(id);
            long number = holder.journal().applied();
            long inode = known.getNextInode();
            for (LeaseJournal.Pending pending : holder.journal().pending()) {
                if (++number > known.getApplied() && pending.entry().hasDecided()) {
                    NameOutcome again = names.apply(pending.entry().getDecided().getOperation(), inode);
                    assertEquals(pending.entry().getDecided().getDigest(), JournalRules.digest(again));
                    inode += again.getCreated() ? 1 : 0;
                }
            }
        });
    }

    /** Once all is quiet, the supernode has every change. */
    void requireShipped() {
        assertEquals(names.dump(), supernode.dump());
        supernode
                .reader()
                .leases()
                .journals()
                .forEach(journal -> assertEquals(
                        journal.getLeases(),
                        supernode.reader().leases().heldBy(journal.getId()).size()));
    }
}
