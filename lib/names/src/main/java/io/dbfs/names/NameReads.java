package io.dbfs.names;

import com.google.protobuf.ByteString;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.Name;
import io.dbfs.common.Refusals;
import io.dbfs.names.state.Cookies;
import io.dbfs.names.state.NamesReader;
import io.dbfs.proto.DirectoryEntry;
import io.dbfs.proto.EntryRecord;
import io.dbfs.proto.GetInodesReply;
import io.dbfs.proto.GetInodesRequest;
import io.dbfs.proto.GetXattrReply;
import io.dbfs.proto.GetXattrRequest;
import io.dbfs.proto.Inode;
import io.dbfs.proto.InodeReply;
import io.dbfs.proto.ListXattrsReply;
import io.dbfs.proto.ListXattrsRequest;
import io.dbfs.proto.LogPosition;
import io.dbfs.proto.LookupRequest;
import io.dbfs.proto.ReadDirectoryReply;
import io.dbfs.proto.ReadDirectoryRequest;
import io.dbfs.proto.ReadLinkReply;
import io.dbfs.proto.ReadLinkRequest;
import java.util.List;
import java.util.Map;

/** Read-only requests on the namespace. Failures are {@link FsException}s. */
public final class NameReads {
    private static final int BATCH_MAX = 1000;
    /** The directory itself. */
    public static final ByteString SELF = ByteString.copyFromUtf8(".");

    /** Its parent. */
    public static final ByteString PARENT = ByteString.copyFromUtf8("..");

    private NameReads() {}

    public static InodeReply lookup(NamesReader names, LookupRequest request) {
        Inode directory = names.directory(InodeId.of(request.getParent()));
        if (request.getName().equals(SELF)) {
            return InodeReply.newBuilder().setInode(directory).build();
        }
        InodeId found = request.getName().equals(PARENT)
                ? new InodeId(directory.getParent())
                : find(names, directory, request.getName());
        return InodeReply.newBuilder().setInode(require(names, found)).build();
    }

    /** Looks up a name and adds the log position, which applies to a refusal as well as to an inode. */
    public static InodeReply lookup(NamesReader names, LookupRequest request, LogPosition at) {
        InodeReply.Builder reply = InodeReply.newBuilder();
        try {
            reply.mergeFrom(lookup(names, request));
        } catch (FsException refused) {
            reply.setRefusal(Refusals.of(refused));
        }
        return reply.setLogPosition(at).build();
    }

    private static InodeId find(NamesReader names, Inode directory, ByteString name) {
        // Validates the name: one that is too long must fail differently from one that does not exist.
        Name.of(name.toByteArray());
        return names.entry(new InodeId(directory.getId()), name)
                .map(entry -> new InodeId(entry.getInode()))
                .orElseThrow(() -> new FsException(Errno.ENOENT));
    }

    public static GetInodesReply getInodes(NamesReader names, GetInodesRequest request) {
        if (request.getIdsCount() > BATCH_MAX) {
            throw new FsException(
                    Errno.EINVAL, "inodes: " + request.getIdsCount() + " (expected: <= " + BATCH_MAX + ")");
        }
        GetInodesReply.Builder reply = GetInodesReply.newBuilder();
        for (long id : request.getIdsList()) {
            if (id != 0) {
                names.inode(new InodeId(id)).ifPresent(reply::addInodes);
            }
        }
        return reply.build();
    }

    public static ReadLinkReply readLink(NamesReader names, ReadLinkRequest request) {
        return ReadLinkReply.newBuilder()
                .setTarget(names.target(InodeId.of(request.getInode())))
                .build();
    }

    public static ReadDirectoryReply readDirectory(NamesReader names, ReadDirectoryRequest request) {
        InodeId id = InodeId.of(request.getDirectory());
        Inode directory = names.directory(id);
        int limit = limit(request.getLimit());
        List<EntryRecord> entries = names.entriesAfter(id, request.getAfterCookie(), limit);
        ReadDirectoryReply.Builder reply = ReadDirectoryReply.newBuilder()
                .setParent(directory.getParent())
                .setLastCookie(Cookies.last(directory))
                .setEnd(entries.size() < limit);
        for (EntryRecord entry : entries) {
            DirectoryEntry.Builder listed = reply.addEntriesBuilder()
                    .setName(entry.getName())
                    .setInodeId(entry.getInode())
                    .setType(entry.getType())
                    .setCookie(entry.getCookie());
            if (request.getWithInodes()) {
                listed.setInode(require(names, new InodeId(entry.getInode())));
            }
        }
        return reply.build();
    }

    public static GetXattrReply getXattr(NamesReader names, GetXattrRequest request) {
        InodeId inode = InodeId.of(request.getInode());
        require(names, inode);
        return names.xattr(inode, request.getName())
                .map(value -> GetXattrReply.newBuilder().setValue(value).build())
                .orElseThrow(() -> new FsException(Errno.ENODATA));
    }

    public static ListXattrsReply listXattrs(NamesReader names, ListXattrsRequest request) {
        InodeId inode = InodeId.of(request.getInode());
        if (!require(names, inode).getHasXattrs()) {
            return ListXattrsReply.getDefaultInstance();
        }
        Map<ByteString, ByteString> xattrs = names.xattrs(inode);
        return ListXattrsReply.newBuilder()
                .addAllNames(xattrs.keySet())
                .addAllValues(request.getWithValues() ? xattrs.values() : List.of())
                .build();
    }

    private static int limit(int requested) {
        return requested <= 0 || requested > BATCH_MAX ? BATCH_MAX : requested;
    }

    private static Inode require(NamesReader names, InodeId id) {
        return names.inode(id).orElseThrow(() -> new FsException(Errno.ENOENT));
    }
}
