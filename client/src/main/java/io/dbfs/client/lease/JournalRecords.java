package io.dbfs.client.lease;

import io.dbfs.client.codec.CommandCall;
import io.dbfs.common.TimeSource;
import io.dbfs.common.takeover.Intent;
import io.dbfs.common.takeover.KeptRecord;
import io.dbfs.common.takeover.KeptStore;
import io.dbfs.common.takeover.RecordKind;
import io.dbfs.names.lease.LeaseHolder;
import io.dbfs.names.lease.LeaseJournal;
import io.dbfs.proto.JournalEntry;
import io.dbfs.proto.JournalReply;
import io.dbfs.proto.JournalState;
import io.dbfs.proto.KeptJournalEntry;
import io.dbfs.proto.NameOperation;
import io.dbfs.proto.NameOutcome;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/** Keeps one journal, so that a successor can ship the entries that the supernode has not confirmed. Guarded by {@link HeldLeases}. */
final class JournalRecords implements LeaseJournal.Observer {
    private final KeptStore store;
    private final long id;
    private final KeptRecord journal;
    private final NavigableMap<Long, KeptRecord> entries = new TreeMap<>();

    private JournalRecords(KeptStore store, long id, KeptRecord journal) {
        this.store = store;
        this.id = id;
        this.journal = journal;
    }

    /** Begins to keep a journal that has no entries yet. */
    static JournalRecords of(KeptStore store, LeaseJournal journal) {
        return new JournalRecords(store, journal.id(), store.add(RecordKind.JOURNAL, journal.id(), journal.applied()));
    }

    /** Returns the journal of the previous daemon, if it had one. */
    static Optional<JournalRecords> claim(KeptStore store) {
        return store.claim(RecordKind.JOURNAL).stream().findAny().map(journal -> {
            JournalRecords records = new JournalRecords(store, journal.owner(), journal);
            for (KeptRecord entry : store.claim(RecordKind.JOURNAL_ENTRY)) {
                long number = entry.parse(KeptJournalEntry.parser()).getNumber();
                // The other entries were only kept for their requests, which hold their own references.
                if (entry.owner() == records.id && number > journal.key()) {
                    records.put(number, entry);
                } else {
                    entry.release();
                }
            }
            return records;
        });
    }

    /** Returns a holder without leases that has the entries of a claimed journal. */
    LeaseHolder restore(TimeSource time) {
        JournalReply opened = JournalReply.newBuilder()
                .setJournal(JournalState.newBuilder().setId(id))
                .build();
        LeaseHolder holder = new LeaseHolder(opened, time.monotonic(), time::epochNanos);
        List<LeaseJournal.Pending> unconfirmed = entries.values().stream()
                .map(entry -> entry.parse(KeptJournalEntry.parser()))
                .map(kept -> LeaseJournal.Pending.of(kept.getEntry(), kept.getOutcome(), time.monotonicNanos()))
                .toList();
        holder.journal().restore(journal.key(), unconfirmed);
        return holder;
    }

    /** Returns the outcome of an operation if an earlier daemon has decided it for this intent. */
    static Optional<NameOutcome> earlierOutcome(Intent intent, NameOperation operation) {
        return intent.takeEarlier(RecordKind.JOURNAL_ENTRY, CommandCall.fingerprintOf(operation))
                .map(entry -> entry.parse(KeptJournalEntry.parser()).getOutcome());
    }

    @Override
    public void decided(Intent intent, long number, JournalEntry entry, NameOutcome outcome) {
        KeptJournalEntry kept = KeptJournalEntry.newBuilder()
                .setNumber(number)
                .setEntry(entry)
                .setOutcome(outcome)
                .build();
        long fingerprint = CommandCall.fingerprintOf(entry.getDecided().getOperation());
        put(number, store.addEffect(intent, RecordKind.JOURNAL_ENTRY, id, fingerprint, kept));
    }

    @Override
    public void returned(long number, JournalEntry entry) {
        KeptJournalEntry kept =
                KeptJournalEntry.newBuilder().setNumber(number).setEntry(entry).build();
        put(number, store.add(RecordKind.JOURNAL_ENTRY, id, 0, kept));
    }

    @Override
    public void replaced(long number, JournalEntry entry) {
        KeptJournalEntry before = Objects.requireNonNull(entries.get(number)).parse(KeptJournalEntry.parser());
        put(
                number,
                store.add(
                        RecordKind.JOURNAL_ENTRY,
                        id,
                        0,
                        before.toBuilder().setEntry(entry).build()));
    }

    private void put(long number, KeptRecord entry) {
        KeptRecord replaced = entries.put(number, entry);
        if (replaced != null) {
            replaced.release();
        }
    }

    @Override
    public void confirmed(long upTo) {
        journal.setKey(upTo);
        release(entries.headMap(upTo, /* inclusive= */ true));
    }

    /** Deletes the records of a journal that has ended. */
    void close() {
        journal.release();
        release(entries);
    }

    private static void release(Map<Long, KeptRecord> some) {
        some.values().forEach(KeptRecord::release);
        some.clear();
    }
}
