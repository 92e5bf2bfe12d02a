package io.dbfs.client.lease;

import com.google.protobuf.ByteString;
import io.dbfs.client.codec.InodeCodec;
import io.dbfs.client.codec.NameCalls;
import io.dbfs.client.codec.NameCommandCodec;
import io.dbfs.client.connection.NamesClient;
import io.dbfs.client.model.DirectoryPage;
import io.dbfs.client.model.DirectoryPlace;
import io.dbfs.client.model.FilesystemUsage;
import io.dbfs.client.model.Identity;
import io.dbfs.client.model.NameCommand;
import io.dbfs.client.model.NameOutcome;
import io.dbfs.client.model.OwnedPage;
import io.dbfs.client.model.SortedNames;
import io.dbfs.common.Caller;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.Name;
import io.dbfs.common.fs.OwnerIndex.Position;
import io.dbfs.names.NameReads;
import io.dbfs.proto.GetXattrRequest;
import io.dbfs.proto.LookupRequest;
import io.dbfs.proto.ReadDirectoryRequest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** The namespace, read from the mount's own copy where its leases cover the answer. */
record LeasedNamesClient(
        NamesClient supernode, HeldLeases held, JournalShipper shipper, LeasedChanges changes, LostChanges lost)
        implements NamesClient {
    @Override
    public NameOutcome execute(Caller caller, NameCommand command) {
        return changes.execute(caller, command);
    }

    @Override
    public Runnable syncOf(InodeId inode) {
        LostChanges.Cursor cursor = lost.cursor();
        return () -> sync(inode, cursor);
    }

    @Override
    public void beginSync(InodeId file) {
        held.hurryCreationOf(file);
    }

    @Override
    public void returnLeases() {
        held.giveBackAll();
        shipper.flush();
    }

    @Override
    public Runnable syncOfInherited(InodeId inode, long openedAt) {
        LostChanges.Cursor cursor = lost.cursorOfInherited(openedAt);
        return () -> sync(inode, cursor);
    }

    private void sync(InodeId inode, LostChanges.Cursor cursor) {
        try {
            boolean shipped = shipper.flushChanges();
            lost.report(inode, cursor);
            if (!shipped) {
                throw LostChanges.failure(inode);
            }
        } catch (FsException e) {
            // ETIMEDOUT is not among the errors of fsync(2).
            throw e.errno() == Errno.ETIMEDOUT ? new FsException(Errno.EIO, String.valueOf(e.getMessage()), e) : e;
        }
    }

    /** Flushes the local changes, and returns the client of the supernode. */
    private NamesClient flushed() {
        shipper.flush();
        return supernode;
    }

    @Override
    public Identity lookup(Caller caller, InodeId parent, Name name) {
        ByteString bytes = NameCommandCodec.bytes(name);
        changes.requests().fetchIfMissing(parent, bytes);
        return lookup(parent, bytes).orElseGet(() -> flushed().lookup(caller, parent, name));
    }

    private Optional<Identity> lookup(InodeId parent, ByteString name) {
        LookupRequest request = LookupRequest.newBuilder()
                .setParent(parent.value())
                .setName(name)
                .build();
        return held.read(
                parent,
                names -> InodeCodec.identity(NameReads.lookup(names, request).getInode()));
    }

    @Override
    public Identity lookupParent(Caller caller, InodeId directory) {
        return lookup(directory, NameReads.PARENT).orElseGet(() -> flushed().lookupParent(caller, directory));
    }

    @Override
    public List<Identity> getInodes(List<InodeId> inodes) {
        Map<InodeId, Identity> found = new HashMap<>();
        List<InodeId> others = new ArrayList<>();
        for (InodeId id : inodes) {
            held.read(id, names -> InodeCodec.identity(names.inode(id).orElseThrow()))
                    .ifPresentOrElse(inode -> found.put(id, inode), () -> others.add(id));
        }
        if (!others.isEmpty()) {
            flushed().getInodes(others).forEach(inode -> found.put(inode.inode(), inode));
        }
        return inodes.stream().map(found::get).filter(Objects::nonNull).toList();
    }

    @Override
    public byte[] readLink(Caller caller, InodeId inode) {
        return held.read(inode, names -> names.target(inode).toByteArray())
                .orElseGet(() -> flushed().readLink(caller, inode));
    }

    @Override
    public DirectoryPage readDirectory(Caller caller, InodeId directory, long afterCookie, int limit) {
        return page(directory, afterCookie, limit, /* withInodes= */ true)
                .orElseGet(() -> flushed().readDirectory(caller, directory, afterCookie, limit));
    }

    @Override
    public DirectoryPage readNames(InodeId directory, long afterCookie, int limit, long subscriber) {
        return page(directory, afterCookie, limit, /* withInodes= */ false)
                .orElseGet(() -> flushed().readNames(directory, afterCookie, limit, subscriber));
    }

    private Optional<DirectoryPage> page(InodeId directory, long afterCookie, int limit, boolean withInodes) {
        ReadDirectoryRequest request = ReadDirectoryRequest.newBuilder()
                .setDirectory(directory.value())
                .setAfterCookie(afterCookie)
                .setLimit(limit)
                .setWithInodes(withInodes)
                .build();
        return held.read(directory, names -> NameReads.readDirectory(names, request))
                .map(reply -> NameCalls.page(reply, withInodes));
    }

    @Override
    public byte[] getXattr(Caller caller, InodeId inode, byte[] name) {
        GetXattrRequest request = GetXattrRequest.newBuilder()
                .setInode(inode.value())
                .setName(ByteString.copyFrom(name))
                .build();
        return held.read(
                        inode,
                        names -> NameReads.getXattr(names, request).getValue().toByteArray())
                .orElseGet(() -> flushed().getXattr(caller, inode, name));
    }

    @Override
    public List<byte[]> listXattrs(Caller caller, InodeId inode) {
        return held.read(
                        inode,
                        names -> names.xattrs(inode).keySet().stream()
                                .map(ByteString::toByteArray)
                                .toList())
                .orElseGet(() -> flushed().listXattrs(caller, inode));
    }

    @Override
    public Map<String, byte[]> xattrs(InodeId inode) {
        return flushed().xattrs(inode);
    }

    @Override
    public boolean isPlain(Caller caller, InodeId directory) {
        return flushed().isPlain(caller, directory);
    }

    @Override
    public SortedNames readSorted(InodeId directory, byte[] from, int limit, List<String> xattrNames) {
        return flushed().readSorted(directory, from, limit, xattrNames);
    }

    @Override
    public FilesystemUsage statFilesystem() {
        return flushed().statFilesystem();
    }

    @Override
    public OwnedPage listOwned(int uid, Optional<Position> after) {
        return flushed().listOwned(uid, after);
    }

    @Override
    public List<DirectoryPlace> places(Set<InodeId> directories) {
        return flushed().places(directories);
    }
}
