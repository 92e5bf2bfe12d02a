package io.dbfs.admin.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.dbfs.admin.check.NameCheck.LinkedFile;
import io.dbfs.admin.tree.TreeServers;
import io.dbfs.common.Progress;
import io.dbfs.proto.DirectoryEntry;
import io.dbfs.proto.DirectoryPart;
import io.dbfs.proto.Inode;
import io.dbfs.proto.InodeType;
import io.dbfs.proto.ReadTreeReply;
import io.dbfs.proto.ReadTreeRequest;
import io.dbfs.proto.StatReply;
import io.dbfs.proto.StatRequest;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class NameCheckTest {
    private static final Inode ROOT = Inode.newBuilder()
            .setId(1)
            .setParent(1)
            .setType(InodeType.DIRECTORY)
            .setLinkCount(2)
            .build();

    private final Inconsistencies found = new Inconsistencies();
    private final DirectoryPart.Builder root = DirectoryPart.newBuilder().setEnd(true);
    private long cookies = 16;

    private Inode.Builder file(long id) {
        return Inode.newBuilder()
                .setId(id)
                .setType(InodeType.REGULAR)
                .setLinkCount(1)
                .setHomeCluster(1)
                .setParent(1)
                .setCookie(cookies);
    }

    private void entry(String name, Inode.Builder inode) {
        root.addEntries(DirectoryEntry.newBuilder()
                .setName(ByteString.copyFromUtf8(name))
                .setInodeId(inode.getId())
                .setType(inode.getType())
                .setCookie(cookies++)
                .setInode(inode));
    }

    private NameCheck check(int size) {
        root.setDirectory(ROOT.toBuilder().setSize(size));
        TreeServers servers = new TreeServers() {
            @Override
            public ReadTreeReply readTree(ReadTreeRequest request) {
                ReadTreeReply.Builder reply = ReadTreeReply.newBuilder();
                request.getFromList()
                        .forEach(position -> reply.addParts(
                                position.getDirectory() == 1
                                        ? root.build()
                                        : DirectoryPart.newBuilder()
                                                .setEnd(true)
                                                .build()));
                return reply.build();
            }

            @Override
            public StatReply stat(int homeCluster, StatRequest request) {
                throw new AssertionError("names alone are checked");
            }
        };
        NameCheck check = new NameCheck(Set.of(1), found, Progress.SILENT.start("items", 0), (file, path) -> {});
        check.run(servers, ROOT);
        return check;
    }

    private List<String> paths() {
        return found.listed().stream().map(Inconsistency::path).toList();
    }

    @Test
    void aConsistentTreeHasNoFindings() {
        entry("a", file(2));
        entry("b", file(3).setLinkCount(2));
        entry("c", file(3).setLinkCount(2));
        entry("d", Inode.newBuilder().setId(4).setParent(1).setLinkCount(2).setType(InodeType.DIRECTORY));
        NameCheck check = check(4);
        assertEquals(List.of(), found.listed());
        assertTrue(check.suspects().isEmpty(), check.suspects().toString());
        assertEquals(4, check.names());
    }

    @Test
    void everyInconsistencyHasALineWithItsPath() {
        entry("good", file(2));
        entry("deleted", file(3).setLinkCount(0));
        entry("elsewhere", file(4).setParent(77));
        entry("homeless", file(5).setHomeCluster(9));
        entry("moved", Inode.newBuilder().setId(6).setParent(8).setLinkCount(2).setType(InodeType.DIRECTORY));
        root.addEntries(DirectoryEntry.newBuilder()
                .setName(ByteString.copyFromUtf8("dangling"))
                .setInodeId(7)
                .setType(InodeType.REGULAR));
        check(5);
        assertEquals(List.of("/deleted", "/elsewhere", "/homeless", "/moved", "/dangling", "/"), paths());
        assertTrue(found.listed().get(5).problem().contains("has 6 entries, but its recorded entry count is 5"));
        assertEquals(6, found.left());
    }

    @Test
    void filesWithMissingNamesAreSuspects() {
        entry("one of three", file(2).setLinkCount(3));
        Map<Long, LinkedFile> suspects = check(1).suspects();
        assertEquals(1, suspects.size());
        LinkedFile suspect = Objects.requireNonNull(suspects.get(2L));
        assertEquals("/one of three", suspect.path().get());
        assertEquals(2, suspect.names());
        assertEquals(List.of(), paths());
    }
}
