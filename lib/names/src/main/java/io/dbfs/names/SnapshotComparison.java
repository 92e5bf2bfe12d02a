package io.dbfs.names;

import com.google.protobuf.ByteString;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.machine.history.HistoryQueries;
import io.dbfs.names.state.IndexedNames.NamedInode;
import io.dbfs.names.state.NamesReader;
import io.dbfs.names.state.NamesTables;
import io.dbfs.proto.CompareSnapshotsReply;
import io.dbfs.proto.CompareSnapshotsRequest;
import io.dbfs.proto.EntryRecord;
import io.dbfs.proto.Inode;
import io.dbfs.proto.InodeType;
import io.dbfs.proto.RemainingDifferences;
import io.dbfs.proto.SnapshotDifference;
import io.dbfs.proto.SnapshotDifference.Kind;
import java.util.List;
import java.util.Optional;

/** Describes how the namespace differs between two snapshots. The work is proportional to the number of changes. */
public final class SnapshotComparison {
    private static final int FILES_MAX = 1000;

    /** Paths are long, so a reply may end before its page of keys does. */
    private static final int REPLY_BYTES_MAX = 1 << 20;

    private static final int NAMES_PER_REPLY = 1000;

    private final ComparedTree earlier;
    private final ComparedTree later;
    private final CompareSnapshotsReply.Builder reply = CompareSnapshotsReply.newBuilder();
    private int replyBytes;
    private int examinedNames;

    private SnapshotComparison(NamesReader earlier, NamesReader later) {
        this.earlier = new ComparedTree(earlier);
        this.later = new ComparedTree(later);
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
        if (request.hasRemaining()) {
            comparison.resume(request.getRemaining());
        } else if (request.getWrittenFilesCount() > 0) {
            request.getWrittenFilesList().forEach(file -> comparison.changed(Kind.MODIFIED, InodeId.of(file)));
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
            if (isFull()) {
                reply.setNext(ByteString.copyFrom(key));
                return;
            }
        }
    }

    private void resume(RemainingDifferences remaining) {
        switch (remaining.getKind()) {
            case MODIFIED, ATTRIBUTES -> listNames(remaining);
            case CREATED -> listUnchangedEntries(remaining, later, earlier);
            case DELETED -> listUnchangedEntries(remaining, earlier, later);
            case RENAMED, KIND_UNSPECIFIED, UNRECOGNIZED ->
                throw new FsException(
                        Errno.EINVAL, "no differences of the kind " + remaining.getKind() + " can remain");
        }
    }

    private void changed(Kind kind, InodeId id) {
        if (hasOnePathInBoth(id)) {
            add(
                    kind,
                    later.names().inode(id).orElseThrow().getType(),
                    later.onlyPath(id).orElseThrow());
        } else {
            listNames(RemainingDifferences.newBuilder()
                    .setKind(kind)
                    .setInode(id.value())
                    .build());
        }
    }

    /** Lists the hard links that exist in both states. The others are listed as created or deleted. */
    private void listNames(RemainingDifferences from) {
        NamesTables.Link after = new NamesTables.Link(from.getInode(), from.getDirectory(), from.getCookie());
        List<NamedInode> names = later.names()
                .inode(InodeId.of(from.getInode()))
                .filter(inode -> inode.getLinkCount() > 0)
                .map(inode -> later.names().index().namesAfter(inode, after, isFull() ? 1 : NAMES_PER_REPLY))
                .orElse(List.of());
        for (NamedInode named : names) {
            long directory = named.link().directory();
            if (earlier.hasEntry(directory, named.name(), from.getInode())
                    && earlier.directoryPath(directory).isPresent()) {
                later.path(directory, named.name())
                        .ifPresent(path -> add(from.getKind(), named.inode().getType(), path));
            }
            examinedNames++;
            if (isFull() && named.inode().getLinkCount() > 1) {
                reply.addRemaining(from.toBuilder()
                        .setDirectory(directory)
                        .setCookie(named.link().cookie()));
                return;
            }
        }
    }

    /** Lists the entries of a directory that only one state shows. Those that have changed are listed like any other change. */
    private void listUnchangedEntries(RemainingDifferences from, ComparedTree shown, ComparedTree staged) {
        long directory = from.getInode();
        for (EntryRecord entry : shown.names().entriesAfter(InodeId.of(directory), from.getCookie(), NAMES_PER_REPLY)) {
            if (staged.hasEntry(directory, entry.getName(), entry.getInode())) {
                if (from.getKind() == Kind.CREATED) {
                    created(directory, entry);
                } else {
                    removed(directory, entry);
                }
            }
            examinedNames++;
            if (isFull()) {
                reply.addRemaining(from.toBuilder().setCookie(entry.getCookie()));
                return;
            }
        }
    }

    private boolean isFull() {
        return replyBytes >= REPLY_BYTES_MAX || examinedNames >= NAMES_PER_REPLY;
    }

    private void compareInode(InodeId id) {
        Optional<Inode> before = earlier.names().inode(id);
        Optional<Inode> after = later.names().inode(id);
        if (before.isPresent() && after.isPresent() && haveOtherAttributes(before.get(), after.get())) {
            changed(Kind.ATTRIBUTES, id);
        }
    }

    private boolean haveOtherAttributes(Inode before, Inode after) {
        InodeId id = new InodeId(before.getId());
        return before.getMode() != after.getMode()
                || before.getUid() != after.getUid()
                || before.getGid() != after.getGid()
                || before.getFlags() != after.getFlags()
                || ((before.getHasXattrs() || after.getHasXattrs())
                        && !earlier.names().xattrs(id).equals(later.names().xattrs(id)));
    }

    private void compareEntry(InodeId directory, ByteString name) {
        Optional<EntryRecord> before = earlier.names().entry(directory, name);
        Optional<EntryRecord> after = later.names().entry(directory, name);
        if (before.map(EntryRecord::getInode).equals(after.map(EntryRecord::getInode))) {
            return;
        }
        before.ifPresent(entry -> removed(directory.value(), entry));
        after.ifPresent(entry -> created(directory.value(), entry));
    }

    private void created(long directory, EntryRecord entry) {
        Optional<ByteString> path = later.path(directory, entry.getName());
        if (path.isPresent() && !hasOnePathInBoth(new InodeId(entry.getInode()))) {
            add(Kind.CREATED, entry.getType(), path.get());
            deferIfStaged(Kind.CREATED, entry, earlier);
        }
    }

    private void removed(long directory, EntryRecord entry) {
        Optional<ByteString> path = earlier.path(directory, entry.getName());
        if (path.isEmpty()) {
            return;
        }
        SnapshotDifference.Builder difference = SnapshotDifference.newBuilder().setType(entry.getType());
        ByteString vacated = earlier.pathIn(later, directory, entry.getName());
        if (!vacated.equals(path.get())) {
            difference.setVacatedPath(vacated);
        }
        InodeId inode = new InodeId(entry.getInode());
        if (hasOnePathInBoth(inode)) {
            add(difference
                    .setKind(Kind.RENAMED)
                    .setOldPath(path.get())
                    .setPath(later.onlyPath(inode).orElseThrow()));
        } else {
            add(difference.setKind(Kind.DELETED).setPath(path.get()));
            deferIfStaged(Kind.DELETED, entry, later);
        }
    }

    /** A restore publishes or replaces a whole tree with one rename, which leaves no record for the entries in it. */
    private void deferIfStaged(Kind kind, EntryRecord entry, ComparedTree other) {
        if (entry.getType() == InodeType.DIRECTORY
                && other.names().inode(new InodeId(entry.getInode())).isPresent()) {
            reply.addRemainingBuilder().setKind(kind).setInode(entry.getInode());
        }
    }

    /** Only such an inode can be listed as renamed. Hard links are created and deleted instead. */
    private boolean hasOnePathInBoth(InodeId id) {
        return earlier.onlyPath(id).isPresent() && later.onlyPath(id).isPresent();
    }

    private void add(Kind kind, InodeType type, ByteString path) {
        add(SnapshotDifference.newBuilder().setKind(kind).setType(type).setPath(path));
    }

    private void add(SnapshotDifference.Builder builder) {
        SnapshotDifference difference = builder.build();
        replyBytes += difference.getSerializedSize();
        reply.addDifferences(difference);
    }
}
