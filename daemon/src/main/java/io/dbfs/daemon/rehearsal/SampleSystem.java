package io.dbfs.daemon.rehearsal;

import com.google.protobuf.ByteString;
import io.dbfs.proto.AllocateReply;
import io.dbfs.proto.AllocateRequest;
import io.dbfs.proto.ChangesGrpc;
import io.dbfs.proto.CloseSessionReply;
import io.dbfs.proto.ContentsGrpc;
import io.dbfs.proto.ContentsOperation;
import io.dbfs.proto.ContentsOutcome;
import io.dbfs.proto.DirectoryEntry;
import io.dbfs.proto.Extent;
import io.dbfs.proto.FileAttributes;
import io.dbfs.proto.GetInodesReply;
import io.dbfs.proto.GetRoutesReply;
import io.dbfs.proto.Inode;
import io.dbfs.proto.InodeReply;
import io.dbfs.proto.InodeType;
import io.dbfs.proto.KeepAliveReply;
import io.dbfs.proto.NameOperation;
import io.dbfs.proto.NameOutcome;
import io.dbfs.proto.NamesGrpc;
import io.dbfs.proto.NodeAddress;
import io.dbfs.proto.OpenReply;
import io.dbfs.proto.OpenSessionReply;
import io.dbfs.proto.Placement;
import io.dbfs.proto.ReadDirectoryReply;
import io.dbfs.proto.ReadDirectoryRequest;
import io.dbfs.proto.RegistryGrpc;
import io.dbfs.proto.Route;
import io.dbfs.proto.SessionsGrpc;
import io.dbfs.proto.StatFilesystemReply;
import io.dbfs.proto.StatReply;
import io.dbfs.proto.StatRequest;
import io.dbfs.proto.WatchReply;
import io.dbfs.proto.WatchRequest;

/**
 * Replies of a system whose root has directories of {@value #FILES} small files each. Names are numbers. Nothing is stored: every change is
 * acknowledged and forgotten.
 */
final class SampleSystem {
    /** Files of a directory. */
    static final int FILES = 1000;

    /** Of each file. */
    static final int FILE_BYTES = 4096;

    /** Of all servers; nothing connects to it. */
    static final String ADDRESS = "127.0.0.1:1";

    static final int CLUSTER = 1;
    private static final int LEASE_MILLIS = 60_000;
    private static final long ROOT = 1;
    /** Inodes of files begin here; those of directories are their names. */
    private static final long FIRST_FILE = 1L << 32;
    /** More than a directory has in the beginning. */
    private static final int FILES_MAX = 1 << 20;

    private static final int CHUNK_BYTES = 8 << 20;
    private static final long TOTAL_BYTES = 1L << 40;
    /** Smaller cookies are the reader's. */
    private static final int FIRST_COOKIE = 16;

    private static final ByteString CONTENTS = ByteString.copyFrom(new byte[FILE_BYTES]);

    private SampleSystem() {}

    /** The name of a directory, counted from 1. */
    static String directory(int number) {
        return Long.toString(ROOT + number);
    }

    /** The name of a file in any of the directories, counted from 0. */
    static String file(int number) {
        return Integer.toString(number);
    }

    static LocalReplies replies() {
        return new LocalReplies()
                .on(
                        SessionsGrpc.getOpenSessionMethod(),
                        request -> OpenSessionReply.newBuilder()
                                .setSession(1)
                                .setLeaseMillis(LEASE_MILLIS)
                                .build())
                .on(SessionsGrpc.getKeepAliveMethod(), request -> KeepAliveReply.getDefaultInstance())
                .on(SessionsGrpc.getCloseSessionMethod(), request -> CloseSessionReply.getDefaultInstance())
                .on(ChangesGrpc.getWatchMethod(), SampleSystem::watch)
                .on(
                        RegistryGrpc.getGetRoutesMethod(),
                        request -> GetRoutesReply.newBuilder()
                                .addRoutes(Route.newBuilder()
                                        .setLeader(ADDRESS)
                                        .addNodes(NodeAddress.newBuilder().setAddress(ADDRESS)))
                                .build())
                .on(
                        NamesGrpc.getStatFilesystemMethod(),
                        request -> StatFilesystemReply.newBuilder()
                                .setTotalBytes(TOTAL_BYTES)
                                .setFreeBytes(TOTAL_BYTES)
                                .build())
                .on(
                        NamesGrpc.getGetInodesMethod(),
                        request -> GetInodesReply.newBuilder()
                                .addAllInodes(request.getIdsList().stream()
                                        .map(SampleSystem::inode)
                                        .toList())
                                .build())
                .on(
                        NamesGrpc.getLookupMethod(),
                        request -> InodeReply.newBuilder()
                                .setInode(inode(named(request.getParent(), request.getName())))
                                .build())
                .on(NamesGrpc.getReadDirectoryMethod(), SampleSystem::list)
                .on(NamesGrpc.getExecuteMethod(), SampleSystem::change)
                .on(ContentsGrpc.getStatMethod(), SampleSystem::stat)
                .on(ContentsGrpc.getOpenMethod(), request -> map(request.getInode()))
                .on(ContentsGrpc.getAllocateMethod(), SampleSystem::allocate)
                .on(ContentsGrpc.getExecuteMethod(), SampleSystem::commit);
    }

    private static NameOutcome change(NameOperation request) {
        if (!request.hasCreate()) {
            return NameOutcome.getDefaultInstance();
        }
        long parent = request.getCreate().getParent();
        return NameOutcome.newBuilder()
                .setCreated(true)
                .setInode(inode(named(parent, request.getCreate().getName())))
                .addAlsoChanged(inode(parent))
                .build();
    }

    private static WatchReply watch(WatchRequest request) {
        return WatchReply.newBuilder()
                .setPing(request.getPing())
                .setEverything(request.getPing() == 1)
                .setNumber(request.getPing() == 1 ? 1 : 0)
                .build();
    }

    private static long named(long directory, ByteString name) {
        long number = Long.parseLong(name.toStringUtf8());
        return directory == ROOT ? number : file(directory, number);
    }

    private static long file(long directory, long number) {
        return FIRST_FILE + directory * FILES_MAX + number;
    }

    static Inode inode(long id) {
        boolean isFile = id >= FIRST_FILE;
        Inode.Builder inode = Inode.newBuilder()
                .setId(id)
                .setMode(isFile ? 0644 : 0755)
                .setLinkCount(isFile ? 1 : 2)
                .setParent(isFile ? (id - FIRST_FILE) / FILES_MAX : ROOT)
                .setMtimeNanos(1)
                .setCtimeNanos(1)
                .setAtimeNanos(2)
                .setBirthNanos(1);
        return isFile
                ? inode.setType(InodeType.REGULAR)
                        .setHomeCluster(CLUSTER)
                        .setCookie(FIRST_COOKIE + id % FILES_MAX)
                        .build()
                : inode.setType(InodeType.DIRECTORY).setSize(FILES).build();
    }

    static ReadDirectoryReply list(ReadDirectoryRequest request) {
        ReadDirectoryReply.Builder reply =
                ReadDirectoryReply.newBuilder().setParent(ROOT).setEnd(true);
        int first = (int) Math.max(0, request.getAfterCookie() + 1 - FIRST_COOKIE);
        for (int number = first; number < FILES; number++) {
            if (number - first == request.getLimit()) {
                return reply.setEnd(false).build();
            }
            long id = file(request.getDirectory(), number);
            DirectoryEntry.Builder entry = DirectoryEntry.newBuilder()
                    .setName(ByteString.copyFromUtf8(Integer.toString(number)))
                    .setInodeId(id)
                    .setType(InodeType.REGULAR)
                    .setCookie(FIRST_COOKIE + number);
            reply.addEntries(request.getWithInodes() ? entry.setInode(inode(id)) : entry);
        }
        return reply.build();
    }

    private static FileAttributes attributes(long inode) {
        return FileAttributes.newBuilder()
                .setInode(inode)
                .setExists(true)
                .setSize(CONTENTS.size())
                .setAllocatedBytes(CONTENTS.size())
                .setVersion(1)
                .setAtimeNanos(2)
                .setMtimeNanos(1)
                .setCtimeNanos(1)
                .build();
    }

    private static OpenReply map(long inode) {
        return OpenReply.newBuilder()
                .setAttributes(attributes(inode))
                .addExtents(Extent.newBuilder().setLength(CONTENTS.size()).setInline(CONTENTS))
                .setComplete(true)
                .build();
    }

    private static StatReply stat(StatRequest request) {
        StatReply.Builder reply = StatReply.newBuilder();
        long left = request.getInlineLimit();
        for (long inode : request.getInodesList()) {
            reply.addFiles(attributes(inode));
            left -= CONTENTS.size();
            if (left >= 0) {
                reply.addMaps(map(inode));
            }
        }
        return reply.build();
    }

    private static AllocateReply allocate(AllocateRequest request) {
        AllocateReply.Builder reply = AllocateReply.newBuilder()
                .setChunkSizeBytes(CHUNK_BYTES)
                .setMinReplicas(1)
                .setValidMillis(LEASE_MILLIS);
        for (int number = 1; number <= request.getCount(); number++) {
            reply.addPlacements(Placement.newBuilder()
                    .setChunkId(number)
                    .addChain(NodeAddress.newBuilder().setNodeId(1).setAddress(ADDRESS)));
        }
        return reply.build();
    }

    private static ContentsOutcome commit(ContentsOperation request) {
        ContentsOutcome.Builder outcome = ContentsOutcome.newBuilder().setAcceptsInitialize(true);
        if (!request.hasCommit()) {
            return outcome.build();
        }
        return outcome.setAttributes(attributes(request.getCommit().getInode()).toBuilder()
                        .setVersion(request.getOp().getSequence() + 1))
                .build();
    }
}
