package io.dbfs.client.operations;

import io.dbfs.client.connection.Clusters;
import io.dbfs.client.connection.NamesClient;
import io.dbfs.client.inode.AttributeService;
import io.dbfs.client.inode.AttributeViews;
import io.dbfs.client.model.ContentsAttributes;
import io.dbfs.client.model.EntryName;
import io.dbfs.client.model.Identity;
import io.dbfs.client.model.NameCommand;
import io.dbfs.client.model.SortedNames;
import io.dbfs.client.model.StoragePolicy;
import io.dbfs.common.Caller;
import io.dbfs.common.ClusterId;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.Name;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.common.fs.HandleId;
import io.dbfs.common.fs.ObjectAccess;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The operations for object storage on the live filesystem. Thread-safe; blocks. */
public record ObjectOperations(
        NamesClient supernode,
        Clusters clusters,
        NameOperations names,
        FileCreation creation,
        FileOperations files,
        AttributeService stats)
        implements ObjectAccess {
    /** Bypasses the caches: a listing must be current, and would evict the attributes of the files that are in use. */
    @Override
    public SortedPage readSorted(InodeId directory, byte[] from, int limit, List<String> xattrNames) {
        SortedNames page = supernode.readSorted(directory, from, limit, xattrNames);
        Map<InodeId, ContentsAttributes> contents = contentsOf(page);
        List<SortedEntry> entries = new ArrayList<>(page.entries().size());
        for (SortedNames.Named entry : page.entries()) {
            InodeId inode = entry.identity().inode();
            ContentsAttributes found = contents.computeIfAbsent(inode, ContentsAttributes::none);
            entries.add(new SortedEntry(
                    entry.name(),
                    AttributeViews.merge(entry.identity(), found),
                    found.stamp(),
                    entry.xattrValues(),
                    entry.cookie()));
        }
        return new SortedPage(entries, page.end(), page.lastCookie(), page.directoryEntries());
    }

    /** Sends one request to each cluster. */
    private Map<InodeId, ContentsAttributes> contentsOf(SortedNames page) {
        Map<ClusterId, List<InodeId>> byHome = new HashMap<>();
        for (SortedNames.Named entry : page.entries()) {
            if (entry.identity().hasContents()) {
                byHome.computeIfAbsent(entry.identity().home(), home -> new ArrayList<>())
                        .add(entry.identity().inode());
            }
        }
        Map<InodeId, ContentsAttributes> contents = new HashMap<>();
        byHome.forEach(
                (home, inodes) -> clusters.of(home).stat(inodes).forEach(file -> contents.put(file.inode(), file)));
        return contents;
    }

    @Override
    public Map<String, byte[]> xattrs(InodeId inode) {
        return stats.hasXattrs(inode) ? supernode.xattrs(inode) : Map.of();
    }

    @Override
    public FileSystem.Created createUnnamedBeside(Caller caller, InodeId parent, int mode, InodeId neighbour) {
        return createUnnamedBeside(caller, parent, mode, stats.oldIdentity(neighbour));
    }

    /** This variant accepts a neighbour that may be in a snapshot. */
    public FileSystem.Created createUnnamedBeside(Caller caller, InodeId parent, int mode, Identity neighbour) {
        return creation.createUnnamed(
                caller,
                new NameCommand.CreateUnnamed(
                        parent, mode, /* staysUnnamed= */ false, homeOf(neighbour), StoragePolicy.DEFAULT));
    }

    @Override
    public FileSystem.Created createReplacement(
            Caller caller, InodeId parent, int mode, Optional<InodeId> neighbour, InodeId replaced) {
        return createReplacementBeside(caller, parent, mode, neighbour.map(stats::oldIdentity), replaced);
    }

    /** This variant accepts a neighbour that may be in a snapshot. */
    public FileSystem.Created createReplacementBeside(
            Caller caller, InodeId parent, int mode, Optional<Identity> neighbour, InodeId replaced) {
        // A change of the replica count does not invalidate cached attributes.
        StoragePolicy policy = supernode.getInodes(List.of(replaced)).stream()
                .map(Identity::policy)
                .findFirst()
                .orElse(StoragePolicy.DEFAULT);
        return creation.createUnnamed(
                caller,
                new NameCommand.CreateUnnamed(
                        parent,
                        mode,
                        /* staysUnnamed= */ false,
                        neighbour.map(ObjectOperations::homeOf).orElse(null),
                        policy));
    }

    private static ClusterId homeOf(Identity neighbour) {
        if (!neighbour.hasContents()) {
            throw new FsException(Errno.EINVAL, neighbour.inode() + " is not a regular file");
        }
        return neighbour.home();
    }

    @Override
    public FileSystem.Entry makeStagingDirectory(Name name, int mode, InodeId destination) {
        NameCommand.Create create = NameCommand.Create.stagingDirectory(name, mode, destination);
        return names.made(create.entry(), names.execute(Caller.ROOT, create).inode());
    }

    @Override
    public void replace(Caller caller, InodeId parent, Name name, InodeId newParent, Name newName, InodeId expected) {
        names.execute(
                caller,
                new NameCommand.Rename(
                        new EntryName(parent, name),
                        new EntryName(newParent, newName),
                        FileSystem.RenameMode.REPLACE,
                        expected));
    }

    @Override
    public void unlink(Caller caller, InodeId parent, Name name, InodeId expected) {
        names.execute(caller, new NameCommand.Unlink(new EntryName(parent, name), expected));
    }

    @Override
    public void removePlainDirectory(Caller caller, InodeId parent, Name name, InodeId directory) {
        if (!supernode.isPlain(caller, directory)) {
            throw new FsException(Errno.ENOTEMPTY, "the directory has settings of its own");
        }
        names.execute(caller, new NameCommand.RemoveDirectory(new EntryName(parent, name), /* onlyPlain= */ true));
    }

    @Override
    public void limitReadAhead(HandleId handle, long end) {
        files.limitReadAhead(handle, end);
    }
}
