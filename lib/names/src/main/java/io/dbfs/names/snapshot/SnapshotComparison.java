package io.dbfs.names.snapshot;

import com.google.protobuf.ByteString;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.machine.history.HistoryQueries;
import io.dbfs.names.state.NamesReader;
import io.dbfs.names.state.NamesTables;
import io.dbfs.proto.CompareSnapshotsReply;
import io.dbfs.proto.CompareSnapshotsRequest;
import io.dbfs.proto.EntryRecord;
import io.dbfs.proto.Inode;
import io.dbfs.proto.InodeType;
import io.dbfs.proto.SnapshotDifference;
import io.dbfs.proto.SnapshotDifference.Kind;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Describes how the namespace differs between two snapshots. The work is proportional to the number of changes. */
public final class SnapshotComparison {
    private static final int FILES_MAX = 1000;

    /** Paths are long, so a reply may end before its page of keys does. */
    private static final int REPLY_BYTES_MAX = 1 << 20;

    private static final ByteString SEPARATOR = ByteString.copyFromUtf8("/");

    private final NamesReader earlier;
    private final NamesReader later;
    private final Map<Long, Optional<ByteString>> earlierPaths = new HashMap<>();
    private final Map<Long, Optional<ByteString>> laterPaths = new HashMap<>();
    private final CompareSnapshotsReply.Builder reply = CompareSnapshotsReply.newBuilder();
    private int replyBytes;

    private SnapshotComparison(NamesReader earlier, NamesReader later) {
        this.earlier = earlier;
        this.later = later;
    }

    public static CompareSnapshotsReply page(NamesReader names, CompareSnapshotsRequest request) {
        long from = request.getFromEpoch();
        long to = request.getToEpoch();
        SnapshotComparison comparison = new SnapshotComparison(names.at(from), to == 0 ? names : names.at(to));
        if ((to != 0 && to < from) || request.getWrittenFilesCount() > FILES_MAX) {
            throw new FsException(
                    Errno.EINVAL,
                    "the earlier snapshot must come first, and at most " + FILES_MAX + " files may be named");
        }
        if (request.getWrittenFilesCount() > 0) {
            request.getWrittenFilesList().forEach(file -> comparison.written(InodeId.of(file)));
        } else {
            comparison.compare(names.snapshots().changedKeys(from, to, request.getAfter()));
        }
        return comparison.reply.build();
    }

    private void compare(HistoryQueries.Page page) {
        reply.setNext(page.next());
        for (byte[] key : page.keys()) {
            if (NamesTables.INODES.owns(key)) {
                compareInode(NamesTables.INODES.keyOf(key));
            } else {
                NamesTables.Name entry = NamesTables.ENTRIES.keyOf(key);
                compareEntry(new InodeId(entry.inode()), entry.name());
            }
            if (replyBytes >= REPLY_BYTES_MAX) {
                reply.setNext(ByteString.copyFrom(key));
                return;
            }
        }
    }

    private void written(InodeId file) {
        if (path(earlier, earlierPaths, file).isPresent()) {
            path(later, laterPaths, file)
                    .ifPresent(path -> add(Kind.MODIFIED, InodeType.REGULAR, path, ByteString.EMPTY));
        }
    }

    private void compareInode(InodeId id) {
        Optional<Inode> before = earlier.inode(id);
        Optional<Inode> after = later.inode(id);
        if (before.isPresent()
                && after.isPresent()
                && haveOtherAttributes(before.get(), after.get())
                && path(earlier, earlierPaths, id).isPresent()) {
            path(later, laterPaths, id)
                    .ifPresent(path -> add(Kind.ATTRIBUTES, after.get().getType(), path, ByteString.EMPTY));
        }
    }

    private boolean haveOtherAttributes(Inode before, Inode after) {
        InodeId id = new InodeId(before.getId());
        return before.getMode() != after.getMode()
                || before.getUid() != after.getUid()
                || before.getGid() != after.getGid()
                || before.getFlags() != after.getFlags()
                || ((before.getHasXattrs() || after.getHasXattrs())
                        && !earlier.xattrs(id).equals(later.xattrs(id)));
    }

    private void compareEntry(InodeId directory, ByteString name) {
        Optional<EntryRecord> before = earlier.entry(directory, name);
        Optional<EntryRecord> after = later.entry(directory, name);
        if (before.map(EntryRecord::getInode).equals(after.map(EntryRecord::getInode))) {
            return;
        }
        before.ifPresent(entry -> path(earlier, earlierPaths, directory.value(), name)
                .ifPresent(path -> {
                    InodeId inode = new InodeId(entry.getInode());
                    if (isRenamed(inode)) {
                        add(
                                Kind.RENAMED,
                                entry.getType(),
                                path(later, laterPaths, inode).orElseThrow(),
                                path);
                    } else {
                        add(Kind.DELETED, entry.getType(), path, ByteString.EMPTY);
                    }
                }));
        after.filter(entry -> !isRenamed(new InodeId(entry.getInode())))
                .ifPresent(entry -> path(later, laterPaths, directory.value(), name)
                        .ifPresent(path -> add(Kind.CREATED, entry.getType(), path, ByteString.EMPTY)));
    }

    /** Whether an inode whose entry has changed has exactly one name in both states. Hard links are created and deleted instead. */
    private boolean isRenamed(InodeId id) {
        return earlier.inode(id).filter(SnapshotComparison::hasOneName).isPresent()
                && later.inode(id).filter(SnapshotComparison::hasOneName).isPresent()
                && path(earlier, earlierPaths, id).isPresent()
                && path(later, laterPaths, id).isPresent();
    }

    private static boolean hasOneName(Inode inode) {
        return inode.getType() == InodeType.DIRECTORY ? inode.getLinkCount() > 0 : inode.getLinkCount() == 1;
    }

    /** Returns a path of an inode; empty if it has no name or is part of an incomplete upload. */
    private static Optional<ByteString> path(NamesReader names, Map<Long, Optional<ByteString>> known, InodeId id) {
        if (id.equals(InodeId.ROOT)) {
            return Optional.of(SEPARATOR);
        }
        return names.inode(id)
                .filter(inode -> inode.getLinkCount() > 0)
                .flatMap(inode -> names.index().names(inode, 1).stream().findFirst())
                .flatMap(named -> path(names, known, named.link().directory(), named.name()));
    }

    private static Optional<ByteString> path(
            NamesReader names, Map<Long, Optional<ByteString>> known, long directory, ByteString name) {
        return known.computeIfAbsent(directory, id -> names.index().path(new InodeId(id)))
                .map(path -> (path.equals(SEPARATOR) ? path : path.concat(SEPARATOR)).concat(name));
    }

    private void add(Kind kind, InodeType type, ByteString path, ByteString oldPath) {
        replyBytes += path.size() + oldPath.size();
        reply.addDifferences(SnapshotDifference.newBuilder()
                .setKind(kind)
                .setType(type)
                .setPath(path)
                .setOldPath(oldPath));
    }
}
