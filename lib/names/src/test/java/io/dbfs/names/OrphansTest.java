package io.dbfs.names;

import static io.dbfs.names.NamesFixture.HOME;
import static io.dbfs.names.NamesFixture.ROOT;
import static io.dbfs.names.NamesFixture.errno;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.common.ClusterId;
import io.dbfs.common.Errno;
import io.dbfs.common.InodeId;
import io.dbfs.common.SessionId;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.names.state.NamesLimits;
import io.dbfs.names.state.NamesReader;
import io.dbfs.proto.ConfirmReleasedCommand;
import io.dbfs.proto.Inode;
import io.dbfs.proto.InodeType;
import io.dbfs.proto.NameOperation;
import io.dbfs.proto.NameOutcome;
import io.dbfs.proto.NamesCommand;
import io.dbfs.proto.SetXattrOperation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

@ParameterizedClass
@ValueSource(ints = {FeatureLevel.FIRST, FeatureLevel.NEWEST})
class OrphansTest {
    private final int featureLevel;
    private final NamesFixture names;

    OrphansTest(int featureLevel) {
        this.featureLevel = featureLevel;
        names = new NamesFixture(featureLevel);
    }

    @AfterEach
    void close() {
        names.close();
    }

    @Test
    void withoutSessionsContentsAreReleasedAtOnce() {
        long file = names.file(ROOT, "f");
        NameOutcome unlinked = names.unlink(ROOT, "f");
        assertEquals(0, unlinked.getInode().getLinkCount());
        assertEquals(List.of(file), releases());
        assertGone(file);
    }

    @Test
    void anUnlinkedFileIsThereUntilEverySessionLetsGo() {
        long first = names.openSession();
        long second = names.openSession();
        long file = names.file(ROOT, "f");
        names.unlink(ROOT, "f");
        assertEquals(List.of(file), waitingFor(first));
        assertEquals(List.of(file), waitingFor(second));
        names.releaseOrphans(first, List.of(file));
        assertEquals(List.of(), waitingFor(first));
        assertEquals(0, names.inode(file).getLinkCount());
        assertEquals(List.of(), releases());
        names.releaseOrphans(second, List.of(file));
        assertGone(file);
        assertEquals(List.of(file), releases());
        assertEquals(0, names.read(NamesReader::namespace).getOrphans());
    }

    @Test
    void letGoTwiceCountsOnce() {
        long first = names.openSession();
        names.openSession();
        long file = names.file(ROOT, "f");
        names.unlink(ROOT, "f");
        names.releaseOrphans(first, List.of(file, file));
        names.releaseOrphans(first, List.of(file));
        assertEquals(0, names.inode(file).getLinkCount());
    }

    @Test
    void aSessionOpenedLaterIsNotWaitedFor() {
        long first = names.openSession();
        long file = names.file(ROOT, "f");
        names.unlink(ROOT, "f");
        long later = names.openSession();
        assertEquals(List.of(), waitingFor(later));
        names.releaseOrphans(first, List.of(file));
        assertGone(file);
    }

    @Test
    void theEndOfASessionLetsGoOfAllItsOrphans() {
        long session = names.openSession();
        List<Long> files = new ArrayList<>();
        for (int i = 0; i <= NamesLimits.ORPHANS_PER_COMMAND; i++) {
            files.add(names.file(ROOT, "f" + i));
            names.unlink(ROOT, "f" + i);
        }
        if (featureLevel == FeatureLevel.FIRST) {
            assertTrue(names.endSession(session).getMore());
            assertTrue(names.read(reader -> reader.session(new SessionId(session)))
                    .orElseThrow()
                    .getEnding());
        }
        assertFalse(names.endSession(session).getMore());
        assertEquals(Optional.empty(), names.read(reader -> reader.session(new SessionId(session))));
        assertEquals(files, releases());
        assertFalse(names.endSession(session).getMore(), "once more changes nothing");
    }

    @Test
    void aSymlinkIsGoneAtOnceAndHasNothingToRelease() {
        names.openSession();
        long link = names.symlink(ROOT, "l", "target").getInode().getId();
        names.unlink(ROOT, "l");
        assertGone(link);
        assertEquals(List.of(), releases());
    }

    @Test
    void aFifoWaitsButHasNothingToRelease() {
        long session = names.openSession();
        long fifo = names.create(ROOT, "p", InodeType.FIFO, 0600).getInode().getId();
        names.unlink(ROOT, "p");
        assertEquals(List.of(fifo), waitingFor(session));
        names.releaseOrphans(session, List.of(fifo));
        assertGone(fifo);
        assertEquals(List.of(), releases());
    }

    @Test
    void renameOverAFileOrphansIt() {
        long session = names.openSession();
        long kept = names.file(ROOT, "new");
        long replaced = names.file(ROOT, "old");
        NameOutcome renamed = names.rename(ROOT, "new", ROOT, "old");
        assertEquals(kept, renamed.getInode().getId());
        assertTrue(renamed.getAlsoChangedList().stream()
                .anyMatch(inode -> inode.getId() == replaced && inode.getLinkCount() == 0));
        assertEquals(List.of(replaced), waitingFor(session));
    }

    @Test
    void anOrphanGetsNoNewName() {
        names.openSession();
        long file = names.file(ROOT, "f");
        names.unlink(ROOT, "f");
        assertEquals(Optional.of(Errno.ENOENT), errno(names.link(file, ROOT, "g")));
    }

    @Test
    void aRemovedDirectoryKeepsItsXattrsUntilEverySessionLetsGoAndTakesNoNames() {
        long session = names.openSession();
        long directory = names.directory(ROOT, "d");
        setXattr(directory, "before");
        assertEquals(0, names.removeDirectory(ROOT, "d").getInode().getLinkCount());
        assertEquals(List.of(directory), waitingFor(session));
        setXattr(directory, "after");
        assertEquals(
                2, names.read(reader -> reader.xattrs(new InodeId(directory))).size());
        assertEquals(Optional.of(Errno.ENOENT), errno(names.create(directory, "f", InodeType.REGULAR, 0644)));
        long file = names.file(ROOT, "f");
        assertEquals(Optional.of(Errno.ENOENT), errno(names.link(file, directory, "g")));
        assertEquals(Optional.of(Errno.ENOENT), errno(names.rename(ROOT, "f", directory, "f")));
        names.releaseOrphans(session, List.of(directory));
        assertGone(directory);
        assertEquals(List.of(), releases());
        assertEquals(Map.of(), names.read(reader -> reader.xattrs(new InodeId(directory))));
    }

    private void setXattr(long inode, String name) {
        names.run(NameOperation.newBuilder()
                .setSetXattr(SetXattrOperation.newBuilder().setInode(inode).setName(NamesFixture.bytes(name))));
    }

    @Test
    void aFileWithoutANameIsItsSessionsAlone() {
        long session = names.openSession();
        long other = names.openSession();
        long before = names.inode(ROOT).getMtimeNanos();
        Inode file = names.createUnnamed(session, ROOT, false).getInode();
        assertEquals(0, file.getLinkCount());
        assertEquals(0640, file.getMode());
        assertEquals(HOME, file.getHomeCluster());
        assertEquals(before, names.inode(ROOT).getMtimeNanos());
        assertEquals(List.of(file.getId()), waitingFor(session));
        assertEquals(List.of(), waitingFor(other));
        names.endSession(session);
        assertGone(file.getId());
        assertEquals(List.of(file.getId()), releases());
        assertEquals(0, names.read(NamesReader::namespace).getOrphans());
        assertEquals(Optional.of(Errno.ESTALE), errno(names.createUnnamed(session, ROOT, false)));
    }

    @Test
    void aFileWithoutANameGetsOneByALinkAndIsThenAsAnyOther() {
        long session = names.openSession();
        long file = names.createUnnamed(session, ROOT, false).getInode().getId();
        assertEquals(1, names.link(file, ROOT, "f").getInode().getLinkCount());
        assertEquals(List.of(), waitingFor(session));
        assertEquals(0, names.read(NamesReader::namespace).getOrphans());
        names.endSession(session);
        assertEquals(1, names.inode(file).getLinkCount());
        names.unlink(ROOT, "f");
        assertEquals(List.of(file), releases());
    }

    @Test
    void aFileThatIsToStayWithoutANameGetsNone() {
        long session = names.openSession();
        long file = names.createUnnamed(session, ROOT, true).getInode().getId();
        assertEquals(Optional.of(Errno.ENOENT), errno(names.link(file, ROOT, "f")));
        names.releaseOrphans(session, List.of(file));
        assertGone(file);
    }

    @Test
    void aConfirmedReleaseIsForgottenAndMayBeConfirmedAgain() {
        long file = names.file(ROOT, "f");
        names.unlink(ROOT, "f");
        assertEquals(1, names.read(NamesReader::namespace).getReleasesPending());
        confirm(file);
        confirm(file);
        assertEquals(List.of(), releases());
        assertEquals(0, names.read(NamesReader::namespace).getReleasesPending());
    }

    private void confirm(long file) {
        names.apply(NamesCommand.newBuilder()
                .setConfirmReleased(
                        ConfirmReleasedCommand.newBuilder().setCluster(HOME).addInodes(file))
                .build()
                .toByteArray());
    }

    private List<Long> releases() {
        return values(names.read(reader -> reader.releases(new ClusterId(HOME), 10_000)));
    }

    private List<Long> waitingFor(long session) {
        return values(names.orphansOf(session));
    }

    private static List<Long> values(List<InodeId> inodes) {
        return inodes.stream().map(InodeId::value).toList();
    }

    private void assertGone(long inode) {
        assertEquals(Optional.empty(), names.read(reader -> reader.inode(new InodeId(inode))));
    }
}
