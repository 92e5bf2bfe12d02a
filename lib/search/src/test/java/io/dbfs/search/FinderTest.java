package io.dbfs.search;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.protobuf.ByteString;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.proto.FindQuery;
import io.dbfs.proto.FindReply;
import io.dbfs.proto.FindRequest;
import io.dbfs.proto.FoundName;
import io.dbfs.proto.FoundOrder;
import io.dbfs.proto.InodeType;
import io.dbfs.proto.LinkOperation;
import io.dbfs.proto.NameOperation;
import io.dbfs.proto.RenameOperation;
import io.dbfs.proto.SetXattrOperation;
import io.dbfs.proto.TagCondition;
import io.dbfs.proto.UnlinkOperation;
import io.dbfs.proto.Viewer;
import io.dbfs.testing.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What searches find. */
@Timeout(120)
final class FinderTest {
    private static final long ROOT = IndexedNamespace.ROOT;

    private final IndexedNamespace names = new IndexedNamespace();

    @AfterEach
    void close() {
        names.close();
    }

    private long file(long parent, String name) {
        return names.create(parent, name, InodeType.REGULAR, 0644);
    }

    private long directory(long parent, String name) {
        return names.create(parent, name, InodeType.DIRECTORY, 0755);
    }

    private static ByteString bytes(String text) {
        return ByteString.copyFromUtf8(text);
    }

    private static FindRequest.Builder text(String text) {
        return FindRequest.newBuilder().setQuery(FindQuery.newBuilder().setText(bytes(text)));
    }

    private static FindRequest.Builder glob(String pattern) {
        return FindRequest.newBuilder().setQuery(FindQuery.newBuilder().setGlob(bytes(pattern)));
    }

    @Test
    void partsOfNamesAreFoundWhateverTheirLengthAndCase() {
        file(ROOT, "Report-2026.PDF");
        file(ROOT, "po");
        file(ROOT, "other");
        names.index();
        assertEquals(List.of("Report-2026.PDF", "po"), names.names(text("PO")));
        assertEquals(List.of("Report-2026.PDF"), names.names(text("f")));
        assertEquals(List.of("Report-2026.PDF"), names.names(text("report-2026.pdf")));
        assertEquals(List.of(), names.names(text("port2026")));
    }

    /** The index against the plain condition, for random names. */
    @Test
    void everyPartOfEveryNameIsFound() {
        long seed = Seeds.ofRun();
        Random random = new Random(seed);
        TreeSet<String> all = new TreeSet<>();
        while (all.size() < 300) {
            StringBuilder name = new StringBuilder();
            for (int i = 1 + random.nextInt(6); i > 0; i--) {
                name.append("abé".charAt(random.nextInt(3)));
            }
            if (all.add(name.toString())) {
                file(ROOT, name.toString());
            }
        }
        names.index();
        for (String name : all) {
            int begin = random.nextInt(name.length());
            String part = name.substring(begin, begin + 1 + random.nextInt(name.length() - begin));
            List<String> expected =
                    all.stream().filter(other -> other.contains(part)).toList();
            assertEquals(expected, names.names(text(part)), part + ", seed " + seed);
            assertEquals(expected, names.names(glob("*" + part + "*")), part + ", seed " + seed);
            assertEquals(
                    all.stream().filter(other -> other.endsWith(part)).toList(),
                    names.names(glob("*" + part)),
                    part + ", seed " + seed);
        }
    }

    @Test
    void aMovedDirectoryIsOneChangeForEverythingInIt() {
        long from = directory(ROOT, "from");
        long moved = directory(from, "moved");
        file(directory(moved, "deep"), "file");
        long to = directory(ROOT, "to");
        names.index();
        names.run(NameOperation.newBuilder()
                .setRename(RenameOperation.newBuilder()
                        .setParent(from)
                        .setName(bytes("moved"))
                        .setNewParent(to)
                        .setNewName(bytes("renamed"))));
        names.index(moved);
        assertEquals(List.of("deep", "file", "renamed"), names.names(below(to)));
        assertEquals(List.of(), names.names(below(from)));
    }

    private static FindRequest.Builder below(long directory) {
        return FindRequest.newBuilder().setQuery(FindQuery.newBuilder().setBelow(directory));
    }

    @Test
    void whatAUserCannotReachIsNotFound() {
        names.actAs(7);
        long secret = names.create(ROOT, "secret", InodeType.DIRECTORY, 0700);
        file(directory(secret, "open"), "hidden");
        file(ROOT, "public");
        names.index();
        assertEquals(List.of("public", "secret"), names.names(viewedBy(8)));
        assertEquals(List.of("hidden", "open", "public", "secret"), names.names(viewedBy(7)));
        assertEquals(List.of("hidden", "open", "public", "secret"), names.names(viewedBy(0)));
    }

    private static FindRequest.Builder viewedBy(int uid) {
        return FindRequest.newBuilder()
                .setViewer(Viewer.newBuilder().setUid(uid).addGids(uid));
    }

    @Test
    void allNamesOfAFileAreFoundAndNoneThatIsGone() {
        long file = file(ROOT, "first");
        names.run(NameOperation.newBuilder()
                .setLink(LinkOperation.newBuilder()
                        .setInode(file)
                        .setParent(ROOT)
                        .setName(bytes("second"))));
        names.index();
        assertEquals(List.of("first", "second"), names.names(FindRequest.newBuilder()));
        names.run(NameOperation.newBuilder()
                .setUnlink(UnlinkOperation.newBuilder().setParent(ROOT).setName(bytes("first"))));
        names.index(file);
        assertEquals(List.of("second"), names.names(FindRequest.newBuilder()));
    }

    @Test
    void tagsAreFoundByKeyAndByValue() {
        long file = file(ROOT, "tagged");
        names.run(NameOperation.newBuilder()
                .setSetXattr(SetXattrOperation.newBuilder()
                        .setInode(file)
                        .setName(bytes("user.tag.project"))
                        .setValue(bytes("apollo"))));
        names.index();
        TagCondition.Builder tag = TagCondition.newBuilder().setKey(bytes("project"));
        assertEquals(List.of("tagged"), names.names(tagged(tag)));
        assertEquals(List.of("tagged"), names.names(tagged(tag.setValue(bytes("apollo")))));
        assertEquals(List.of(), names.names(tagged(tag.setValue(bytes("gemini")))));
    }

    private static FindRequest.Builder tagged(TagCondition.Builder tag) {
        return FindRequest.newBuilder().setQuery(FindQuery.newBuilder().addTags(tag));
    }

    @Test
    void pagesHaveEachNameOnce() {
        for (int i = 0; i < 25; i++) {
            file(directory(ROOT, "d" + i), "same");
        }
        names.index();
        for (FoundOrder order : List.of(FoundOrder.BY_NAME, FoundOrder.BY_SIZE, FoundOrder.BY_MTIME)) {
            for (boolean descending : List.of(true, false)) {
                assertEquals(50, paged(order, descending).stream().distinct().count(), order + " " + descending);
            }
        }
    }

    private List<Long> paged(FoundOrder order, boolean descending) {
        List<Long> inodes = new ArrayList<>();
        FindRequest.Builder request = FindRequest.newBuilder()
                .setOrder(order)
                .setDescending(descending)
                .setLimit(7);
        do {
            FindReply page = names.find(request);
            page.getNamesList().stream().map(FoundName::getInode).forEach(inode -> inodes.add(inode.getId()));
            request.setAfter(page.getNext());
        } while (!request.getAfter().isEmpty());
        assertEquals(50, inodes.size(), order + " " + descending);
        return inodes;
    }

    @Test
    void aNameThatIsNoTextIsFoundByItsBytes() {
        ByteString name = ByteString.copyFrom(new byte[] {'x', (byte) 0xFF, 'Y'});
        names.create(ROOT, name, InodeType.REGULAR, 0644);
        names.index();
        FindRequest.Builder request =
                FindRequest.newBuilder().setQuery(FindQuery.newBuilder().setText(name));
        assertEquals(name, names.find(request).getNames(0).getName());
    }

    @Test
    void whatMakesNoSenseIsRefused() {
        refused(text("x".repeat(1 << 20)));
        refused(glob("*".repeat(2000)));
        refused(glob("[a"));
        refused(FindRequest.newBuilder().setLimit(1001));
        refused(FindRequest.newBuilder().setAfter(bytes("nonsense")));
        refused(FindRequest.newBuilder()
                .setQuery(FindQuery.newBuilder().setMinSize(2).setMaxSize(1)));
    }

    private void refused(FindRequest.Builder request) {
        FsException refusal = assertThrows(FsException.class, () -> names.find(request));
        assertEquals(Errno.EINVAL, refusal.errno(), refusal.getMessage());
    }
}
