package io.dbfs.admin.check;

import io.dbfs.admin.connection.Polling;
import io.dbfs.admin.connection.SystemAccess;
import io.dbfs.admin.json.JsonText;
import io.dbfs.admin.tree.MirrorAdmin;
import io.dbfs.admin.tree.PathFinder;
import io.dbfs.common.MirrorVersions;
import io.dbfs.common.Progress;
import io.dbfs.common.config.Quantities;
import io.dbfs.proto.ClusterStatus;
import io.dbfs.proto.ContentsGrpc;
import io.dbfs.proto.FileAttributes;
import io.dbfs.proto.GetExtentsRequest;
import io.dbfs.proto.ListFilesReply;
import io.dbfs.proto.ListFilesRequest;
import io.dbfs.proto.MirrorSourceGrpc;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Compares the version, size and modification time of every file in the two clusters of a pair. A difference counts only if it remains
 * after the mirror claims to have copied the changes up to the comparison. Not thread-safe.
 */
final class MirrorCheck {
    /** The paths of this many files are found with one scan. */
    private static final int DIFFERENCES_MAX = 10_000;

    private final SystemAccess system;
    private final Inconsistencies found;
    private final ClusterStatus source;
    private final ClusterStatus mirror;
    /** The source's attributes of the files that differ. */
    private final List<FileAttributes> differing = new ArrayList<>();

    MirrorCheck(SystemAccess system, Inconsistencies found, ClusterStatus source, ClusterStatus mirror) {
        this.system = system;
        this.found = found;
        this.source = source;
        this.mirror = mirror;
    }

    /** Returns the reason if not all files could be compared. */
    Optional<String> run(Progress progress) {
        if (!mirror.getPair().hasLag()) {
            return skipped("it is not running");
        }
        if (mirror.getFigures().getChunksLost() > 0) {
            found.add(subject(), "has copies without a readable replica (see: dbfs status --lost)");
        }
        if (mirror.getPair().getLag().getCompares()) {
            found.add(
                    subject(),
                    "does not have all files of cluster " + source.getName() + " yet (see: dbfs cluster list)");
            return Optional.empty();
        }
        if (Math.min(source.getFeatureLevel(), mirror.getFeatureLevel()) < MirrorAdmin.RETAINING_LEVEL) {
            return skipped("the upgrade is not finalized");
        }
        long index = compare();
        if (!differing.isEmpty() && !Polling.await(() -> copiedIndex() >= index, system.timeout())) {
            return skipped("it has not caught up in time, and differs in " + differing.size() + " of the files");
        }
        report(progress);
        return differing.size() < DIFFERENCES_MAX
                ? Optional.empty()
                : skipped("the comparison stopped after " + DIFFERENCES_MAX + " differences");
    }

    /** Returns the end of the source's log when it was last read. */
    private long compare() {
        Listing originals = new Listing(source);
        Listing copies = new Listing(mirror);
        while (differing.size() < DIFFERENCES_MAX) {
            long inode = Math.min(originals.nextInode(), copies.nextInode());
            if (inode == Long.MAX_VALUE) {
                break;
            }
            FileAttributes original = originals.take(inode);
            if (!matches(copies.take(inode), original)) {
                differing.add(original);
            }
        }
        return originals.index;
    }

    private long copiedIndex() {
        return MirrorAdmin.partnerOf(source, system.allClusters())
                .map(now -> now.getPair().getLag().getCopiedIndex())
                .orElse(0L);
    }

    private void report(Progress progress) {
        Map<Long, String> problems = new LinkedHashMap<>();
        for (FileAttributes original : differing) {
            FileAttributes copy = attributes(mirror, original.getInode());
            if (!matches(copy, original)
                    && attributes(source, original.getInode()).equals(original)) {
                problems.put(
                        original.getInode(),
                        "has " + describe(original, original.getVersion()) + " in cluster " + source.getName()
                                + ", but " + describe(copy, copy.getMirroredVersion()) + " in cluster "
                                + mirror.getName());
            }
        }
        Map<Long, List<String>> paths = PathFinder.find(system, problems.keySet(), progress);
        // A file without a name was deleted meanwhile.
        problems.forEach((inode, problem) ->
                paths.getOrDefault(inode, List.of()).stream().limit(1).forEach(path -> found.add(path, problem)));
    }

    private static boolean matches(FileAttributes copy, FileAttributes original) {
        return copy.getExists() == original.getExists()
                && copy.getMirroredVersion() == original.getVersion()
                && copy.getSize() == original.getSize()
                && copy.getAllocatedBytes() == original.getAllocatedBytes()
                && copy.getMtimeNanos() == original.getMtimeNanos();
    }

    private static String describe(FileAttributes file, long version) {
        return file.getExists()
                ? "version " + MirrorVersions.changes(version) + " (" + Quantities.describeBytes(file.getSize())
                        + ", modified " + JsonText.time(file.getMtimeNanos()) + ")"
                : "no contents";
    }

    private FileAttributes attributes(ClusterStatus cluster, long inode) {
        return system.cluster(
                        cluster,
                        ContentsGrpc.getGetExtentsMethod(),
                        GetExtentsRequest.newBuilder()
                                .setInode(inode)
                                .setFromMirror(true)
                                .build())
                .getAttributes();
    }

    private String subject() {
        return "cluster " + mirror.getName();
    }

    private Optional<String> skipped(String reason) {
        return Optional.of(subject() + " was not fully compared with cluster " + source.getName() + ": " + reason);
    }

    /** The files of one cluster in the order of their inodes. */
    private final class Listing {
        private final ClusterStatus cluster;
        private final Deque<FileAttributes> page = new ArrayDeque<>();
        private long after;
        private long index;
        private boolean ended;

        Listing(ClusterStatus cluster) {
            this.cluster = cluster;
        }

        /** Returns {@link Long#MAX_VALUE} at the end. */
        long nextInode() {
            if (page.isEmpty() && !ended) {
                ListFilesReply reply = system.cluster(
                        cluster,
                        MirrorSourceGrpc.getListFilesMethod(),
                        ListFilesRequest.newBuilder().setAfter(after).build());
                page.addAll(reply.getFilesList());
                index = reply.getPosition().getIndex();
                ended = reply.getEnd();
            }
            return page.isEmpty() ? Long.MAX_VALUE : page.getFirst().getInode();
        }

        FileAttributes take(long inode) {
            FileAttributes file = nextInode() == inode
                    ? page.remove()
                    : FileAttributes.newBuilder().setInode(inode).build();
            after = inode;
            return file;
        }
    }
}
