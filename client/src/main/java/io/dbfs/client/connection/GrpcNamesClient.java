package io.dbfs.client.connection;

import io.dbfs.client.codec.IndexCalls;
import io.dbfs.client.codec.NameCalls;
import io.dbfs.client.codec.ObjectCalls;
import io.dbfs.client.model.DirectoryPage;
import io.dbfs.client.model.DirectoryPlace;
import io.dbfs.client.model.FilesystemUsage;
import io.dbfs.client.model.Identity;
import io.dbfs.client.model.NameCommand;
import io.dbfs.client.model.NameOutcome;
import io.dbfs.client.model.OwnedPage;
import io.dbfs.client.model.SortedNames;
import io.dbfs.common.Caller;
import io.dbfs.common.InodeId;
import io.dbfs.common.Name;
import io.dbfs.common.fs.OwnerIndex.Position;
import io.dbfs.rpc.leader.GroupCalls;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;

/** Client for the namespace over gRPC. */
final class GrpcNamesClient implements NamesClient {
    private final GroupCalls supernode;
    private final OpStamps stamps;
    private final LongSupplier subscriber;
    private final FileCapabilities capabilities;

    /**
     * @param subscriber returns the session that receives invalidations; 0 for none
     * @param capabilities caches the capabilities that arrive with replies
     */
    GrpcNamesClient(GroupCalls supernode, OpStamps stamps, LongSupplier subscriber, FileCapabilities capabilities) {
        this.supernode = supernode;
        this.stamps = stamps;
        this.subscriber = subscriber;
        this.capabilities = capabilities;
    }

    @Override
    public NameOutcome execute(Caller caller, NameCommand command) {
        return stamps.once(caller.intent(), supernode, NameCalls.execute(caller, command, capabilities::keep));
    }

    @Override
    public Identity lookup(Caller caller, InodeId parent, Name name) {
        return supernode.call(NameCalls.lookup(caller, parent, name, subscriber.getAsLong(), capabilities::keep));
    }

    @Override
    public Identity lookupParent(Caller caller, InodeId directory) {
        return supernode.call(NameCalls.lookupParent(caller, directory, subscriber.getAsLong()));
    }

    @Override
    public List<Identity> getInodes(List<InodeId> inodes) {
        return supernode.call(NameCalls.inodes(inodes, subscriber.getAsLong()));
    }

    @Override
    public byte[] readLink(Caller caller, InodeId inode) {
        return supernode.call(NameCalls.readLink(caller, inode));
    }

    @Override
    public DirectoryPage readDirectory(Caller caller, InodeId directory, long afterCookie, int limit) {
        return supernode.call(NameCalls.readDirectory(caller, directory, afterCookie, limit, subscriber.getAsLong()));
    }

    @Override
    public DirectoryPage readNames(InodeId directory, long afterCookie, int limit, long subscribedBy) {
        return supernode.call(NameCalls.readNames(directory, afterCookie, limit, subscribedBy, subscriber.getAsLong()));
    }

    @Override
    public byte[] getXattr(Caller caller, InodeId inode, byte[] name) {
        return supernode.call(NameCalls.getXattr(caller, inode, name));
    }

    @Override
    public List<byte[]> listXattrs(Caller caller, InodeId inode) {
        return supernode.call(NameCalls.listXattrs(caller, inode));
    }

    @Override
    public Map<String, byte[]> xattrs(InodeId inode) {
        return supernode.call(ObjectCalls.xattrs(0, inode));
    }

    @Override
    public boolean isPlain(Caller caller, InodeId directory) {
        return supernode.call(ObjectCalls.isPlain(caller, directory));
    }

    @Override
    public SortedNames readSorted(InodeId directory, byte[] from, int limit, List<String> xattrNames) {
        return supernode.call(ObjectCalls.readSorted(0, directory, from, limit, xattrNames));
    }

    @Override
    public FilesystemUsage statFilesystem() {
        return supernode.call(NameCalls.statFilesystem());
    }

    @Override
    public OwnedPage listOwned(int uid, Optional<Position> after) {
        return supernode.call(IndexCalls.listOwned(uid, after));
    }

    @Override
    public List<DirectoryPlace> places(Set<InodeId> directories) {
        return supernode.call(IndexCalls.places(directories));
    }
}
