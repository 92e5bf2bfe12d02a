package io.dbfs.client;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.dbfs.client.TestMount.Fd;
import io.dbfs.client.connection.Connection;
import io.dbfs.client.connection.ContentsClient;
import io.dbfs.client.model.MountIdentity;
import io.dbfs.common.Caller;
import io.dbfs.common.ClusterId;
import io.dbfs.common.Errno;
import io.dbfs.common.InodeId;
import io.dbfs.common.Name;
import io.dbfs.common.Refusals;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.common.fs.FileSystem.Lock;
import io.dbfs.common.fs.FileSystem.LockOwner;
import io.dbfs.common.security.Role;
import io.dbfs.names.state.QuotaTable;
import io.dbfs.proto.CapabilitiesGrpc;
import io.dbfs.proto.CloneOperation;
import io.dbfs.proto.ContentsGrpc;
import io.dbfs.proto.ContentsOperation;
import io.dbfs.proto.CreateExportRequest;
import io.dbfs.proto.ExportsGrpc;
import io.dbfs.proto.GetCapabilitiesRequest;
import io.dbfs.proto.GetHeadroomRequest;
import io.dbfs.proto.GetInodesRequest;
import io.dbfs.proto.ListSnapshotsRequest;
import io.dbfs.proto.NamesGrpc;
import io.dbfs.proto.OpenRequest;
import io.dbfs.proto.QuotaSubject;
import io.dbfs.proto.QuotaUsage;
import io.dbfs.proto.QuotasGrpc;
import io.dbfs.proto.RotateAuthorityRequest;
import io.dbfs.proto.SecurityGrpc;
import io.dbfs.proto.SetQuotaRequest;
import io.dbfs.proto.SnapshotsGrpc;
import io.dbfs.rpc.Channels;
import io.dbfs.rpc.leader.RetryPolicy;
import io.grpc.Channel;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A mount that is limited to an export does everything that others do, with capabilities that nobody notices. */
@Timeout(300)
final class LimitedMountTest {
    private static final int LARGE_BYTES = 5 << 20;

    @TempDir
    private static Path directory;

    private static TestSystem system;
    private static TestMount limited;
    private static TestMount unlimited;

    @BeforeAll
    static void start() throws IOException {
        system = TestSystem.secured(directory);
        unlimited = system.patientMount();
        // All of the tree, so that both kinds of mounts meet everywhere.
        export("projects", "/");
        limited = system.mountOf(TestCertificates.limited("laptop", "projects"));
    }

    private static void export(String name, String path) {
        try (Channels admin = system.channels(TestCertificates.identity(Role.ADMIN, "alice"))) {
            CreateExportRequest request = CreateExportRequest.newBuilder()
                    .setName(name)
                    .setPath(ByteString.copyFromUtf8(path))
                    .build();
            Refusals.check(ExportsGrpc.newBlockingStub(admin.control(system.supernodeAddress()))
                    .createExport(request)
                    .getRefusal());
        }
    }

    @AfterAll
    static void stop() {
        system.close();
    }

    private static byte[] random(int bytes) {
        byte[] data = new byte[bytes];
        new Random(bytes).nextBytes(data);
        return data;
    }

    /** Of a file that another mount has written, so that everything comes from the cluster. */
    @Test
    void filesOfOthersAreReadAndChanged() {
        byte[] large = random(LARGE_BYTES);
        unlimited.put("large", large);
        assertArrayEquals(large, limited.get("large"));
        Fd fd = limited.open("large", TestMount.READ_WRITE);
        limited.write(fd, 100, "changed");
        limited.fsync(fd);
        limited.truncate(fd, LARGE_BYTES - 10);
        limited.close(fd);
        System.arraycopy("changed".getBytes(StandardCharsets.UTF_8), 0, large, 100, 7);
        assertArrayEquals(Arrays.copyOf(large, LARGE_BYTES - 10), unlimited.get("large"));
    }

    @Test
    void packedFilesAreReadAndChanged() {
        byte[] small = random(20_000);
        unlimited.put("small", small);
        system.pack(unlimited.inode("small"));

        assertArrayEquals(small, limited.get("small"));
        Fd fd = limited.open("small", TestMount.READ_WRITE);
        limited.write(fd, 100, new byte[7]);
        limited.fsync(fd);
        limited.close(fd);

        Arrays.fill(small, 100, 107, (byte) 0);
        assertArrayEquals(small, unlimited.get("small"));
    }

    @Test
    void mediumFilesInAPackAreReadWithoutAccessToIt() {
        MediumFilesTest.leased(system.leasingMount(), "medium").put("file", MediumFilesTest.data(1));
        TestMount directory = limited.in("medium");
        Map<String, Long> calls =
                directory.calls(() -> assertArrayEquals(MediumFilesTest.data(1), directory.get("file")));
        assertFalse(calls.containsKey("chunks"), calls::toString);
    }

    @Test
    void ownFilesAreWrittenAppendedClonedAndListed() {
        byte[] data = random(LARGE_BYTES);
        limited.put("made", data);
        Fd end = limited.open("made", TestMount.READ_WRITE | TestMount.APPEND);
        limited.write(end, 0, data);
        limited.fsync(end);
        Fd copy = limited.create("copy");
        assertEquals(2 * LARGE_BYTES, limited.copy(end, 0, copy, 0, 2 * LARGE_BYTES));
        limited.close(copy);
        limited.close(end);
        assertEquals(2 * LARGE_BYTES, unlimited.get("copy").length);
        assertEquals(2L * LARGE_BYTES, limited.list().get("copy"));
        limited.unlink("copy");
    }

    @Test
    void aFileOutsideOfTheExportCannotBeOpenedByItsNumber() {
        InodeId part = unlimited
                .fileSystem
                .makeDirectory(Caller.ROOT, InodeId.ROOT, Name.of("part"), 0755)
                .attributes()
                .inode();
        export("part", "/part");
        unlimited.put("outside", random(LARGE_BYTES));
        InodeId outside = unlimited.inode("outside");
        try (Channels channels = system.channels(TestCertificates.limited("guest", "part"));
                Connection guest = Connection.open(
                        channels,
                        List.of(system.supernodeAddress()),
                        new MountIdentity("localhost", "/mnt", "test"),
                        RetryPolicy.of(Duration.ofSeconds(60)))) {
            ContentsClient cluster = guest.cluster(new ClusterId(1));
            TestMount.assertErrno(Errno.EACCES, () -> cluster.open(outside, 1));
            assertEquals(List.of(), cluster.stat(List.of(outside)), "nothing that could be cached");
            unlimited.rename("outside", "moved");
            unlimited.fileSystem.rename(
                    Caller.ROOT,
                    InodeId.ROOT,
                    Name.of("moved"),
                    part,
                    Name.of("inside"),
                    FileSystem.RenameMode.REPLACE);
            assertEquals(LARGE_BYTES, cluster.open(outside, 1).attributes().sizeBytes());
        }
    }

    /** It has no name any more that could be in an export. */
    @Test
    void aDeletedFileIsUsedUntilItIsClosed() {
        ExpiredCapabilities expired = new ExpiredCapabilities();
        TestMount other = system.mountOf(TestCertificates.limited("server", "projects"), expired);
        Fd fd = other.create("temporary");
        other.unlink("temporary");
        expired.begin();
        byte[] data = random(LARGE_BYTES);
        other.write(fd, 0, data);
        other.fsync(fd);
        assertArrayEquals(data, other.read(fd, 0, LARGE_BYTES));
        other.close(fd);
    }

    private static void lock(TestMount mount, Fd fd) {
        Lock whole = new Lock(false, true, 0, Long.MAX_VALUE, 1);
        mount.fileSystem
                .lock(new LockOwner(fd.inode(), fd.handle(), 1), whole, false)
                .ask(Caller.ROOT)
                .join();
    }

    @Test
    void locksAreSharedWithOthers() {
        unlimited.put("locked", new byte[1]);
        Fd mine = limited.open("locked", TestMount.READ_WRITE);
        Fd theirs = unlimited.open("locked", TestMount.READ_WRITE);
        lock(limited, mine);
        TestMount.assertErrno(Errno.EAGAIN, () -> lock(unlimited, theirs));
        limited.write(mine, 0, "under the lock");
        limited.close(mine);
        lock(unlimited, theirs);
        assertEquals("under the lock", unlimited.text(theirs));
        TestMount.assertErrno(Errno.EAGAIN, () -> lock(limited, limited.open("locked", TestMount.READ_WRITE)));
        unlimited.close(theirs);
    }

    @Test
    void newKeysAreNotNoticed() {
        byte[] data = random(LARGE_BYTES);
        limited.put("kept", data);
        unlimited.put("theirs", data);
        Fd kept = limited.open("kept", TestMount.READ_WRITE);
        Fd theirs = limited.open("theirs", 0);
        try (Channels admin = system.channels(TestCertificates.identity(Role.ADMIN, "alice"))) {
            for (int rotation = 0; rotation < 6; rotation++) {
                Refusals.check(SecurityGrpc.newBlockingStub(admin.control(system.supernodeAddress()))
                        .rotateAuthority(RotateAuthorityRequest.getDefaultInstance())
                        .getRefusal());
                limited.write(kept, 0, "rotation " + rotation);
                limited.fsync(kept);
                byte[] read = limited.read(theirs, rotation << 16, 1 << 16);
                assertArrayEquals(Arrays.copyOfRange(data, rotation << 16, (rotation + 1) << 16), read);
                limited.put("made " + rotation, data);
            }
        }
        limited.close(theirs);
        limited.close(kept);
        assertArrayEquals(data, unlimited.get("made 5"));
    }

    @Test
    void changesOfOthersAreSeen() {
        unlimited.put("shared", "before".getBytes(StandardCharsets.UTF_8));
        assertEquals("before", new String(limited.get("shared"), StandardCharsets.UTF_8));
        Fd fd = unlimited.open("shared", TestMount.READ_WRITE);
        unlimited.write(fd, 0, "afterwards");
        unlimited.close(fd);
        assertEquals("afterwards", new String(limited.get("shared"), StandardCharsets.UTF_8));
    }

    /** As after a night without a call, or when keys are lost. */
    @Test
    void whatHasExpiredIsReplaced() {
        byte[] data = random(LARGE_BYTES);
        unlimited.put("old", data);
        ExpiredCapabilities expired = new ExpiredCapabilities();
        TestMount other = system.mountOf(TestCertificates.limited("desktop", "projects"), expired);
        expired.begin();
        assertArrayEquals(data, other.get("old"));
        assertTrue(expired.areUsed());
        other.put("new", data);
        assertArrayEquals(data, unlimited.get("new"));
    }

    @Test
    void onlyLimitedMountsAskForCapabilitiesAndTheySeldom() {
        unlimited.put("theirs, listed", new byte[1]);
        byte[] data = random(LARGE_BYTES);
        // Once in a while it asks for the right to write chunks.
        limited.put("first", data);
        Map<String, Long> before = unlimited.allCalls(() -> unlimited.put("plain", data));
        assertTrue(before.keySet().stream().noneMatch(method -> method.startsWith("Capabilities/")), before::toString);
        // Three lookups in a row may have the directory read ahead, and then it is not read again.
        Map<String, Long> calls = limited.allCalls(() -> {
            limited.put("limited", data);
            assertArrayEquals(data, limited.get("limited"));
            assertArrayEquals(data, limited.get("plain"));
            limited.list();
        });
        assertEquals(
                1,
                calls.get("Capabilities/GetCapabilities"),
                "they came with the names, and with the directory for all files at once: " + calls);
    }

    @Test
    void anExportShowsOnlyThePastThatWasInsideOfIt() {
        TestMount tenant = unlimited.in("tenant");
        export("tenant", "/tenant");
        tenant.put("own", random(LARGE_BYTES));
        TestMount moved = unlimited.in("elsewhere");
        moved.put("secret", random(LARGE_BYTES + 1));
        InodeId secret = moved.inode("secret");
        TestSnapshots snapshots = new TestSnapshots(system);
        long epoch = snapshots.take("before").getSnapshot().getEpoch();
        try (DbfsFileSystem guest = DbfsFileSystem.connect(
                MountConfig.of(List.of(system.supernodeAddress()), "/mnt", "localhost", "test"),
                system.channels(TestCertificates.limited("guest2", "tenant")))) {
            tenant.unlink("own");
            moved.put("secret", random(3));
            Name name = Name.of("elsewhere");
            unlimited.fileSystem.rename(
                    Caller.ROOT, InodeId.ROOT, name, unlimited.inode("tenant"), name, FileSystem.RenameMode.REPLACE);

            FileSystem files = guest.tracked();
            assertArrayEquals(random(LARGE_BYTES), TestSnapshots.read(files, ".snapshots/before/own"));
            TestMount.assertErrno(Errno.ENOENT, () -> TestSnapshots.stat(files, "elsewhere/.snapshots/before"));
            InodeId own = TestSnapshots.stat(files, ".snapshots/before/own").inode();
            FileSystem.Created copy =
                    files.snapshots().createBeside(Caller.ROOT, files.root(), Name.of("own"), 0644, own);
            FileSystem.FileRange source = new FileSystem.FileRange(
                    own, files.open(Caller.ROOT, own, 0).handle(), 0);
            assertEquals(
                    LARGE_BYTES,
                    files.copyRange(
                            Caller.ROOT,
                            source,
                            new FileSystem.FileRange(
                                    copy.entry().attributes().inode(),
                                    copy.opened().handle(),
                                    0),
                            LARGE_BYTES));
            assertPastIsRefused(secret, epoch);
        } finally {
            snapshots.deleteAll();
        }
    }

    /** A mount that writes its own requests has a capability for the live file, which is in its export now. */
    private static void assertPastIsRefused(InodeId file, long epoch) {
        try (Channels channels = system.channels(TestCertificates.limited("guest2", "tenant"))) {
            Channel supernode = channels.control(system.supernodeAddress());
            GetCapabilitiesRequest.Builder rights =
                    GetCapabilitiesRequest.newBuilder().addInodes(file.value());
            ByteString live = CapabilitiesGrpc.newBlockingStub(supernode)
                    .getCapabilities(rights.build())
                    .getCapabilities(0);
            assertEquals(
                    ByteString.EMPTY,
                    CapabilitiesGrpc.newBlockingStub(supernode)
                            .getCapabilities(rights.setEpoch(epoch).build())
                            .getCapabilities(0));
            assertEquals(
                    0,
                    NamesGrpc.newBlockingStub(supernode)
                            .getInodes(GetInodesRequest.newBuilder()
                                    .setEpoch(epoch)
                                    .addIds(file.value())
                                    .build())
                            .getInodesCount());
            assertEquals(
                    Errno.EACCES.code(),
                    SnapshotsGrpc.newBlockingStub(supernode)
                            .listSnapshots(ListSnapshotsRequest.getDefaultInstance())
                            .getRefusal()
                            .getErrno());

            ContentsGrpc.ContentsBlockingStub cluster = ContentsGrpc.newBlockingStub(
                    channels.control(system.cluster().leaderAddress()));
            OpenRequest.Builder open =
                    OpenRequest.newBuilder().setInode(file.value()).setCapability(live);
            assertEquals(0, cluster.open(open.build()).getRefusal().getErrno());
            assertEquals(
                    Errno.EACCES.code(),
                    cluster.open(open.setEpoch(epoch).build()).getRefusal().getErrno());
            ContentsOperation clone = ContentsOperation.newBuilder()
                    .setClone(CloneOperation.newBuilder()
                            .setSource(file.value())
                            .setSourceEpoch(epoch)
                            .setTarget(file.value())
                            .setLength(LARGE_BYTES))
                    .addCapabilities(live)
                    .addCapabilities(live)
                    .build();
            assertEquals(
                    Errno.EACCES.code(), cluster.execute(clone).getRefusal().getErrno());
        }
    }

    @Test
    void thePathsOfQuotasAreHiddenFromALimitedMount() throws IOException {
        unlimited.in("measured");
        QuotaSubject subject = QuotaTable.directory(unlimited.inode("measured").value());
        GetHeadroomRequest request = GetHeadroomRequest.newBuilder()
                .addSubjects(subject)
                .setFresh(true)
                .build();
        try (Channels whole = system.channels(TestCertificates.identity(Role.MOUNT, "server"));
                Channels part = system.channels(TestCertificates.limited("laptop", "projects"))) {
            QuotasGrpc.QuotasBlockingStub quotas = QuotasGrpc.newBlockingStub(whole.control(system.supernodeAddress()));
            Refusals.check(quotas.setQuota(SetQuotaRequest.newBuilder()
                            .setSubject(subject)
                            .setInodes(9)
                            .build())
                    .getRefusal());
            assertEquals(
                    "/measured",
                    quotas.getHeadroom(request).getQuotas(0).getPath().toStringUtf8());

            QuotaUsage seen = QuotasGrpc.newBlockingStub(part.control(system.supernodeAddress()))
                    .getHeadroom(request)
                    .getQuotas(0);
            assertEquals(9, seen.getQuota().getInodes());
            assertEquals(ByteString.EMPTY, seen.getPath());
        }
    }
}
