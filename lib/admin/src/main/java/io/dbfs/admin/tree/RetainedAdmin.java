package io.dbfs.admin.tree;

import com.google.common.collect.Lists;
import io.dbfs.admin.connection.SystemAccess;
import io.dbfs.admin.json.JsonText;
import io.dbfs.common.DurableFiles;
import io.dbfs.common.FsException;
import io.dbfs.common.MirrorVersions;
import io.dbfs.common.Progress;
import io.dbfs.common.TimeSource;
import io.dbfs.proto.ClusterStatus;
import io.dbfs.proto.ContentsGrpc;
import io.dbfs.proto.DiscardRetainedRequest;
import io.dbfs.proto.Extent;
import io.dbfs.proto.FileAttributes;
import io.dbfs.proto.GetStatusReply;
import io.dbfs.proto.ListRetainedRequest;
import io.dbfs.proto.PairStatus;
import io.dbfs.proto.ReadRetainedRequest;
import io.dbfs.proto.RetainedFile;
import io.dbfs.proto.RetainedGrpc;
import io.dbfs.proto.StatRequest;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** Lists, saves and discards the versions of files that clusters have set aside. */
public record RetainedAdmin(SystemAccess system) {
    private static final int PATHS_MAX = 10_000;
    private static final int STAT_FILES_MAX = 1000;

    /** Returns the versions in the clusters that have a leader, sorted by path. Of several versions of a file, the newest comes first. */
    public List<RetainedVersion> list(Progress progress) {
        List<ClusterStatus> clusters = system.allClusters();
        List<RetainedVersion> versions = new ArrayList<>();
        for (ClusterStatus cluster : clusters) {
            PairStatus pair = cluster.getPair();
            if (!pair.getPartner().isEmpty() && cluster.getFeatureLevel() >= MirrorAdmin.RETAINING_LEVEL) {
                ClusterStatus home = pair.getMirror()
                        ? MirrorAdmin.partnerOf(cluster, clusters).orElse(cluster)
                        : cluster;
                Lists.partition(stored(cluster), PATHS_MAX)
                        .forEach(files -> versions.addAll(describe(files, cluster, home, progress)));
            }
        }
        versions.sort(Comparator.comparing(RetainedVersion::path)
                .thenComparing(version -> Instant.parse(version.modified()), Comparator.reverseOrder()));
        return versions;
    }

    /** Returns the reasons why {@link #list} may not have all versions yet. */
    public List<String> caveats() {
        return system.allClusters().stream()
                .filter(cluster -> !cluster.getPair().getPartner().isEmpty()
                        && !cluster.getPair().getDetached())
                .filter(cluster -> cluster.getLeader().isEmpty()
                        || cluster.getPair().getLag().getCompares())
                .map(cluster -> "cluster " + cluster.getName()
                        + (cluster.getLeader().isEmpty() ? " has no leader" : " is still comparing its files")
                        + ", so there may be more retained files")
                .toList();
    }

    private List<RetainedFile> stored(ClusterStatus cluster) {
        List<RetainedFile> files = new ArrayList<>();
        ListRetainedRequest.Builder request = ListRetainedRequest.newBuilder();
        while (files.addAll(system.cluster(cluster, RetainedGrpc.getListRetainedMethod(), request.build())
                .getFilesList())) {
            request.setAfter(files.get(files.size() - 1).getId());
        }
        return files;
    }

    private List<RetainedVersion> describe(
            List<RetainedFile> files, ClusterStatus cluster, ClusterStatus home, Progress progress) {
        List<Long> inodes =
                files.stream().map(file -> file.getAttributes().getInode()).toList();
        Map<Long, List<String>> paths = PathFinder.find(system, inodes, progress);
        List<FileAttributes> current = Lists.partition(inodes, STAT_FILES_MAX).stream()
                .flatMap(some -> system
                        .contents(
                                home.getClusterId(),
                                ContentsGrpc.getStatMethod(),
                                StatRequest.newBuilder().addAllInodes(some).build())
                        .getFilesList()
                        .stream())
                .toList();
        List<RetainedVersion> versions = new ArrayList<>();
        for (int at = 0; at < files.size(); at++) {
            FileAttributes retained = files.get(at).getAttributes();
            List<String> names = paths.get(retained.getInode());
            versions.add(new RetainedVersion(
                    Long.toHexString(files.get(at).getId()),
                    cluster.getName(),
                    Long.toUnsignedString(retained.getInode()),
                    names == null ? "inode " + retained.getInode() : names.get(0),
                    retained.getSize(),
                    JsonText.time(retained.getMtimeNanos()),
                    names == null ? "deleted" : relation(current.get(at), retained, TimeSource.SYSTEM.epochNanos())));
        }
        return versions;
    }

    static String relation(FileAttributes current, FileAttributes retained, long nowNanos) {
        if (!current.getExists()) {
            return "empty";
        }
        // A ctime from a clock that was ahead does not show which version is newer.
        boolean isOlder = current.getCtimeNanos() < retained.getCtimeNanos()
                && retained.getCtimeNanos() <= nowNanos
                && MirrorVersions.changes(current.getVersion()) <= MirrorVersions.changes(retained.getVersion());
        return isOlder ? "older" : "changed";
    }

    /**
     * Writes versions below a directory: to {@code newest/PATH} if the file has not changed since, and otherwise to
     * {@code other/ID/PATH}. Returns one line for each version that could not be saved.
     */
    public List<String> save(List<RetainedVersion> versions, Path directory, Progress progress) throws IOException {
        GetStatusReply status = system.statusFromLeader();
        List<String> failures = new ArrayList<>();
        Set<String> seen = new HashSet<>();
        Path partial = directory.resolve("partial");
        try (Progress.Step step = progress.start("files", versions.size())) {
            for (RetainedVersion version : versions) {
                boolean isNewest = seen.add(version.path()) && version.isNewest();
                try {
                    Path target = Path.of(
                            directory.toString(), isNewest ? "newest" : "other/" + version.id(), version.path());
                    download(SystemAccess.named(status, version.cluster()), version, partial);
                    Files.createDirectories(Objects.requireNonNull(target.getParent()));
                    Files.move(partial, target);
                } catch (FsException | IOException | InvalidPathException failure) {
                    failures.add(version.path() + ": " + failure.getMessage());
                } finally {
                    Files.deleteIfExists(partial);
                }
                step.add(1);
            }
        }
        syncDirectories(directory);
        return failures;
    }

    /** The saved files must survive a power loss, because the versions are usually discarded next. */
    private static void syncDirectories(Path top) throws IOException {
        try (Stream<Path> paths = Files.walk(top)) {
            for (Path directory : paths.filter(Files::isDirectory).toList()) {
                DurableFiles.sync(directory);
            }
        }
        DurableFiles.sync(top.resolve(".."));
    }

    private void download(ClusterStatus cluster, RetainedVersion version, Path target) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(target.toFile(), "rw")) {
            file.setLength(version.bytes());
            List<Extent> extents;
            do {
                extents = system.cluster(
                                cluster,
                                RetainedGrpc.getReadRetainedMethod(),
                                ReadRetainedRequest.newBuilder()
                                        .setId(version.number())
                                        .setOffset(file.getFilePointer())
                                        .build())
                        .getExtentsList();
                for (Extent extent : extents) {
                    file.seek(extent.getOffset());
                    file.write(extent.getInline().toByteArray());
                }
            } while (!extents.isEmpty());
            file.getFD().sync();
        }
        Files.setLastModifiedTime(target, FileTime.from(Instant.parse(version.modified())));
    }

    /** Deletes versions permanently. */
    public void discard(List<RetainedVersion> versions) {
        GetStatusReply status = system.statusFromLeader();
        versions.forEach(version -> system.cluster(
                SystemAccess.named(status, version.cluster()),
                RetainedGrpc.getDiscardRetainedMethod(),
                DiscardRetainedRequest.newBuilder().setId(version.number()).build()));
    }

    /**
     * A version of a file that a cluster has set aside. The JSON format: fields may be added, but not changed or removed.
     *
     * @param id hexadecimal
     * @param path the file's present path, or {@code inode N} if it has none
     * @param current the state of the file in the filesystem: {@code empty}, {@code older}, {@code changed} or {@code deleted}
     */
    public record RetainedVersion(
            String id, String cluster, String inode, String path, long bytes, String modified, String current) {
        /** Whether the file has not changed since it lost this version. */
        public boolean isNewest() {
            return current.equals("empty") || current.equals("older");
        }

        long number() {
            return Long.parseUnsignedLong(id, 16);
        }
    }
}
