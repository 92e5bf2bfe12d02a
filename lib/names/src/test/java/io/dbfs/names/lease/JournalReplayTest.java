package io.dbfs.names.lease;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.dbfs.common.Errno;
import io.dbfs.common.InodeId;
import io.dbfs.common.takeover.Intent;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.names.state.LeaseTable;
import io.dbfs.proto.AcquireLeaseRequest;
import io.dbfs.proto.Caller;
import io.dbfs.proto.EntryRecord;
import io.dbfs.proto.HomeOffer;
import io.dbfs.proto.Inode;
import io.dbfs.proto.JournalBatch;
import io.dbfs.proto.JournalReplay;
import io.dbfs.proto.JournalReply;
import io.dbfs.proto.LeaseCommand;
import io.dbfs.proto.LinkOperation;
import io.dbfs.proto.NameOperation;
import io.dbfs.proto.NameOutcome;
import io.dbfs.proto.OpenJournalRequest;
import io.dbfs.proto.RecoveryDirectory;
import io.dbfs.proto.RemoveDirectoryOperation;
import io.dbfs.proto.RenameOperation;
import io.dbfs.proto.SetIdentityOperation;
import io.dbfs.proto.UnlinkOperation;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** A journal is revoked, another mount changes its directory, and the journal is replayed. */
final class JournalReplayTest {
    private static final long ROOT = InodeId.ROOT.value();
    private static final int USER = 1000;
    private static final String RECOVERY = "/lost+found/1000/my_host-19700101T000000Z";

    private final ModelNames names = ModelNames.create();
    private final long directory = theirs(mkdir(ROOT, "work"));
    private final long old = theirs(create(directory, "old"));
    private final LeaseHolder holder = lease(directory);

    @Test
    void changesWithoutAConflictAreAppliedOnceWithTheirIds() {
        long file = mine(create(directory, "temporary"));
        mine(rename(directory, "temporary", "old"));
        long child = mine(mkdir(directory, "child"));
        long inner = mine(create(child, "inner"));
        // The reply to this batch is lost.
        assertFalse(ship(holder.journal().batch(1).message()).hasRefusal());
        revoke();
        long other = theirs(create(directory, "other"));

        JournalBatch batch = replayBatch();
        assertFalse(ship(batch).hasRefusal());
        assertEquals(List.of(), holder.replayed(ship(batch).getJournal()));

        assertEquals(Map.of("old", file, "child", child, "other", other), list(directory));
        assertEquals(Map.of("inner", inner), list(child));
        assertFalse(list(ROOT).containsKey("lost+found"));
    }

    @Test
    void aFileWhoseNameIsTakenIsSavedPrivatelyForItsOwnerAndReportedUntilItIsRemoved() {
        long file = mine(create(directory, "name"));
        revoke();
        long other = theirs(create(directory, "name"));

        assertEquals(0, replay());

        assertEquals(Map.of("old", old, "name", other), list(directory));
        assertEquals(Map.of("name", file), list(substitute(directory)));
        Inode ofUser = inode(resolve("/lost+found/1000"));
        assertEquals(List.of(USER, 0700), List.of(ofUser.getUid(), ofUser.getMode()));
        assertEquals(List.of(RECOVERY), reported());
        theirs(unlink(substitute(directory), "name"));
        theirs(rmdir(resolve(RECOVERY), Long.toString(directory)));
        assertEquals(List.of(), reported());
    }

    @Test
    void laterEntriesFollowASavedFileAndLeaveNothingBehind() {
        long file = mine(create(directory, "temporary"));
        mine(rename(directory, "temporary", "final"));
        mine(create(directory, "lock"));
        mine(unlink(directory, "lock"));
        revoke();
        long temporary = theirs(create(directory, "temporary"));
        long lock = theirs(create(directory, "lock"));

        assertEquals(0, replay());

        assertEquals(Map.of("old", old, "final", file, "temporary", temporary, "lock", lock), list(directory));
        assertEquals(Map.of(), list(resolve("/lost+found/1000")));
        assertEquals(List.of(), reported());
    }

    @Test
    void onlyTheLastVersionIsSavedIfAnotherMountHasReplacedTheTarget() {
        long last = 0;
        for (int version = 0; version < 3; version++) {
            last = mine(create(directory, "temporary"));
            mine(rename(directory, "temporary", "old"));
        }
        revoke();
        long other = theirs(create(directory, "new"));
        theirs(rename(directory, "new", "old"));

        assertEquals(0, replay());

        assertEquals(Map.of("old", other), list(directory));
        assertEquals(Map.of("old", last), list(substitute(directory)));
    }

    @Test
    void aTreeAndItsLinksAreSavedIfTheParentIsGone() {
        long child = mine(mkdir(directory, "child"));
        long file = mine(create(child, "file"));
        mine(NameOperation.newBuilder()
                .setLink(LinkOperation.newBuilder()
                        .setInode(file)
                        .setParent(directory)
                        .setName(bytes("link")))
                .build());
        revoke();
        theirs(unlink(directory, "old"));
        theirs(rmdir(ROOT, "work"));

        assertEquals(0, replay());

        assertEquals(Map.of("child", child, "link", file), list(substitute(directory)));
        assertEquals(Map.of("file", file), list(child));
    }

    @Test
    void aRemovalSparesAnotherFileOfTheSameName() {
        mine(unlink(directory, "old"));
        revoke();
        theirs(unlink(directory, "old"));
        long other = theirs(create(directory, "old"));

        assertEquals(0, replay());

        assertEquals(Map.of("old", other), list(directory));
    }

    @Test
    void aFileThatWasWrittenSinceIsKeptAndItsRemovalIsReportedAsLostEvenIfTheReplyIsRepeated() {
        mine(unlink(directory, "old"));
        revoke();
        JournalBatch.Builder batch = replayBatch().toBuilder();
        batch.getReplayBuilder().addRewritten(old);

        assertFalse(ship(batch.build()).hasRefusal());

        assertEquals(1, holder.replayed(ship(batch.build()).getJournal()).size());
        assertEquals(Map.of("old", old), list(directory));
    }

    @Test
    void aModeIsNotAppliedToAFileThatHasAnotherOwnerByNow() {
        mine(change(SetIdentityOperation.newBuilder().setInode(old).setMode(04755)));
        revoke();
        theirs(change(SetIdentityOperation.newBuilder().setInode(old).setUid(0)));

        assertEquals(1, replay());

        assertEquals(0, inode(old).getMode());
    }

    @Test
    void aLostAndFoundOfAnotherUserIsNotUsed() {
        long file = mine(create(directory, "name"));
        revoke();
        theirs(create(directory, "name"));
        long planted = theirs(mkdir(ROOT, "lost+found"));

        assertEquals(0, replay());

        assertEquals(Map.of(), list(planted));
        assertEquals(Map.of("name", file), list(resolve(reported().get(0) + "/" + directory)));
    }

    @Test
    void aReplayStopsAtTheLeaseOfAnotherMount() {
        mine(create(directory, "name"));
        revoke();
        assertTrue(lease(directory).covers(directory));

        JournalReply reply = ship(replayBatch());

        assertEquals(List.of(directory), reply.getAwaitedLeasesList());
        assertEquals(0, reply.getJournal().getApplied());
        assertEquals(Map.of("old", old), list(directory));
    }

    @Test
    void aRevokedJournalKeepsItsIdsAndAcceptsNoOrdinaryBatchUntilItIsDiscarded() {
        InodeId file = new InodeId(mine(create(directory, "name")));
        revoke();
        revoke();
        LeaseTable table = names.reader().leases();
        Duration retention = Duration.ofDays(1);
        long day = retention.toNanos();

        assertTrue(table.isReserved(file));
        assertEquals(
                Errno.ESTALE.code(),
                ship(holder.journal().batch(1).message()).getRefusal().getErrno());
        assertEquals(List.of(), table.abandonedJournals(day, retention));
        assertEquals(table.journals(), table.abandonedJournals(2 * day, retention));
        assertFalse(names.apply(
                        LeaseCommand.newBuilder().setDiscard(holder.journal().id()))
                .hasRefusal());
        assertFalse(table.isReserved(file));
        assertEquals(0, names.reader().namespace().getJournals());
        assertEquals(Errno.ESTALE.code(), ship(replayBatch()).getRefusal().getErrno());
    }

    @Test
    void beforeTheUpgradeIsFinalizedARevocationEndsTheJournalAsInTheEarlierRelease() {
        names.useLevel(FeatureLevel.LOCAL_DECISIONS);
        mine(create(directory, "name"));
        revoke();

        assertEquals(List.of(), names.reader().leases().journals());
        assertEquals(Errno.ESTALE.code(), ship(replayBatch()).getRefusal().getErrno());
    }

    private LeaseHolder lease(long lease) {
        JournalReply opened = names.apply(LeaseCommand.newBuilder()
                .setOpen(OpenJournalRequest.newBuilder().setSession(names.openSession())));
        LeaseHolder mount = new LeaseHolder(opened, () -> 0, () -> 0);
        assertTrue(mount.request(lease));
        JournalReply granted = names.apply(LeaseCommand.newBuilder()
                .setGrant(AcquireLeaseRequest.newBuilder()
                        .setJournal(mount.journal().id())
                        .setInode(lease)));
        mount.granted(
                lease,
                granted.toBuilder()
                        .addHomes(HomeOffer.newBuilder().setUsual(1))
                        .setNames(LeasedRecords.read(names.reader(), lease))
                        .build(),
                0);
        return mount;
    }

    private void revoke() {
        assertFalse(
                names.apply(LeaseCommand.newBuilder().setRevoke(holder.journal().id()))
                        .hasRefusal());
        holder.revoked();
    }

    /** Returns the number of lost changes. */
    private int replay() {
        int lost = holder.replayed(ship(replayBatch()).getJournal()).size();
        assertEquals(holder.journal().length(), holder.journal().applied());
        return lost;
    }

    private JournalBatch replayBatch() {
        return holder.journal().batch(Long.MAX_VALUE).message().toBuilder()
                .setReplay(JournalReplay.newBuilder().setHost("my/host"))
                .build();
    }

    private JournalReply ship(JournalBatch batch) {
        return names.apply(LeaseCommand.newBuilder().setBatch(batch));
    }

    private long mine(NameOperation operation) {
        return inodeOf(holder.decide(Intent.NONE, byUser(operation)));
    }

    private long theirs(NameOperation operation) {
        return inodeOf(names.apply(byUser(operation), 0));
    }

    private static NameOperation byUser(NameOperation operation) {
        return operation.toBuilder()
                .setCaller(Caller.newBuilder().setUid(USER).setGid(USER))
                .build();
    }

    private static long inodeOf(NameOutcome outcome) {
        assertFalse(outcome.hasRefusal(), outcome::toString);
        return outcome.getInode().getId();
    }

    private List<String> reported() {
        return names.reader().recoveryDirectories().stream()
                .map(RecoveryDirectory::getPath)
                .toList();
    }

    private long substitute(long original) {
        return resolve(RECOVERY + "/" + original);
    }

    private long resolve(String path) {
        long inode = ROOT;
        for (String name : path.substring(1).split("/", -1)) {
            inode = names.reader()
                    .entry(new InodeId(inode), bytes(name))
                    .orElseThrow()
                    .getInode();
        }
        return inode;
    }

    private Inode inode(long id) {
        return names.reader().inode(new InodeId(id)).orElseThrow();
    }

    private Map<String, Long> list(long parent) {
        Map<String, Long> entries = new TreeMap<>();
        for (EntryRecord entry : names.reader().entriesAfter(new InodeId(parent), 0, Integer.MAX_VALUE)) {
            entries.put(entry.getName().toStringUtf8(), entry.getInode());
        }
        return entries;
    }

    private static NameOperation create(long parent, String name) {
        return ModelNames.creation(parent, name, false);
    }

    private static NameOperation mkdir(long parent, String name) {
        return ModelNames.creation(parent, name, true);
    }

    private static NameOperation unlink(long parent, String name) {
        return NameOperation.newBuilder()
                .setUnlink(UnlinkOperation.newBuilder().setParent(parent).setName(bytes(name)))
                .build();
    }

    private static NameOperation rmdir(long parent, String name) {
        return NameOperation.newBuilder()
                .setRemoveDirectory(
                        RemoveDirectoryOperation.newBuilder().setParent(parent).setName(bytes(name)))
                .build();
    }

    private static NameOperation rename(long parent, String name, String newName) {
        return NameOperation.newBuilder()
                .setRename(RenameOperation.newBuilder()
                        .setParent(parent)
                        .setName(bytes(name))
                        .setNewParent(parent)
                        .setNewName(bytes(newName)))
                .build();
    }

    private static NameOperation change(SetIdentityOperation.Builder change) {
        return NameOperation.newBuilder().setSetIdentity(change).build();
    }

    private static ByteString bytes(String name) {
        return ByteString.copyFromUtf8(name);
    }
}
