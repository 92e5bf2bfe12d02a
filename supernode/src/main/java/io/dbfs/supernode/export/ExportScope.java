package io.dbfs.supernode.export;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.SessionId;
import io.dbfs.common.access.AccessRules;
import io.dbfs.common.security.AddressRange;
import io.dbfs.common.security.Callers;
import io.dbfs.common.security.PeerIdentity;
import io.dbfs.names.state.NamesReader;
import io.dbfs.proto.ExportRecord;
import io.dbfs.proto.ExportRules;
import io.dbfs.proto.ExportView;
import io.dbfs.proto.Inode;
import io.dbfs.rpc.HostPort;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The access rights of a caller that is limited to an export. An instance is only valid while its state is being read.
 */
public final class ExportScope {
    private final NamesReader names;
    private final PeerIdentity caller;
    private final ExportRecord export;
    private final ExportTree tree;

    /** The same tree, read without recalling directory leases. */
    private final ExportTree shippedTree;

    private ExportScope(NamesReader names, PeerIdentity caller, ExportRecord export) {
        this.names = names;
        this.caller = caller;
        this.export = export;
        InodeId root = new InodeId(export.getRoot());
        this.tree = new ExportTree(names, root);
        this.shippedTree = new ExportTree(names.observed(inode -> {}), root);
    }

    /** Returns the current caller if it is limited to an export. Other callers need no checks. */
    public static Optional<Holder> holder() {
        PeerIdentity caller = Callers.IDENTITY.get();
        return caller != null && caller.isLimited()
                ? Optional.of(new Holder(caller, Callers.ADDRESS.get()))
                : Optional.empty();
    }

    /**
     * A caller that is limited to an export.
     *
     * @param address "host:port" that it calls from; null if it is not known
     */
    public record Holder(PeerIdentity identity, @Nullable String address) {
        /**
         * Returns the caller's scope in a state.
         *
         * @throws FsException EACCES if the export was removed or does not allow the caller's address
         */
        public ExportScope in(NamesReader names) {
            ExportRecord export = names.security()
                    .export(identity.export())
                    .orElseThrow(() -> new FsException(
                            Errno.EACCES, "the export " + identity.export() + " of " + identity + " was removed"));
            ExportRules rules = export.getRules();
            if (rules.getFromCount() > 0 && !isWithin(rules)) {
                throw new FsException(
                        Errno.EACCES, "the export " + identity.export() + " does not allow the address " + address);
            }
            return new ExportScope(names, identity, export);
        }

        private boolean isWithin(ExportRules rules) {
            return address != null
                    && rules.getFromList().stream()
                            .map(AddressRange::parse)
                            .anyMatch(range -> range.contains(
                                    HostPort.parse(address).resolve().getAddress()));
        }
    }

    /** Returns the export as its mount sees it. */
    public ExportView view() {
        return ExportView.newBuilder()
                .setRoot(export.getRoot())
                .setRules(export.getRules())
                .build();
    }

    ExportRules rules() {
        return export.getRules();
    }

    /** Whether an inode exists and is within the export. */
    public boolean contains(InodeId inode) {
        // In this order, so that the caller cannot have leases recalled outside of its export.
        return shippedTree.contains(inode) && tree.contains(inode);
    }

    /**
     * Returns the mount's right to a file's contents. It is the widest right of any possible user, because only the
     * mount can distinguish its users.
     */
    FileRight right(InodeId file) {
        if (!contains(file)) {
            return FileRight.NONE;
        }
        SquashedUsers users = new SquashedUsers(names, export.getRules());
        if (!export.getRules().getReadOnly() && users.mayWrite(file)) {
            return FileRight.WRITE;
        }
        return users.mayRead(file) ? FileRight.READ : FileRight.NONE;
    }

    /** Whether a directory is the export's own. */
    public boolean isRoot(long inode) {
        return inode == export.getRoot();
    }

    /** Fails with ESTALE for an inode outside of the export, as for a file handle that an NFS server does not export. */
    public void require(long inode) {
        if (!contains(InodeId.of(inode))) {
            throw new FsException(Errno.ESTALE, "inode " + inode + " is not in the export " + caller.export());
        }
    }

    /**
     * Fails with EACCES if a session belongs to another caller or does not exist yet. An ended session is accepted,
     * because its mount may not know yet. 0 means no session.
     */
    public void requireSession(long session) {
        if (session == 0) {
            return;
        }
        SessionId id = new SessionId(session);
        boolean own = names.session(id)
                .map(record -> record.getHolder().equals(caller.name()))
                .orElseGet(() -> names.hasEnded(id));
        if (!own) {
            throw new FsException(Errno.EACCES, "session " + session + " does not belong to " + caller);
        }
    }

    /**
     * The users that a mount may act as after its export has squashed them, based on one state. As with NFS, owners may
     * use their files regardless of the mode, because they may have opened them before it changed.
     */
    private static final class SquashedUsers {
        private static final int ROOT = 0;
        private static final int GROUP_SHIFT = 3;

        private final NamesReader names;
        private final ExportRules rules;

        SquashedUsers(NamesReader names, ExportRules rules) {
            this.names = names;
            this.rules = rules;
        }

        /** Whether one of them may write a file. */
        boolean mayWrite(InodeId file) {
            return may(file, AccessRules.WRITE);
        }

        /** Whether one of them may read a file, or run it. */
        boolean mayRead(InodeId file) {
            return may(file, AccessRules.READ) || may(file, AccessRules.EXECUTE);
        }

        private boolean may(InodeId file, int wanted) {
            Inode inode = names.inode(file).orElseThrow(() -> new FsException(Errno.ENOENT));
            return switch (rules.getSquash()) {
                case SQUASH_NONE, UNRECOGNIZED -> true;
                // Any user except root is possible. With an ACL, the group bits hold its widest permissions.
                case SQUASH_ROOT ->
                    inode.getUid() != ROOT || ((inode.getMode() | inode.getMode() >> GROUP_SHIFT) & wanted) != 0;
                case SQUASH_ALL ->
                    inode.getUid() == rules.getAnonymousUid() || new AnonymousUser(names, rules).may(file, wanted);
            };
        }
    }
}
