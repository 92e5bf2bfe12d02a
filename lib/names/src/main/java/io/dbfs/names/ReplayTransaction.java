package io.dbfs.names;

import com.google.protobuf.ByteString;
import io.dbfs.common.InodeId;
import io.dbfs.machine.Transaction;
import io.dbfs.names.state.LeaseConflicts;
import io.dbfs.names.state.LeaseTable;
import io.dbfs.names.state.NamesReader;
import io.dbfs.proto.AppliedOperation;
import io.dbfs.proto.EntryRecord;
import io.dbfs.proto.Inode;
import io.dbfs.proto.NameOperation;
import io.dbfs.proto.NameOutcome;
import io.dbfs.proto.NamesCommand;
import io.dbfs.proto.StampedNameOperation;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * The reads and ordinary operations that replay one journal entry. They take effect together or not at all. Each of them throws
 * {@link LeaseConflict} if it needs an inode that a mount has leased.
 */
final class ReplayTransaction {
    private final Transaction outer;
    private final Transaction state;
    private final List<AppliedOperation> applied = new ArrayList<>();

    /** The entry has to be replayed again after these leases were recalled. */
    static final class LeaseConflict extends RuntimeException {
        private final List<Long> leases;

        private LeaseConflict(Collection<Long> leases) {
            super(null, null, false, false);
            this.leases = List.copyOf(leases);
        }

        List<Long> leases() {
            return leases;
        }
    }

    ReplayTransaction(Transaction outer) {
        this.outer = outer;
        state = new Transaction(outer, outer.at());
    }

    /** The records behind this transaction, without checks of leases. */
    Transaction state() {
        return state;
    }

    /** An inode that has a name. */
    Optional<Inode> inode(long id) {
        NamesReader names = new NamesReader(state);
        LeaseConflicts conflicts = LeaseConflicts.ofReader(names.leases(), 0);
        Optional<Inode> inode = id > 0 ? names.observed(conflicts).inode(new InodeId(id)) : Optional.empty();
        requireNone(conflicts.leases());
        return inode.filter(found -> found.getLinkCount() > 0);
    }

    /** The inode with this name in a directory; 0 if the name or the directory does not exist. */
    long lookup(long directory, ByteString name) {
        return inode(directory)
                .flatMap(found -> new NamesReader(state).entry(new InodeId(directory), name))
                .map(EntryRecord::getInode)
                .orElse(0L);
    }

    /** Applies an operation; empty if it was refused. A new inode gets the next id of the namespace. */
    Optional<NameOutcome> execute(NameOperation.Builder operation) {
        return execute(StampedNameOperation.newBuilder().setOperation(operation));
    }

    /** Applies an operation; empty if it was refused. */
    Optional<NameOutcome> execute(StampedNameOperation.Builder operation) {
        Transaction own = new Transaction(state, state.at());
        NameOutcome outcome = NamespaceCommands.decide(
                LeaseTable.NOBODY,
                own,
                NamesCommand.newBuilder().setOperation(operation).build());
        requireNone(outcome.getAwaitedLeasesList());
        if (outcome.hasRefusal()) {
            return Optional.empty();
        }
        own.mergeInto(state);
        applied.add(AppliedOperation.newBuilder()
                .setOperation(operation.getOperation())
                .setOutcome(outcome)
                .build());
        return Optional.of(outcome);
    }

    /** Makes the changes part of the outer transaction, and returns them. */
    List<AppliedOperation> commit() {
        state.mergeInto(outer);
        return applied;
    }

    private static void requireNone(Collection<Long> leases) {
        if (!leases.isEmpty()) {
            throw new LeaseConflict(leases);
        }
    }
}
