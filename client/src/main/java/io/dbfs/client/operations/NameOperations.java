package io.dbfs.client.operations;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.dbfs.client.coherence.NameNotices;
import io.dbfs.client.connection.NamesClient;
import io.dbfs.client.inode.AttributeService;
import io.dbfs.client.inode.NameQuotas;
import io.dbfs.client.model.EntryName;
import io.dbfs.client.model.FileExtents;
import io.dbfs.client.model.Identity;
import io.dbfs.client.model.NameCommand;
import io.dbfs.client.model.NameOutcome;
import io.dbfs.common.Attributes;
import io.dbfs.common.Caller;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.Name;
import io.dbfs.common.fs.FileSystem;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Lookups and changes of names. Each needs at most one request to the supernode's namespace. Thread-safe; blocks. */
public final class NameOperations {
    private final NamesClient names;
    private final NameCaches caches;
    private final AttributeService stats;
    private final NameNotices kernel;
    private final NameQuotas quotas;
    private final LookupAhead ahead;
    private final OpenAhead openAhead;

    public NameOperations(
            NamesClient names, NameCaches caches, AttributeService stats, NameNotices kernel, NameQuotas quotas) {
        this.quotas = quotas;
        this.names = names;
        this.caches = caches;
        this.stats = stats;
        this.kernel = kernel;
        this.ahead = new LookupAhead(names, caches, stats);
        this.openAhead = new OpenAhead(caches, stats);
    }

    public FileSystem.Entry lookup(Caller caller, InodeId parent, Name name) {
        EntryName entry = new EntryName(parent, name);
        EntryCache.Target cached = caches.target(entry);
        if (cached == null) {
            Identity found = find(caller, entry);
            ahead.missed(caller, parent);
            return caches.forKernel(entry, stats.of(found));
        }
        InodeId inode = cached.inode();
        if (inode == null) {
            throw new FsException(Errno.ENOENT);
        }
        ahead.hit(parent);
        Attributes attributes = stats.of(inode);
        if (attributes.linkCount() == 0) {
            // Deleted by another mount since the name was cached; the name may refer to a new inode now.
            caches.invalidate(entry);
            attributes = stats.of(find(caller, entry));
        }
        return caches.forKernel(entry, attributes);
    }

    private Identity find(Caller caller, EntryName entry) {
        long stamp = caches.stamp();
        try {
            return caches.found(entry, names.lookup(caller, entry.parent(), entry.name()), stamp);
        } catch (FsException e) {
            if (e.errno() == Errno.ENOENT) {
                caches.missing(entry, stamp);
            }
            throw e;
        }
    }

    /** As {@link NamesClient#syncOf}. */
    Runnable syncOf(InodeId inode) {
        return names.syncOf(inode);
    }

    /** As {@link NamesClient#returnLeases}. */
    public void returnLeases() {
        names.returnLeases();
    }

    /** As {@link NamesClient#beginSync}. */
    void beginSync(InodeId file) {
        names.beginSync(file);
    }

    /** As {@link NamesClient#syncOfInherited}. */
    Runnable syncOfInherited(InodeId inode, long openedAt) {
        return names.syncOfInherited(inode, openedAt);
    }

    /** As {@link AttributeService#certainMap}, for a file that is being opened. May fetch it along with those of its neighbours. */
    @Nullable
    FileExtents mapForOpen(Identity file) {
        return openAhead.map(file);
    }

    /** How long the kernel may cache that a name does not exist, in nanoseconds. */
    public long missingForKernelNanos(InodeId parent, Name name) {
        return caches.missingForKernelNanos(new EntryName(parent, name));
    }

    public FileSystem.Entry lookupSelf(InodeId inode) {
        Attributes attributes = stats.of(inode);
        if (attributes.linkCount() == 0) {
            throw new FsException(Errno.ENOENT, inode + " has no links");
        }
        return byNumber(attributes);
    }

    public FileSystem.Entry lookupParent(Caller caller, InodeId directory) {
        long stamp = stats.stamp();
        return byNumber(stats.of(stats.update(names.lookupParent(caller, directory), stamp)));
    }

    /** Found by inode number, so there is no name for the kernel to cache. */
    private FileSystem.Entry byNumber(Attributes attributes) {
        return new FileSystem.Entry(attributes, 0, stats.forKernelNanos(attributes.inode()));
    }

    public FileSystem.Entry makeNode(Caller caller, InodeId parent, Name name, int mode, long device) {
        return make(caller, NameCommand.Create.node(new EntryName(parent, name), mode, device));
    }

    public FileSystem.Entry makeDirectory(Caller caller, InodeId parent, Name name, int mode) {
        return make(caller, NameCommand.Create.directory(new EntryName(parent, name), mode));
    }

    public FileSystem.Entry makeSymlink(Caller caller, InodeId parent, Name name, byte[] target) {
        return make(caller, NameCommand.Create.symlink(new EntryName(parent, name), target));
    }

    private FileSystem.Entry make(Caller caller, NameCommand.Create create) {
        return made(create.entry(), execute(caller, create).inode());
    }

    /** The reply for a new inode. It has no contents, so its cluster is not asked. */
    FileSystem.Entry made(EntryName entry, Identity inode) {
        return caches.forKernel(entry, stats.ofNew(inode));
    }

    /** The reply for an inode that existed before. */
    FileSystem.Entry existing(EntryName entry, Identity inode) {
        return caches.forKernel(entry, stats.of(inode));
    }

    public FileSystem.Entry link(Caller caller, InodeId inode, InodeId newParent, Name newName) {
        EntryName entry = new EntryName(newParent, newName);
        return existing(
                entry, execute(caller, new NameCommand.Link(inode, entry)).inode());
    }

    public void unlink(Caller caller, InodeId parent, Name name) {
        execute(caller, new NameCommand.Unlink(new EntryName(parent, name)));
    }

    public void removeDirectory(Caller caller, InodeId parent, Name name) {
        execute(caller, new NameCommand.RemoveDirectory(new EntryName(parent, name)));
    }

    public void rename(
            Caller caller, InodeId parent, Name name, InodeId newParent, Name newName, FileSystem.RenameMode mode) {
        execute(caller, new NameCommand.Rename(new EntryName(parent, name), new EntryName(newParent, newName), mode));
    }

    public byte[] readLink(Caller caller, InodeId inode) {
        byte[] target = names.readLink(caller, inode);
        stats.wasRead(inode);
        return target;
    }

    /** Executes a command and updates all caches with its outcome. */
    @CanIgnoreReturnValue
    public NameOutcome execute(Caller caller, NameCommand command) {
        // A command that an earlier daemon has begun was admitted then, and may count towards the quota by now.
        return caller.intent().hasEarlierEffects()
                ? apply(caller, command)
                : quotas.execute(caller, command, () -> apply(caller, command));
    }

    private NameOutcome apply(Caller caller, NameCommand command) {
        List<InodeId> directories = directoriesOf(command);
        long stamp = caches.begin(command);
        directories.forEach(kernel::changing);
        moves(command);
        try {
            Supplier<NameOutcome> change = () -> caches.apply(command, names.execute(caller, command), stamp);
            InodeId unlinked = caches.unlinkedBy(command);
            return unlinked == null ? change.get() : stats.removeLink(unlinked, change);
        } catch (RuntimeException e) {
            caches.failed(command, e instanceof FsException failure ? failure.errno() : Errno.EIO);
            throw e;
        } finally {
            moves(command);
            directories.forEach(kernel::changed);
        }
    }

    /** The kernel moves its cached entry along with a renamed name. Call before and after the command. */
    private void moves(NameCommand command) {
        if (command instanceof NameCommand.Rename rename) {
            kernel.moves(rename.from(), rename.entry().parent());
            if (rename.mode() == FileSystem.RenameMode.EXCHANGE) {
                kernel.moves(rename.entry(), rename.from().parent());
            }
        }
    }

    /** Directories that the kernel locks during the command. */
    private static List<InodeId> directoriesOf(NameCommand command) {
        if (command instanceof NameCommand.Rename rename) {
            return List.of(rename.entry().parent(), rename.from().parent());
        }
        return command instanceof NameCommand.OfEntry change
                ? List.of(change.entry().parent())
                : List.of();
    }
}
