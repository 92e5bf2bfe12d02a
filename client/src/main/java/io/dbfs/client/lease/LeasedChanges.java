package io.dbfs.client.lease;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.dbfs.client.codec.NameCalls;
import io.dbfs.client.codec.NameCommandCodec;
import io.dbfs.client.connection.NamesClient;
import io.dbfs.client.model.EntryName;
import io.dbfs.client.model.Identity;
import io.dbfs.client.model.NameCommand;
import io.dbfs.client.model.NameOutcome;
import io.dbfs.common.Caller;
import io.dbfs.common.InodeId;
import io.dbfs.common.Refusals;
import io.dbfs.names.lease.NotLeasedException;
import io.dbfs.proto.InodeType;
import io.dbfs.proto.LeasedNames;
import io.dbfs.proto.NameOperation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Executes commands under leases where it has or can get them, and at the supernode otherwise. Thread-safe; blocks. */
record LeasedChanges(
        NamesClient supernode,
        HeldLeases held,
        JournalShipper shipper,
        LeaseRequests requests,
        LeaseDemand demand,
        TreeRemoval removal) {
    /** A rename may need the leases of its source and its target. */
    private static final int FURTHER_LEASES_MAX = 2;

    NameOutcome execute(Caller caller, NameCommand command) {
        if (caller.intent().hasEarlierEffects()) {
            return repeat(caller, command);
        }
        if (command instanceof NameCommand.TouchInodes touch) {
            return touch(caller, touch);
        }

        if (command instanceof NameCommand.Create create && create.home() != null) {
            // A file that is created under a lease gets the home cluster of the journal.
            return send(caller, command);
        }
        if (command instanceof NameCommand.RemoveDirectory directory && directory.onlyPlain()) {
            // Only the supernode knows the quotas and exports.
            return send(caller, command);
        }
        boolean removesTree = TreeRemoval.includes(command) && removal.removing(command);
        if (command instanceof NameCommand.OfEntry change
                && !held.covers(change.entry().parent())
                && wants(change.entry().parent(), removesTree)) {
            acquire(change.entry().parent(), command);
        }
        return subject(command).flatMap(inode -> decide(inode, caller, command)).orElseGet(() -> send(caller, command));
    }

    /** An earlier daemon may have decided the command, or sent it to the supernode, which then knows its outcome. */
    private NameOutcome repeat(Caller caller, NameCommand command) {
        return JournalRecords.earlierOutcome(
                        caller.intent(),
                        NameCommandCodec.toProto(caller, command).build())
                .map(outcome -> {
                    // The outcome is too old to be cached.
                    held.caches().invalidateNames();
                    return NameCalls.outcome(outcome);
                })
                .orElseGet(() -> send(caller, command));
    }

    /** Trees are removed bottom-up. Without the parent's lease, each rmdir would recall the child's lease. */
    private boolean wants(InodeId directory, boolean removesTree) {
        return demand.wants(directory)
                || (removesTree
                        && held.caches().entries(directory).orElse(Long.MAX_VALUE) <= LeaseDemand.ENTRIES_PER_CHANGE);
    }

    /** An inode that the command needs in any case. */
    private static Optional<InodeId> subject(NameCommand command) {
        return switch (command) {
            case NameCommand.OfEntry change -> Optional.of(change.entry().parent());
            case NameCommand.SetIdentity set -> Optional.of(set.inode());
            case NameCommand.SetXattr set -> Optional.of(set.inode());
            case NameCommand.RemoveXattr remove -> Optional.of(remove.inode());
            default -> Optional.empty();
        };
    }

    private Optional<NameOutcome> decide(InodeId subject, Caller caller, NameCommand command) {
        NameOperation operation = NameCommandCodec.toProto(caller, command).build();
        for (int further = 0; ; further++) {
            if (command instanceof NameCommand.OfEntry change) {
                fetchIfMissing(change.entry());
                change.source().ifPresent(this::fetchIfMissing);
            }
            try {
                return held.decide(caller.intent(), subject, operation).map(outcome -> {
                    Refusals.check(outcome.getRefusal());
                    return NameCalls.outcome(outcome);
                });
            } catch (NotLeasedException missing) {
                // Acquiring one more lease is cheaper than a recall of the leases that this mount holds.
                InodeId inode = new InodeId(missing.inode());
                if (further == FURTHER_LEASES_MAX || mayBeAncestor(command, inode) || !acquire(inode, command)) {
                    return Optional.empty();
                }
            }
        }
    }

    private void fetchIfMissing(EntryName entry) {
        requests.fetchIfMissing(entry.parent(), NameCommandCodec.bytes(entry.name()));
    }

    /** A directory that moves to another parent needs all ancestors, which other mounts are likely to use. */
    private static boolean mayBeAncestor(NameCommand command, InodeId missing) {
        return command instanceof NameCommand.Rename rename
                && !rename.from().parent().equals(rename.entry().parent())
                && !rename.from().parent().equals(missing);
    }

    @CanIgnoreReturnValue
    private boolean acquire(InodeId lease, NameCommand command) {
        if (demand.wasRefused(lease)) {
            return false;
        }
        boolean removes = TreeRemoval.includes(command);
        List<LeasedNames> granted = requests.acquire(lease.value(), removes ? ahead(lease, command) : List.of());
        if (granted.isEmpty()) {
            demand.refused(lease);
            return false;
        }
        for (LeasedNames names : granted) {
            demand.granted(new InodeId(names.getInodes(0).getInode().getId()));
            List<Long> directories = names.getEntriesList().stream()
                    .filter(entry -> entry.getType() == InodeType.DIRECTORY)
                    .map(entry -> entry.getInodeId())
                    .toList();
            directories.forEach(directory -> demand.expect(new InodeId(directory)));
            if (removes) {
                removal.found(directories);
            }
        }
        return true;
    }

    /**
     * Returns the leases that a removal requests together with this one. A file with several links is usually followed
     * by more such files.
     */
    private List<Long> ahead(InodeId lease, NameCommand command) {
        if (command instanceof NameCommand.Unlink unlink
                && !unlink.entry().parent().equals(lease)) {
            EntryName entry = unlink.entry();
            return removal.isUnderWay()
                    ? held.linkedFiles(entry.parent(), NameCommandCodec.bytes(entry.name()), removal.isRecursive())
                    : List.of();
        }
        return removal.next();
    }

    private NameOutcome send(Caller caller, NameCommand command) {
        shipper.flush();
        NameOutcome outcome = supernode.execute(caller, command);
        if (command instanceof NameCommand.OfEntry) {
            outcome.alsoChanged().stream().filter(Identity::isDirectory).forEach(demand::changed);
            if (outcome.created() && outcome.inode().isDirectory()) {
                demand.expect(outcome.inode().inode());
            }
        }
        return outcome;
    }

    /** Splits the command, because the supernode would otherwise recall this mount's own leases. */
    private NameOutcome touch(Caller caller, NameCommand.TouchInodes touch) {
        List<Identity> changed = new ArrayList<>();
        List<NameCommand.TouchInodes.Access> others = new ArrayList<>();
        for (NameCommand.TouchInodes.Access access : touch.accesses()) {
            decide(access.inode(), caller, new NameCommand.TouchInodes(List.of(access)))
                    .ifPresentOrElse(outcome -> changed.addAll(outcome.alsoChanged()), () -> others.add(access));
        }
        if (!others.isEmpty()) {
            changed.addAll(send(caller, new NameCommand.TouchInodes(others)).alsoChanged());
        }
        return new NameOutcome(null, /* created= */ false, changed);
    }
}
