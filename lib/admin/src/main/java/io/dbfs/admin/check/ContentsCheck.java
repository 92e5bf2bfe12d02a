package io.dbfs.admin.check;

import io.dbfs.admin.connection.SystemAccess;
import io.dbfs.admin.tree.PathFinder;
import io.dbfs.common.Progress;
import io.dbfs.common.config.Quantities;
import io.dbfs.proto.CheckFilesReply;
import io.dbfs.proto.CheckFilesRequest;
import io.dbfs.proto.ClusterStatus;
import io.dbfs.proto.ContentsChecksGrpc;
import io.dbfs.proto.ContentsFault;
import io.dbfs.proto.ContentsFaultKind;
import io.dbfs.proto.ContentsGrpc;
import io.dbfs.proto.FileAttributes;
import io.dbfs.proto.NamespaceChecksGrpc;
import io.dbfs.proto.StatRequest;
import io.dbfs.proto.StrayReply;
import io.dbfs.proto.StrayRequest;
import io.grpc.MethodDescriptor;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Compares the contents that clusters have with the supernode's inodes, and with the clusters' chunks. Not thread-safe. */
final class ContentsCheck {
    private static final int STRAYS_MAX = 500;
    /** Files whose damage is remembered until their paths are known. */
    private static final int DAMAGED_MAX = 10_000;

    private final SystemAccess system;
    private final Inconsistencies found;
    private final Progress.Step step;
    private final boolean repairs;
    private final Map<Damage, Extents> damages = new LinkedHashMap<>();
    private long files;

    private record Damage(long inode, ContentsFaultKind kind) {}

    private record Extents(int count, long bytes, long firstOffset) {
        Extents plus(Extents other) {
            return new Extents(count + other.count, bytes + other.bytes, Math.min(firstOffset, other.firstOffset));
        }
    }

    /** @param repairs whether contents without an inode are deleted */
    ContentsCheck(SystemAccess system, Inconsistencies found, Progress.Step step, boolean repairs) {
        this.system = system;
        this.found = found;
        this.step = step;
        this.repairs = repairs;
    }

    long files() {
        return files;
    }

    /** Checks the files of these clusters, which are the homes of files. */
    void run(List<ClusterStatus> homes, Progress progress) {
        homes.forEach(this::check);
        List<Long> inodes =
                damages.keySet().stream().map(Damage::inode).distinct().toList();
        Map<Long, List<String>> paths = PathFinder.find(system, inodes, progress);
        damages.forEach((damage, extents) -> found.add(
                paths.getOrDefault(damage.inode(), List.of(name(damage.inode())))
                        .get(0),
                describe(damage.kind(), extents)));
    }

    private void check(ClusterStatus home) {
        CheckFilesRequest request = CheckFilesRequest.getDefaultInstance();
        boolean isMore = true;
        while (isMore) {
            CheckFilesReply reply =
                    system.contents(home.getClusterId(), ContentsChecksGrpc.getCheckFilesMethod(), request);
            List<Long> inodes =
                    reply.getFilesList().stream().map(FileAttributes::getInode).toList();
            for (int at = 0; at < inodes.size(); at += STRAYS_MAX) {
                findStrays(home, inodes.subList(at, Math.min(inodes.size(), at + STRAYS_MAX)));
            }
            reply.getFaultsList().forEach(this::remember);
            files += inodes.size();
            step.add(inodes.size());
            isMore = reply.hasNext();
            request = CheckFilesRequest.newBuilder().setFrom(reply.getNext()).build();
        }
    }

    private void remember(ContentsFault fault) {
        Damage damage = new Damage(fault.getInode(), fault.getKind());
        if (damages.size() < DAMAGED_MAX || damages.containsKey(damage)) {
            Extents extent = new Extents(1, Integer.toUnsignedLong(fault.getLength()), fault.getOffset());
            damages.merge(damage, extent, Extents::plus);
        } else {
            found.add(name(fault.getInode()), describe(fault.getKind(), new Extents(1, 0, fault.getOffset())));
        }
    }

    private void findStrays(ClusterStatus home, List<Long> inodes) {
        List<Long> strays = strays(NamespaceChecksGrpc.getFindStrayMethod(), home, inodes);
        if (strays.isEmpty()) {
            return;
        }
        // A file may have been deleted since its cluster was asked.
        List<FileAttributes> left = new ArrayList<>(system.contents(
                        home.getClusterId(),
                        ContentsGrpc.getStatMethod(),
                        StatRequest.newBuilder().addAllInodes(strays).build())
                .getFilesList());
        left.removeIf(file -> !file.getExists());
        List<Long> dropped = repairs && !left.isEmpty()
                ? strays(
                        NamespaceChecksGrpc.getDropStrayMethod(),
                        home,
                        left.stream().map(FileAttributes::getInode).toList())
                : List.of();
        left.forEach(file -> found.add(
                name(file.getInode()),
                "has " + Quantities.describeBytes(file.getAllocatedBytes()) + " in cluster " + home.getName()
                        + ", but no directory entry refers to it",
                dropped.contains(file.getInode())));
    }

    private List<Long> strays(
            MethodDescriptor<StrayRequest, StrayReply> method, ClusterStatus home, List<Long> inodes) {
        StrayRequest request = StrayRequest.newBuilder()
                .setCluster(home.getClusterId())
                .addAllInodes(inodes)
                .build();
        return system.supernode(method, request).getInodesList();
    }

    private static String name(long inode) {
        return "inode " + Long.toUnsignedString(inode);
    }

    private static String describe(ContentsFaultKind kind, Extents extents) {
        String where = extents.count() + (extents.count() == 1 ? " extent" : " extents") + " starting at byte "
                + extents.firstOffset();
        return switch (kind) {
            case CHUNK_UNKNOWN -> where + " without data: the chunk is unknown to the cluster";
            case CHUNK_TOO_SHORT -> where + " without data: the chunk is too short";
            case CHUNK_LOST ->
                Quantities.describeBytes(extents.bytes()) + " without a readable replica, " + where
                        + " (see: dbfs status --lost)";
            case EXTENT_MISPLACED -> where + " overlapping or beyond the end of the file";
            case CONTENTS_FAULT_UNSPECIFIED, UNRECOGNIZED ->
                where + " with a type of damage that this version of dbfs does not recognize";
        };
    }
}
