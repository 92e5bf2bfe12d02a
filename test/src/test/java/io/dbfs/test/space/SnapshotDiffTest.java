package io.dbfs.test.space;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.google.protobuf.ByteString;
import io.dbfs.admin.AdminClient;
import io.dbfs.client.DbfsFileSystem;
import io.dbfs.client.MountConfig;
import io.dbfs.cluster.node.MemoryCluster;
import io.dbfs.common.Caller;
import io.dbfs.common.InodeId;
import io.dbfs.common.Name;
import io.dbfs.common.Progress;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.common.security.TransportSecurity;
import io.dbfs.proto.SnapshotDifference;
import io.dbfs.proto.SnapshotDifference.Kind;
import io.dbfs.supernode.MemorySupernode;
import io.dbfs.supernode.SupernodeServer;
import io.dbfs.test.space.RandomTree.Item;
import io.dbfs.testing.Seeds;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Checks {@code dbfs snapshot diff} against full copies of the tree. */
@Timeout(600)
final class SnapshotDiffTest {
    private SupernodeServer supernode;
    private MemoryCluster cluster;
    private FileSystem files;
    private AdminClient admin;
    private InodeId staging;
    private RandomTree tree;

    @BeforeEach
    void start() throws IOException {
        supernode = MemorySupernode.start("127.0.0.1:0");
        List<String> supernodes = List.of(supernode.address());
        cluster = MemoryCluster.start("local", 3, supernodes);
        files = DbfsFileSystem.connect(MountConfig.of(supernodes, "test", "localhost", "test"));
        admin = new AdminClient(supernodes, Duration.ofSeconds(60), TransportSecurity.off());
        staging = files.objects()
                .makeStagingDirectory(Name.of("staging"), 0700, InodeId.ROOT)
                .attributes()
                .inode();
        tree = new RandomTree(files, staging, new SplittableRandom(Seeds.ofRun()));
    }

    @AfterEach
    void stop() {
        admin.close();
        files.close();
        cluster.close();
        supernode.close();
    }

    private String snapshot(String name) {
        return admin.snapshots().create(Optional.of(name)).name();
    }

    private List<SnapshotDifference> diff(String from, Optional<String> to, String path) {
        List<SnapshotDifference> found = new ArrayList<>();
        admin.snapshots().compare(from, to, path, Progress.SILENT, found::add);
        assertEquals(Set.copyOf(found).size(), found.size(), "distinct differences");
        return found;
    }

    @Test
    void theDifferencesOfEachPathTurnOneCopyOfARandomTreeIntoTheOther() {
        for (int round = 0; round < 10; round++) {
            Map<String, Item> before = tree.copy();
            String from = snapshot("before" + round);
            tree.change(25);
            tree.change(25);
            Map<String, Item> after = tree.copy();
            Optional<String> to = round % 2 == 0 ? Optional.empty() : Optional.of(snapshot("after" + round));

            Set<String> paths = new TreeSet<>(before.keySet());
            paths.addAll(after.keySet());
            paths.add("");
            for (String path : paths) {
                Explanation explanation =
                        new Explanation(before, after, path, diff(from, to, path.isEmpty() ? "/" : path));
                before.keySet().forEach(explanation::checkEarlier);
                after.keySet().stream().filter(explanation::isWanted).forEach(explanation::checkLater);
            }
        }
    }

    @Test
    void linksAndPublishedEntriesAreListedAcrossPages() {
        int links = 1100;
        Name name = Name.of("tree");
        InodeId directory = files.makeDirectory(Caller.ROOT, staging, name, 0755)
                .attributes()
                .inode();
        InodeId file = tree.create(InodeId.ROOT, Name.of("file"));
        for (int link = 0; link < links; link++) {
            files.link(Caller.ROOT, file, directory, Name.of("l" + link));
        }
        String staged = snapshot("staged");
        files.rename(Caller.ROOT, staging, name, InodeId.ROOT, name, FileSystem.RenameMode.NO_REPLACE);
        String published = snapshot("published");
        tree.write(file);

        assertEquals(1 + links, diff(staged, Optional.of(published), "/tree").size());
        assertEquals(links, diff(published, Optional.empty(), "/tree").size());
    }

    /** The differences that were listed for the path {@code top}. */
    private record Explanation(
            Map<String, Item> before, Map<String, Item> after, String top, List<SnapshotDifference> listed) {
        boolean isWanted(String path) {
            return (path + "/").startsWith(top + "/");
        }

        void checkEarlier(String path) {
            String later = follow(path, SnapshotDifference::getOldPath, SnapshotDifference::getPath);
            if (isWanted(later) && !has(Kind.DELETED, path)) {
                assertEquals(inode(before, path), inode(after, later), () -> describe(path));
            }
        }

        void checkLater(String path) {
            if (has(Kind.CREATED, path)) {
                return;
            }
            String earlier = follow(path, SnapshotDifference::getPath, SnapshotDifference::getOldPath);
            assertEquals(inode(after, path), inode(before, earlier), () -> describe(path));
            assertFalse(has(Kind.DELETED, earlier), () -> describe(path));
            Item old = Objects.requireNonNull(before.get(earlier));
            Item current = Objects.requireNonNull(after.get(path));
            assertEquals(old.contents() != current.contents(), has(Kind.MODIFIED, path), () -> describe(path));
            assertEquals(old.mode() != current.mode(), has(Kind.ATTRIBUTES, path), () -> describe(path));
        }

        /** Applies the rename of a path, or else that of the nearest directory above it. */
        private String follow(
                String path,
                Function<SnapshotDifference, ByteString> from,
                Function<SnapshotDifference, ByteString> to) {
            int slash = path.lastIndexOf('/');
            return listed.stream()
                    .filter(one -> one.getKind() == Kind.RENAMED
                            && from.apply(one).toStringUtf8().equals(path))
                    .map(one -> to.apply(one).toStringUtf8())
                    .findFirst()
                    .orElseGet(() ->
                            slash == 0 ? path : follow(path.substring(0, slash), from, to) + path.substring(slash));
        }

        private boolean has(Kind kind, String path) {
            return listed.stream()
                    .anyMatch(one -> one.getKind() == kind
                            && one.getPath().toStringUtf8().equals(path));
        }

        private static Optional<InodeId> inode(Map<String, Item> copy, String path) {
            return Optional.ofNullable(copy.get(path)).map(Item::inode);
        }

        private String describe(String path) {
            return path + " in the differences of " + top + "/: "
                    + listed.toString().replace('\n', ' ');
        }
    }
}
