package io.dbfs.client;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.common.AttributeChange;
import io.dbfs.common.Attributes;
import io.dbfs.common.Caller;
import io.dbfs.common.Errno;
import io.dbfs.common.InodeId;
import io.dbfs.common.access.XattrRules;
import io.dbfs.common.fs.FileSystem.XattrMode;
import io.dbfs.testing.Await;
import java.io.IOException;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * When a change of permissions returns, no mount uses the earlier ones. The reader's invalidations are dropped, so a change that does
 * not wait for the reader leaves its cache stale.
 */
final class PermissionCoherenceTest {
    private static final byte[] DATA = {1};
    private static final byte[] ACL_NAME = XattrRules.ACCESS_ACL.toByteArray();

    /** {@code u::rw-,u:5:---,g::r--,m::r--,o::r--}, which leaves the mode at 0644. */
    private static final byte[] ACL = HexFormat.of()
            .parseHex("02000000" + "01000600ffffffff" + "0200000005000000" + "04000400ffffffff" + "10000400ffffffff"
                    + "20000400ffffffff");

    private final SilentStreams silence = new SilentStreams();
    private TestSystem system;
    private TestMount writer;
    private TestMount reader;

    @BeforeEach
    void start() throws IOException {
        system = new TestSystem();
        writer = system.patientMount();
        writer.in("top").put("file", DATA);
        reader = system.watchingMount(silence);
    }

    @AfterEach
    void stop() {
        silence.end();
        system.close();
    }

    private static Attributes stat(TestMount mount, InodeId inode) {
        return mount.fileSystem.getAttributes(Caller.ROOT, inode, Optional.empty());
    }

    private static void change(TestMount mount, InodeId inode, AttributeChange change) {
        mount.fileSystem.setAttributes(Caller.ROOT, inode, Optional.empty(), change);
    }

    private void cacheAndSilence(InodeId inode) {
        Await.until(
                "the attributes are cached",
                () -> reader.calls(() -> stat(reader, inode)).isEmpty());
        silence.begin();
    }

    private void assertChmodIsSeen(InodeId inode) {
        cacheAndSilence(inode);
        change(writer, inode, AttributeChange.NONE.withMode(0700));
        assertEquals(0700, stat(reader, inode).mode());
    }

    /** Returns a mount that holds the lease of the directory "top". */
    private static TestMount lease(TestMount mount) {
        TestMount top = mount.in("top");
        Await.until(
                "the lease is granted",
                () -> top.calls(() -> {
                            top.put("warm", DATA);
                            top.unlink("warm");
                        })
                        .isEmpty());
        return top;
    }

    @Test
    void theModeOfAFileThatWasLookedUp() {
        assertChmodIsSeen(reader.in("top").inode("file"));
    }

    @Test
    void theModeOfAFileThatWasListed() {
        reader.in("top").list();
        assertChmodIsSeen(writer.in("top").inode("file"));
    }

    @Test
    void theModeOfAFileThatIsKnownOnlyByItsInode() {
        assertChmodIsSeen(writer.in("top").inode("file"));
    }

    @Test
    void theModeOfADirectoryThatTheReaderHasCreated() {
        reader.in("own");
        assertChmodIsSeen(writer.inode("own"));
    }

    @Test
    void theModeOfTheRoot() {
        assertChmodIsSeen(InodeId.ROOT);
    }

    @Test
    void theOwnerOfADirectory() {
        InodeId top = reader.inode("top");
        cacheAndSilence(top);
        change(writer, top, AttributeChange.NONE.withUid(5));
        assertEquals(5, stat(reader, top).uid());
    }

    @Test
    void theFirstAclOfAFile() {
        InodeId file = reader.in("top").inode("file");
        TestMount.assertErrno(Errno.ENODATA, () -> reader.fileSystem.getXattr(Caller.ROOT, file, ACL_NAME));
        cacheAndSilence(file);
        writer.fileSystem.setXattr(Caller.ROOT, file, ACL_NAME, ACL, XattrMode.CREATE);
        assertArrayEquals(ACL, reader.fileSystem.getXattr(Caller.ROOT, file, ACL_NAME));
    }

    @Test
    void theModeOfALeasedDirectoryWhoseNamesTheReaderHasNotRead() {
        TestMount holder = system.leasingMount();
        InodeId top = holder.inode("top");
        cacheAndSilence(top);
        lease(holder);
        assertEquals(Map.of(), holder.calls(() -> change(holder, top, AttributeChange.NONE.withMode(0700))));
        assertEquals(0700, stat(reader, top).mode());
    }

    @Test
    void theModeOfALeasedFileWhoseNameTheReaderHasNotRead() {
        TestMount holder = system.leasingMount();
        InodeId file = holder.in("top").inode("file");
        cacheAndSilence(file);
        lease(holder);
        assertEquals(Map.of(), holder.calls(() -> change(holder, file, AttributeChange.NONE.withMode(0700))));
        assertEquals(0700, stat(reader, file).mode());
    }

    @Test
    void aFormerLeaseHolderInvalidatesTheFilesThatItCreatedUnderTheLease() {
        TestMount holder = lease(system.leasingMount());
        holder.put("new", DATA);
        InodeId file = holder.inode("new");
        RecordingKernel kernel = new RecordingKernel();
        holder.fileSystem.attach(kernel);
        assertEquals(file, writer.in("top").inode("new"));
        kernel.notices.clear();
        change(writer, file, AttributeChange.NONE.withMode(0700));
        assertTrue(kernel.notices.contains(file.toString()), kernel.notices::toString);
        assertEquals(0700, stat(holder, file).mode());
    }

    /** The index is read without a recall, and the holder's changes cause no invalidations. */
    @Test
    void attributesFromTheIndexOfNamesDoNotHideChangesUnderALease() {
        TestMount holder = system.leasingMount();
        InodeId top = holder.inode("top");
        lease(holder);
        // The grant does not wait for a reader that stalls, whose invalidation could then arrive during the search.
        reader.awaitInvalidations();
        reader.fileSystem.owners().places(Set.of(top));
        assertEquals(
                Map.of(),
                reader.calls(() -> TestMount.assertErrno(
                        Errno.ENODATA, () -> reader.fileSystem.getXattr(Caller.ROOT, top, ACL_NAME))),
                "the permission check of a search recalls no lease");
        change(holder, top, AttributeChange.NONE.withMode(0700));
        assertEquals(0700, stat(reader, top).mode());
    }
}
