package io.dbfs.supernode.namespace;

import io.dbfs.common.ClusterId;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.SessionId;
import io.dbfs.machine.runtime.Timeline;
import io.dbfs.names.state.NamesReader;
import io.dbfs.proto.AcceptRollbackReply;
import io.dbfs.proto.AcceptRollbackRequest;
import io.dbfs.proto.DirectoryEntry;
import io.dbfs.proto.DirectoryPart;
import io.dbfs.proto.EntryRecord;
import io.dbfs.proto.FindDeletedReply;
import io.dbfs.proto.FindDeletedRequest;
import io.dbfs.proto.Inode;
import io.dbfs.proto.ListHeldReply;
import io.dbfs.proto.ListHeldReply.Held;
import io.dbfs.proto.ListHeldRequest;
import io.dbfs.proto.NamespaceChecksGrpc;
import io.dbfs.proto.ReadTreeReply;
import io.dbfs.proto.ReadTreeRequest;
import io.dbfs.proto.SessionRecord;
import io.dbfs.proto.StrayReply;
import io.dbfs.proto.StrayRequest;
import io.dbfs.proto.TimelineCommand;
import io.dbfs.proto.TreePosition;
import io.dbfs.supernode.group.SupernodeState;
import io.dbfs.supernode.session.OrphanHolders;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Serves administrative scans and checks of the namespace. No method blocks. */
public final class NamespaceChecksService extends NamespaceChecksGrpc.NamespaceChecksImplBase {
    /** Files that are counted for each mount. */
    private static final int HELD_MAX = 1000;

    private final SupernodeState state;
    private final OrphanHolders orphans;
    private final ReleaseWorker releases;

    public NamespaceChecksService(SupernodeState state, OrphanHolders orphans, ReleaseWorker releases) {
        this.state = state;
        this.orphans = orphans;
        this.releases = releases;
    }

    @Override
    public void readTree(ReadTreeRequest request, StreamObserver<ReadTreeReply> client) {
        state.replies()
                .send(
                        "read tree",
                        state.readAt(request.getEpoch(), 0, names -> TreeReads.read(names, request)),
                        ReadTreeReply.getDefaultInstance(),
                        client);
    }

    @Override
    public void listHeld(ListHeldRequest request, StreamObserver<ListHeldReply> client) {
        state.replies().send("list held files", state.read(this::held), ListHeldReply.getDefaultInstance(), client);
    }

    private ListHeldReply held(NamesReader names) {
        ListHeldReply.Builder reply = ListHeldReply.newBuilder();
        names.sessions().forEach((id, session) -> addHeld(names, id, session, reply));
        return reply.build();
    }

    private void addHeld(NamesReader names, SessionId id, SessionRecord session, ListHeldReply.Builder reply) {
        int files = orphans.heldBy(names, id, HELD_MAX).size();
        if (files > 0) {
            reply.addMounts(Held.newBuilder()
                    .setHost(session.getHost())
                    .setMountPoint(session.getMountPoint())
                    .setFiles(files)
                    .setMore(files == HELD_MAX));
        }
    }

    @Override
    public void findStray(StrayRequest request, StreamObserver<StrayReply> client) {
        state.replies()
                .send(
                        "find stray contents",
                        strays(request).thenApply(NamespaceChecksService::reply),
                        StrayReply.getDefaultInstance(),
                        client);
    }

    @Override
    public void dropStray(StrayRequest request, StreamObserver<StrayReply> client) {
        state.replies()
                .send(
                        "drop stray contents",
                        strays(request)
                                .thenCompose(strays -> releases.drop(new ClusterId(request.getCluster()), strays)
                                        .thenApply(dropped -> reply(strays))),
                        StrayReply.getDefaultInstance(),
                        client);
    }

    @Override
    public void acceptRollback(AcceptRollbackRequest request, StreamObserver<AcceptRollbackReply> client) {
        state.replies()
                .send(
                        "accept the rollback",
                        state.changeTimeline(Timeline.command(TimelineCommand.Kind.ACCEPT))
                                .thenRun(() -> state.setUnrecordedRollback(false))
                                .thenApply(done -> AcceptRollbackReply.getDefaultInstance()),
                        AcceptRollbackReply.getDefaultInstance(),
                        client);
    }

    @Override
    public void findDeleted(FindDeletedRequest request, StreamObserver<FindDeletedReply> client) {
        state.replies()
                .send(
                        "find a deleted file",
                        state.read(names -> FindDeletedReply.newBuilder()
                                .setDeleted(MissedDeletions.isDeleted(
                                        names, state.rollback(), InodeId.of(request.getInode())))
                                .build()),
                        FindDeletedReply.getDefaultInstance(),
                        client);
    }

    private static StrayReply reply(List<InodeId> strays) {
        return StrayReply.newBuilder()
                .addAllInodes(strays.stream().map(InodeId::value).toList())
                .build();
    }

    private CompletableFuture<List<InodeId>> strays(StrayRequest request) {
        if (request.getInodesCount() > ReleaseWorker.BATCH_MAX || request.getCluster() <= 0) {
            return CompletableFuture.failedFuture(new FsException(
                    Errno.EINVAL,
                    "inodes: " + request.getInodesCount() + " of cluster "
                            + Integer.toUnsignedString(request.getCluster()) + " (expected: <= "
                            + ReleaseWorker.BATCH_MAX + " of a cluster)"));
        }
        ClusterId cluster = new ClusterId(request.getCluster());
        return state.read(names -> request.getInodesList().stream()
                .filter(inode -> inode != 0)
                .map(InodeId::new)
                .filter(inode -> isStray(names, cluster, inode))
                .toList());
    }

    private static boolean isStray(NamesReader names, ClusterId cluster, InodeId inode) {
        boolean isKnown = names.inode(inode)
                .filter(known -> known.getHomeCluster() == cluster.value())
                .isPresent();
        return !isKnown && !names.isReleasing(cluster, inode) && !names.leases().isReserved(inode);
    }

    /** Reads the entries of many directories from one state. */
    private static final class TreeReads {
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
}
