package io.dbfs.client.inode;

import io.dbfs.client.connection.NamesClient;
import io.dbfs.client.model.EntryName;
import io.dbfs.client.model.Headroom.Amount;
import io.dbfs.client.model.Headroom.Subject;
import io.dbfs.client.model.Identity;
import io.dbfs.client.model.NameCommand;
import io.dbfs.client.model.NameOutcome;
import io.dbfs.common.Caller;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.InodeType;
import io.dbfs.common.access.ExportedTree;
import io.dbfs.common.fs.FileSystem;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Decides which quotas an operation on names adds to, and by how much. Thread-safe. */
public final class NameQuotas {
    private static final int S_ISGID = 02000;

    private final QuotaLedger ledger;
    private final NamesClient names;
    private final AttributeService stats;
    private final ExportedTree tree;

    public NameQuotas(QuotaLedger ledger, NamesClient names, AttributeService stats, ExportedTree tree) {
        this.ledger = ledger;
        this.names = names;
        this.stats = stats;
        this.tree = tree;
    }

    /** Runs an operation, or fails with EDQUOT before it has any effect. */
    public NameOutcome execute(Caller caller, NameCommand command, Supplier<NameOutcome> operation) {
        if (!ledger.kinds().any()) {
            return operation.get();
        }
        if (command instanceof NameCommand.Create create) {
            admitCreate(caller, create);
            NameOutcome outcome = operation.get();
            if (create.type() == InodeType.DIRECTORY) {
                ledger.created(outcome.inode().inode(), create.entry().parent());
            }
            return outcome;
        }
        if (command instanceof NameCommand.Rename rename) {
            boolean movesDirectory = admitRename(caller, rename);
            NameOutcome outcome = operation.get();
            if (movesDirectory) {
                ledger.moved();
            }
            return outcome;
        }
        if (command instanceof NameCommand.CreateUnnamed create) {
            ledger.admit(ofNewInode(caller, create.parent()), Amount.INODE);
        } else if (command instanceof NameCommand.Link link) {
            admitLink(link);
        } else if (command instanceof NameCommand.SetIdentity change) {
            admitOwners(change);
        } else if (command instanceof NameCommand.Unlink) {
            ledger.deleted();
        }
        return operation.get();
    }

    private void admitCreate(Caller caller, NameCommand.Create create) {
        List<Subject> quotas = ofNewInode(caller, create.entry().parent());
        // A name that exists already is opened, or refused with EEXIST.
        if (!ledger.tryCharge(quotas, Amount.INODE)
                && find(caller, create.entry()).isEmpty()) {
            ledger.admit(quotas, Amount.INODE);
        }
    }

    private List<Subject> ofNewInode(Caller caller, InodeId parent) {
        List<Subject> quotas = new ArrayList<>(ledger.above(parent));
        boolean squashed = tree.isSquashed(caller);
        if (ledger.kinds().users()) {
            quotas.add(Subject.user(squashed ? tree.anonymousUid() : caller.uid()));
        }
        if (ledger.kinds().groups()) {
            Identity directory = stats.identity(parent);
            int own = squashed ? tree.anonymousGid() : caller.gid();
            quotas.add(Subject.group((directory.mode() & S_ISGID) != 0 ? directory.gid() : own));
        }
        return quotas;
    }

    /** Returns whether a directory moves between quotas. */
    private boolean admitRename(Caller caller, NameCommand.Rename rename) {
        ledger.deleted();
        List<Subject> from = ledger.above(rename.from().parent());
        List<Subject> to = ledger.above(rename.entry().parent());
        Optional<Identity> moved = from.equals(to) ? Optional.empty() : find(caller, rename.from());
        if (moved.isEmpty()) {
            return false;
        }
        Optional<Identity> other = find(caller, rename.entry());
        boolean exchanges = rename.mode() == FileSystem.RenameMode.EXCHANGE;
        if (other.isPresent() && rename.mode().keepsTarget()) {
            return false;
        }
        // A file that has other names may not be freed by its replacement.
        Optional<Identity> leaving = other.filter(found -> exchanges || found.isDirectory() || found.linkCount() == 1);
        admitArrival(without(to, from), moved.get(), leaving);
        if (exchanges && other.isPresent()) {
            admitArrival(without(from, to), other.get(), moved);
        }
        return moved.get().isDirectory()
                || (exchanges && other.filter(Identity::isDirectory).isPresent());
    }

    /** A file is charged under one of its names. It must fit under each, because any may become the last. */
    private void admitLink(NameCommand.Link link) {
        List<Subject> to = ledger.above(link.entry().parent());
        if (!to.isEmpty()) {
            Identity file = stats.identity(link.inode());
            admitArrival(without(to, ledger.above(stats.directoryOf(file))), file, Optional.empty());
        }
    }

    private void admitArrival(List<Subject> quotas, Identity arriving, Optional<Identity> leaving) {
        if (!quotas.isEmpty()) {
            Amount freed = leaving.map(inode -> usage(inode, quotas)).orElse(Amount.NONE);
            ledger.admit(quotas, usage(arriving, quotas).beyond(freed));
        }
    }

    private Amount usage(Identity inode, List<Subject> quotas) {
        return inode.isDirectory() ? Amount.INODE.plus(ledger.below(inode.inode(), quotas)) : own(inode);
    }

    private Amount own(Identity inode) {
        return new Amount(stats.contents(inode).allocatedBytes(), 1);
    }

    private void admitOwners(NameCommand.SetIdentity change) {
        boolean user = ledger.kinds().users() && change.uid().isPresent();
        boolean group = ledger.kinds().groups() && change.gid().isPresent();
        if (!user && !group) {
            return;
        }
        Identity inode = stats.identity(change.inode());
        List<Subject> quotas = new ArrayList<>();
        if (user && change.uid().getAsInt() != inode.uid()) {
            quotas.add(Subject.user(change.uid().getAsInt()));
        }
        if (group && change.gid().getAsInt() != inode.gid()) {
            quotas.add(Subject.group(change.gid().getAsInt()));
        }
        if (!quotas.isEmpty()) {
            ledger.admit(quotas, own(inode));
        }
    }

    private Optional<Identity> find(Caller caller, EntryName entry) {
        try {
            return Optional.of(names.lookup(caller, entry.parent(), entry.name()));
        } catch (FsException missing) {
            if (missing.errno() != Errno.ENOENT) {
                throw missing;
            }
            return Optional.empty();
        }
    }

    private static List<Subject> without(List<Subject> quotas, List<Subject> others) {
        return quotas.stream().filter(quota -> !others.contains(quota)).toList();
    }
}
