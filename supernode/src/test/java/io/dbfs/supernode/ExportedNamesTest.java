package io.dbfs.supernode;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.dbfs.common.Errno;
import io.dbfs.common.security.PeerIdentity;
import io.dbfs.common.security.Role;
import io.dbfs.common.takeover.Intent;
import io.dbfs.names.lease.LeaseHolder;
import io.dbfs.names.lease.LeasedRecords;
import io.dbfs.proto.AcquireLeaseRequest;
import io.dbfs.proto.Caller;
import io.dbfs.proto.CreateExportRequest;
import io.dbfs.proto.CreateOperation;
import io.dbfs.proto.ExportInfo;
import io.dbfs.proto.ExportRules;
import io.dbfs.proto.GetCapabilitiesReply;
import io.dbfs.proto.GetCapabilitiesRequest;
import io.dbfs.proto.GetInodesRequest;
import io.dbfs.proto.Inode;
import io.dbfs.proto.InodeReply;
import io.dbfs.proto.InodeType;
import io.dbfs.proto.JournalBatch;
import io.dbfs.proto.JournalReply;
import io.dbfs.proto.KeepAliveRequest;
import io.dbfs.proto.LeaseCommand;
import io.dbfs.proto.LeasedNames;
import io.dbfs.proto.LinkOperation;
import io.dbfs.proto.ListExportsRequest;
import io.dbfs.proto.LookupRequest;
import io.dbfs.proto.NameOperation;
import io.dbfs.proto.NameOutcome;
import io.dbfs.proto.OpId;
import io.dbfs.proto.OpenJournalRequest;
import io.dbfs.proto.OpenSessionReply;
import io.dbfs.proto.OpenSessionRequest;
import io.dbfs.proto.ReadDirectoryRequest;
import io.dbfs.proto.RemoveExportRequest;
import io.dbfs.proto.RenameOperation;
import io.dbfs.proto.SetIdentityOperation;
import io.dbfs.proto.SetXattrOperation;
import io.dbfs.proto.Squash;
import io.dbfs.proto.UnlinkOperation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a mount that is limited to an export sees and changes. */
class ExportedNamesTest {
    private static final PeerIdentity ADMIN = new PeerIdentity("s-1", Role.ADMIN, "alice");
    private static final PeerIdentity EVERYWHERE = new PeerIdentity("s-1", Role.MOUNT, "everywhere");
    private static final PeerIdentity LIMITED = new PeerIdentity("s-1", Role.MOUNT, "laptop", "work");

    private static final int ANONYMOUS = 65534;
    private static final int USER = 1000;

    @TempDir
    private Path directory;

    private AuthoritySystem system;
    private long work;
    private long inside;
    private long outside;

    @BeforeEach
    void start() throws IOException {
        system = new AuthoritySystem(directory);
        system.found();
        work = make(EVERYWHERE, 0, 1, "work", InodeType.DIRECTORY).getInode().getId();
        inside = make(EVERYWHERE, 0, work, "inside", InodeType.DIRECTORY)
                .getInode()
                .getId();
        outside = make(EVERYWHERE, 0, 1, "outside", InodeType.DIRECTORY)
                .getInode()
                .getId();
    }

    @AfterEach
    void stop() {
        system.close();
    }

    private void export(ExportRules.Builder rules) {
        CreateExportRequest request = CreateExportRequest.newBuilder()
                .setName("work")
                .setPath(bytes("/work"))
                .setRules(rules)
                .build();
        assertEquals(
                0,
                system.call(ADMIN, request, system.exports::createExport)
                        .getRefusal()
                        .getErrno());
    }

    private static ByteString bytes(String text) {
        return ByteString.copyFromUtf8(text);
    }

    private NameOutcome execute(PeerIdentity caller, int uid, NameOperation.Builder operation) {
        return system.call(
                caller,
                operation.setCaller(Caller.newBuilder().setUid(uid).setGid(uid)).build(),
                system.names::execute);
    }

    private int errno(PeerIdentity caller, int uid, NameOperation.Builder operation) {
        return execute(caller, uid, operation).getRefusal().getErrno();
    }

    private NameOutcome make(PeerIdentity caller, int uid, long parent, String name, InodeType type) {
        return execute(
                caller,
                uid,
                NameOperation.newBuilder()
                        .setCreate(CreateOperation.newBuilder()
                                .setParent(parent)
                                .setName(bytes(name))
                                .setType(type)
                                .setMode(0755)
                                .setExclusive(true)));
    }

    private InodeReply lookup(long parent, String name) {
        return system.call(
                LIMITED,
                LookupRequest.newBuilder()
                        .setParent(parent)
                        .setName(bytes(name))
                        .build(),
                system.names::lookup);
    }

    private static NameOperation.Builder unlink(long parent, String name) {
        return NameOperation.newBuilder()
                .setUnlink(UnlinkOperation.newBuilder().setParent(parent).setName(bytes(name)));
    }

    private static NameOperation.Builder rename(long parent, String name, long newParent, String newName) {
        return NameOperation.newBuilder()
                .setRename(RenameOperation.newBuilder()
                        .setParent(parent)
                        .setName(bytes(name))
                        .setNewParent(newParent)
                        .setNewName(bytes(newName)));
    }

    @Test
    void theExportIsAllThereIs() {
        export(ExportRules.newBuilder());
        OpenSessionReply session =
                system.call(LIMITED, OpenSessionRequest.getDefaultInstance(), system.sessions::openSession);
        assertEquals(work, session.getExport().getRoot());
        assertEquals(inside, lookup(work, "inside").getInode().getId());
        assertEquals(work, lookup(inside, "..").getInode().getId());
        assertEquals(work, lookup(work, "..").getInode().getId(), "'..' does not lead out");
        assertEquals(Errno.ESTALE.code(), lookup(1, "outside").getRefusal().getErrno());
        assertEquals(Errno.ESTALE.code(), lookup(outside, "..").getRefusal().getErrno());
        GetInodesRequest all = GetInodesRequest.newBuilder()
                .addIds(1)
                .addIds(inside)
                .addIds(outside)
                .build();
        assertEquals(
                List.of(inside),
                system.call(LIMITED, all, system.names::getInodes).getInodesList().stream()
                        .map(Inode::getId)
                        .toList());
        ReadDirectoryRequest root =
                ReadDirectoryRequest.newBuilder().setDirectory(1).build();
        assertEquals(
                Errno.ESTALE.code(),
                system.call(LIMITED, root, system.names::readDirectory)
                        .getRefusal()
                        .getErrno());
    }

    @Test
    void nothingChangesOutside() {
        export(ExportRules.newBuilder());
        make(EVERYWHERE, 0, outside, "secret", InodeType.FIFO);
        long secret =
                make(EVERYWHERE, 0, outside, "other", InodeType.FIFO).getInode().getId();
        make(LIMITED, 0, inside, "own", InodeType.FIFO);
        assertEquals(
                Errno.ESTALE.code(),
                make(LIMITED, 0, outside, "x", InodeType.FIFO).getRefusal().getErrno());
        assertEquals(Errno.ESTALE.code(), errno(LIMITED, 0, unlink(outside, "secret")));
        assertEquals(Errno.ESTALE.code(), errno(LIMITED, 0, rename(inside, "own", outside, "own")));
        assertEquals(Errno.ESTALE.code(), errno(LIMITED, 0, rename(outside, "secret", inside, "secret")));
        assertEquals(
                Errno.ESTALE.code(),
                errno(
                        LIMITED,
                        0,
                        NameOperation.newBuilder()
                                .setLink(LinkOperation.newBuilder()
                                        .setInode(secret)
                                        .setParent(inside)
                                        .setName(bytes("stolen")))));
        assertEquals(
                Errno.ESTALE.code(),
                errno(
                        LIMITED,
                        0,
                        NameOperation.newBuilder()
                                .setSetIdentity(SetIdentityOperation.newBuilder()
                                        .setInode(secret)
                                        .setMode(0777))));
        assertEquals(0, errno(LIMITED, 0, rename(inside, "own", work, "own")));
    }

    @Test
    void aFileIsThereByEachOfItsNames() {
        export(ExportRules.newBuilder());
        long file =
                make(EVERYWHERE, 0, outside, "first", InodeType.FIFO).getInode().getId();
        GetInodesRequest request = GetInodesRequest.newBuilder().addIds(file).build();
        assertEquals(0, system.call(LIMITED, request, system.names::getInodes).getInodesCount());
        execute(
                EVERYWHERE,
                0,
                NameOperation.newBuilder()
                        .setLink(LinkOperation.newBuilder()
                                .setInode(file)
                                .setParent(inside)
                                .setName(bytes("second"))));
        assertEquals(1, system.call(LIMITED, request, system.names::getInodes).getInodesCount());
    }

    @Test
    void anExportFollowsItsDirectoryAndEndsWhenItIsRemoved() {
        export(ExportRules.newBuilder());
        assertEquals(0, errno(EVERYWHERE, 0, rename(1, "work", outside, "moved")));
        assertEquals(inside, lookup(work, "inside").getInode().getId());
        ExportInfo listed = system.call(ADMIN, ListExportsRequest.getDefaultInstance(), system.exports::listExports)
                .getExports(0);
        assertEquals("/outside/moved", listed.getPath().toStringUtf8());
        RemoveExportRequest removal =
                RemoveExportRequest.newBuilder().setName("work").build();
        system.call(ADMIN, removal, system.exports::removeExport);
        assertEquals(Errno.EACCES.code(), lookup(work, "inside").getRefusal().getErrno());
    }

    @Test
    void aReadOnlyExportIsNotChanged() {
        export(ExportRules.newBuilder().setReadOnly(true));
        assertEquals(
                Errno.EROFS.code(),
                make(LIMITED, 0, inside, "x", InodeType.FIFO).getRefusal().getErrno());
        assertEquals(inside, lookup(work, "inside").getInode().getId());
    }

    @Test
    void namesStayWhereTheExportForbidsToDelete() {
        export(ExportRules.newBuilder().setNoDelete(true));
        make(LIMITED, 0, inside, "a", InodeType.FIFO);
        make(LIMITED, 0, inside, "b", InodeType.FIFO);
        assertEquals(Errno.EPERM.code(), errno(LIMITED, 0, unlink(inside, "a")));
        assertEquals(Errno.EPERM.code(), errno(LIMITED, 0, rename(inside, "a", inside, "b")));
        assertEquals(0, errno(LIMITED, 0, rename(inside, "a", inside, "c")));
    }

    @Test
    void rulesApplyToWhatAnotherMountHasDoneUnderALease() {
        export(ExportRules.newBuilder().setNoDelete(true));
        make(LIMITED, 0, work, "a", InodeType.FIFO);
        make(EVERYWHERE, 0, work, "draft", InodeType.FIFO);
        LeaseHolder holder = lease(work);
        assertFalse(
                holder.decide(Intent.NONE, rename(work, "draft", work, "report").build())
                        .hasRefusal());

        List<NameOutcome> replies =
                system.begin(LIMITED, rename(work, "a", work, "report").build(), system.names::execute);
        end(holder);

        assertEquals(Errno.EPERM.code(), replies.get(0).getRefusal().getErrno());
    }

    @Test
    void aFileThatHasLeftUnderALeaseGetsNoCapability() {
        export(ExportRules.newBuilder());
        long file = make(EVERYWHERE, 0, work, "file", InodeType.FIFO).getInode().getId();
        GetCapabilitiesRequest request =
                GetCapabilitiesRequest.newBuilder().addInodes(file).build();
        assertFalse(system.call(LIMITED, request, system.capabilities::getCapabilities)
                .getCapabilities(0)
                .isEmpty());
        LeaseHolder holder = lease(work, outside);
        assertFalse(
                holder.decide(Intent.NONE, rename(work, "file", outside, "file").build())
                        .hasRefusal());

        List<GetCapabilitiesReply> replies = system.begin(LIMITED, request, system.capabilities::getCapabilities);
        end(holder);

        assertEquals(ByteString.EMPTY, replies.get(0).getCapabilities(0));
    }

    @Test
    void leasesOutsideOfTheExportAreNotRecalled() {
        export(ExportRules.newBuilder());
        var _ = lease(outside);
        assertEquals(Errno.ESTALE.code(), lookup(outside, "x").getRefusal().getErrno());
        assertFalse(system.state.recalls().isRecalling());
    }

    /** A new mount that holds these directories. */
    private LeaseHolder lease(long... directories) {
        long session = system.call(EVERYWHERE, OpenSessionRequest.getDefaultInstance(), system.sessions::openSession)
                .getSession();
        JournalReply opened = apply(LeaseCommand.newBuilder()
                .setOpen(OpenJournalRequest.newBuilder().setSession(session)));
        LeaseHolder holder = new LeaseHolder(opened, () -> 0, () -> 0);
        for (long lease : directories) {
            assertTrue(holder.request(lease));
            JournalReply granted = apply(LeaseCommand.newBuilder()
                    .setGrant(AcquireLeaseRequest.newBuilder()
                            .setJournal(holder.journal().id())
                            .setInode(lease)));
            LeasedNames covered = system.state.readHere(names -> LeasedRecords.read(names, lease));
            holder.granted(lease, granted.toBuilder().setNames(covered).build(), 0);
        }
        return holder;
    }

    /** Ships its journal, and returns its leases. */
    private void end(LeaseHolder holder) {
        JournalBatch all = holder.journal().batch(holder.journal().length()).message();
        var _ = apply(LeaseCommand.newBuilder().setBatch(all.toBuilder().setLast(true)));
    }

    private JournalReply apply(LeaseCommand.Builder command) {
        return system.state.lease(command).join();
    }

    @Test
    void squashedUsersHaveTheRightsOfTheAnonymousOne() {
        export(ExportRules.newBuilder()
                .setSquash(Squash.SQUASH_ROOT)
                .setAnonymousUid(ANONYMOUS)
                .setAnonymousGid(ANONYMOUS));
        assertEquals(
                Errno.EACCES.code(),
                make(LIMITED, 0, inside, "x", InodeType.FIFO).getRefusal().getErrno());
        execute(
                EVERYWHERE,
                0,
                NameOperation.newBuilder()
                        .setSetIdentity(SetIdentityOperation.newBuilder()
                                .setInode(inside)
                                .setMode(01777)));
        Inode own = make(LIMITED, 0, inside, "x", InodeType.FIFO).getInode();
        assertEquals(ANONYMOUS, own.getUid());
        make(LIMITED, USER, inside, "theirs", InodeType.FIFO);
        assertEquals(Errno.EPERM.code(), errno(LIMITED, 0, unlink(inside, "theirs")), "the directory is sticky");
        assertEquals(0, errno(LIMITED, 0, unlink(inside, "x")));
        assertEquals(
                Errno.EPERM.code(),
                make(LIMITED, 0, inside, "disk", InodeType.BLOCK_DEVICE)
                        .getRefusal()
                        .getErrno());
        assertEquals(
                Errno.EPERM.code(),
                errno(
                        LIMITED,
                        0,
                        NameOperation.newBuilder()
                                .setSetXattr(SetXattrOperation.newBuilder()
                                        .setInode(inside)
                                        .setName(bytes("trusted.x")))));
    }

    @Test
    void aSquashedUserGainsNoPrivilegesWhateverTheMountSends() {
        export(ExportRules.newBuilder()
                .setSquash(Squash.SQUASH_ROOT)
                .setAnonymousUid(ANONYMOUS)
                .setAnonymousGid(ANONYMOUS));
        assertEquals(0, errno(EVERYWHERE, 0, chmod(inside, 02777)));
        long own = make(LIMITED, 0, inside, "own", InodeType.FIFO).getInode().getId();

        assertEquals(0755, execute(LIMITED, 0, chmod(own, 02755)).getInode().getMode(), "the group is root's");
        assertEquals(Errno.EPERM.code(), errno(LIMITED, 0, setXattr(own, "security.capability")));
        assertEquals(0, errno(EVERYWHERE, 0, chmod(own, 02644)));
        assertEquals(Errno.EPERM.code(), errno(LIMITED, 0, setXattr(own, "system.posix_acl_access")));
    }

    private static NameOperation.Builder chmod(long inode, int mode) {
        return NameOperation.newBuilder()
                .setSetIdentity(
                        SetIdentityOperation.newBuilder().setInode(inode).setMode(mode));
    }

    private static NameOperation.Builder setXattr(long inode, String name) {
        return NameOperation.newBuilder()
                .setSetXattr(SetXattrOperation.newBuilder().setInode(inode).setName(bytes(name)));
    }

    @Test
    void sessionsOfOthersAreOutOfReach() {
        export(ExportRules.newBuilder());
        long own = system.call(LIMITED, OpenSessionRequest.getDefaultInstance(), system.sessions::openSession)
                .getSession();
        long other = system.call(EVERYWHERE, OpenSessionRequest.getDefaultInstance(), system.sessions::openSession)
                .getSession();
        assertEquals(0, keepAlive(own));
        assertEquals(Errno.EACCES.code(), keepAlive(other));
        NameOperation.Builder operation = NameOperation.newBuilder()
                .setOp(OpId.newBuilder().setClient(other).setSequence(1))
                .setCreate(CreateOperation.newBuilder()
                        .setParent(inside)
                        .setName(bytes("x"))
                        .setType(InodeType.FIFO)
                        .setExclusive(true));
        assertEquals(Errno.EACCES.code(), errno(LIMITED, 0, operation));
        assertEquals(
                Errno.EACCES.code(),
                errno(
                        LIMITED,
                        0,
                        operation.setOp(OpId.newBuilder().setClient(other << 20).setSequence(1))),
                "a session that is still to come");
        assertTrue(errno(
                        LIMITED,
                        0,
                        operation.setOp(OpId.newBuilder().setClient(own).setSequence(1)))
                == 0);
    }

    private int keepAlive(long session) {
        return system.call(
                        LIMITED,
                        KeepAliveRequest.newBuilder().setSession(session).build(),
                        system.sessions::keepAlive)
                .getRefusal()
                .getErrno();
    }

    @Test
    void anExportIsForItsAddresses() {
        export(ExportRules.newBuilder().addFrom("10.0.0.0/8"));
        assertEquals(Errno.EACCES.code(), lookup(work, "inside").getRefusal().getErrno(), "the address is not known");
    }
}
