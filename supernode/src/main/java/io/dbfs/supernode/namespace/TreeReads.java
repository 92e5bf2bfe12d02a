package io.dbfs.supernode.namespace;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.names.state.NamesReader;
import io.dbfs.proto.DirectoryEntry;
import io.dbfs.proto.DirectoryPart;
import io.dbfs.proto.EntryRecord;
import io.dbfs.proto.Inode;
import io.dbfs.proto.ReadTreeReply;
import io.dbfs.proto.ReadTreeRequest;
import io.dbfs.proto.TreePosition;
import java.util.List;
import java.util.Optional;

/** Reads the entries of many directories from one state. */
final class TreeReads {
    /** Directories in a request, and entries in a reply. */
    static final int BATCH_MAX = 1000;

    private TreeReads() {}

    static ReadTreeReply read(NamesReader names, ReadTreeRequest request) {
        if (request.getFromCount() > BATCH_MAX) {
            throw new FsException(
                    Errno.EINVAL, "directories: " + request.getFromCount() + " (expected: <= " + BATCH_MAX + ")");
        }
        ReadTreeReply.Builder reply = ReadTreeReply.newBuilder();
        int room = BATCH_MAX;
        for (TreePosition position : request.getFromList()) {
            if (room == 0) {
                break;
            }
            DirectoryPart part = part(names, position, room);
            reply.addParts(part);
            room -= part.getEntriesCount();
        }
        return reply.build();
    }

    private static DirectoryPart part(NamesReader names, TreePosition position, int limit) {
        InodeId id = InodeId.of(position.getDirectory());
        Optional<Inode> directory = names.inode(id).filter(inode -> inode.getLinkCount() > 0);
        if (directory.isEmpty()) {
            return DirectoryPart.newBuilder().setEnd(true).build();
        }
        List<EntryRecord> entries = names.entriesAfter(id, position.getAfterCookie(), limit);
        DirectoryPart.Builder part =
                DirectoryPart.newBuilder().setDirectory(directory.get()).setEnd(entries.size() < limit);
        entries.forEach(entry -> part.addEntries(entry(names, entry)));
        return part.build();
    }

    private static DirectoryEntry entry(NamesReader names, EntryRecord record) {
        DirectoryEntry.Builder entry = DirectoryEntry.newBuilder()
                .setName(record.getName())
                .setInodeId(record.getInode())
                .setType(record.getType())
                .setCookie(record.getCookie());
        names.inode(InodeId.of(record.getInode())).ifPresent(entry::setInode);
        return entry.build();
    }
}
