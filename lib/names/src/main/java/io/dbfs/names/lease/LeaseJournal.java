package io.dbfs.names.lease;

import io.dbfs.common.takeover.Intent;
import io.dbfs.names.JournalRules;
import io.dbfs.proto.Inode;
import io.dbfs.proto.InodeType;
import io.dbfs.proto.JournalBatch;
import io.dbfs.proto.JournalEntry;
import io.dbfs.proto.NameOperation;
import io.dbfs.proto.NameOutcome;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The ordered changes that a mount has made under its leases and that the supernode has not confirmed. Entries are
 * numbered from 1. Not thread-safe.
 */
public final class LeaseJournal {
    /** Entries that make a batch due before its time. */
    private static final int BATCH_ENTRIES = 256;

    private static final int BATCH_BYTES_MAX = 1 << 20;

    /** A recall waits for all of these. */
    private static final int ENTRIES_MAX = 4_096;

    private static final int BYTES_MAX = 4 << 20;

    private final long id;
    private final Deque<Pending> entries = new ArrayDeque<>();
    private long applied;
    private long bytes;

    /** The last entry that another mount may wait for. */
    private long urgent;

    /** The entry that created the newest regular file. */
    private long newestFile;

    private long lastChange;

    private Observer observer = Observer.NONE;

    /** Receives each change of a journal in order to keep a copy. */
    public interface Observer {
        Observer NONE = new Observer() {};

        /** Reports a new entry for an operation, with the intent of its request and the result for the program. */
        default void decided(Intent intent, long number, JournalEntry entry, NameOutcome outcome) {}

        /** Reports a new entry that returns a lease. */
        default void returned(long number, JournalEntry entry) {}

        default void replaced(long number, JournalEntry entry) {}

        default void confirmed(long upTo) {}
    }

    /**
     * An entry that is not confirmed.
     *
     * @param changed the inodes that it changes
     * @param newFile the regular file that it creates, or 0
     * @param deletedFile the regular file whose last name it removes
     */
    public record Pending(
            JournalEntry entry,
            long[] changed,
            long newFile,
            @Nullable Inode deletedFile,
            long addedNanos) {
        /** Describes an entry whose operation had this outcome. */
        public static Pending of(JournalEntry entry, NameOutcome outcome, long addedNanos) {
            List<Inode> changed = JournalRules.changed(outcome);
            long[] ids = new long[changed.size()];
            Inode deletedFile = null;
            for (int i = 0; i < ids.length; i++) {
                Inode inode = changed.get(i);
                ids[i] = inode.getId();
                if (inode.getType() == InodeType.REGULAR && inode.getLinkCount() == 0) {
                    deletedFile = inode;
                }
            }
            boolean makesFile = entry.getDecided().getOperation().getCreate().getType() == InodeType.REGULAR;
            return new Pending(entry, ids, makesFile ? outcome.getInode().getId() : 0, deletedFile, addedNanos);
        }

        /** Whether a program would miss it, unlike an access time or the return of a lease. */
        public boolean isChange() {
            return entry.hasDecided() && !entry.getDecided().getOperation().hasTouch();
        }
    }

    /**
     * Entries to ship.
     *
     * @param newestFile the contents of new files up to this id have to be stored before the batch is sent
     */
    public record Batch(JournalBatch message, long newestFile) {}

    LeaseJournal(long id) {
        this.id = id;
    }

    public long id() {
        return id;
    }

    /** The number of the last entry. */
    public long length() {
        return applied + entries.size();
    }

    /** The number of the last entry that is durable. */
    public long applied() {
        return applied;
    }

    /** The number of the last entry that {@link Pending#isChange}; 0 if there was none. */
    public long lastChange() {
        return lastChange;
    }

    /** Whether further operations have to wait for a batch. */
    boolean isFull() {
        return entries.size() >= ENTRIES_MAX || bytes >= BYTES_MAX;
    }

    /** A view, oldest first. */
    public Collection<Pending> pending() {
        return Collections.unmodifiableCollection(entries);
    }

    /** Reports all later changes to an observer. */
    public void observe(Observer changes) {
        observer = changes;
    }

    /** Fills a new journal with the entries after {@code confirmed} that another process has added to it. */
    public void restore(long confirmed, List<Pending> unconfirmed) {
        applied = confirmed;
        unconfirmed.forEach(this::append);
    }

    void addDecision(Intent intent, Pending pending, NameOutcome outcome) {
        append(pending);
        observer.decided(intent, length(), pending.entry(), outcome);
    }

    void addReturn(Pending pending) {
        append(pending);
        observer.returned(length(), pending.entry());
    }

    private void append(Pending pending) {
        entries.add(pending);
        bytes += pending.entry().getSerializedSize();
        if (pending.isChange()) {
            lastChange = length();
        }
        if (pending.newFile() != 0) {
            newestFile = length();
        }
    }

    /** Replaces entries that were never sent. */
    void replaceAll(UnaryOperator<Pending> change) {
        for (int left = entries.size(); left > 0; left--) {
            Pending before = entries.removeFirst();
            Pending after = change.apply(before);
            bytes += after.entry().getSerializedSize() - before.entry().getSerializedSize();
            entries.addLast(after);
            if (!after.entry().equals(before.entry())) {
                observer.replaced(length() - left + 1, after.entry());
            }
        }
    }

    /**
     * Makes all entries due if they create this file and may be shipped before its contents are stored. That is the case unless they
     * rename or link something, which could put an empty file in the place of a complete one. Returns whether they are due.
     */
    public boolean hurryCreationOf(long file) {
        boolean creates = false;
        for (Pending pending : entries) {
            NameOperation operation = pending.entry().getDecided().getOperation();
            if (operation.hasRename() || operation.hasLink()) {
                return false;
            }
            creates |= pending.newFile() == file;
        }
        if (creates) {
            hurry();
        }
        return creates;
    }

    /** Makes all entries so far due. */
    void hurry() {
        urgent = length();
    }

    /** The last entry to ship now, if each may wait for {@code delayNanos}; at most {@link #applied} if none is due. */
    public long due(long nowNanos, long delayNanos) {
        if (entries.isEmpty()
                || (entries.size() < BATCH_ENTRIES
                        && nowNanos - entries.getFirst().addedNanos() < delayNanos)) {
            return urgent;
        }
        // The newest file is probably being written. Once its name is shipped, its contents need a commit of their own.
        return Math.max(urgent, newestFile > applied + 1 ? newestFile - 1 : length());
    }

    /**
     * Returns the entry before the creation of a file, if a batch may end there: the file was created after
     * {@code sinceNanos}, the batch is not empty, and no later entry is urgent. Otherwise returns the last entry.
     */
    public long beforeCreation(long file, long sinceNanos) {
        long previous = applied;
        for (Pending pending : entries) {
            if (pending.newFile() == file
                    && pending.addedNanos() - sinceNanos > 0
                    && previous > applied
                    && previous >= urgent) {
                break;
            }
            previous++;
        }
        return previous;
    }

    /** The next entries up to this one, as many as fit a batch. */
    public Batch batch(long upTo) {
        JournalBatch.Builder batch = JournalBatch.newBuilder().setJournal(id).setAfter(applied);
        long count = Math.min(upTo - applied, JournalRules.BATCH_ENTRIES_MAX);
        long size = 0;
        long file = 0;
        for (Pending pending : entries) {
            if (batch.getEntriesCount() >= count || size >= BATCH_BYTES_MAX) {
                break;
            }
            batch.addEntries(pending.entry());
            size += pending.entry().getSerializedSize();
            file = Math.max(file, pending.newFile());
        }
        return new Batch(batch.build(), file);
    }

    void confirm(long upTo) {
        if (upTo > applied) {
            observer.confirmed(upTo);
        }
        for (; applied < upTo; applied++) {
            bytes -= entries.removeFirst().entry().getSerializedSize();
        }
    }
}
