package io.dbfs.client;

import static io.dbfs.client.TestMount.assertErrno;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.client.TestMount.Fd;
import io.dbfs.common.AttributeChange;
import io.dbfs.common.Caller;
import io.dbfs.common.Errno;
import io.dbfs.common.InodeId;
import io.dbfs.common.Name;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.names.state.QuotaTable;
import io.dbfs.proto.QuotaSubject;
import io.dbfs.proto.QuotasGrpc;
import io.dbfs.proto.SetQuotaRequest;
import io.dbfs.testing.Await;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Quotas as a mount with directory leases enforces them. The tests share one system and work in directories of their own. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class QuotasTest {
    private static final int KIB = 1 << 10;
    private static final int MIB = 1 << 20;

    private TestSystem system;
    private TestSnapshots admin;
    private TestMount mount;

    /** All quotas are set before the mount starts, so that no test waits for a heartbeat. */
    @BeforeAll
    void start() throws IOException {
        system = new TestSystem();
        admin = new TestSnapshots(system);
        TestMount setup = system.patientMount();
        for (String name : List.of("stream", "sparse", "from", "to", "outer", "open", "clones", "budget")) {
            setup.in(name);
            set(QuotaTable.directory(setup.inode(name).value()), name.equals("budget") ? 1000 * MIB : 4 * MIB, 0);
        }
        setup.in("outer").in("inner");
        set(QuotaTable.directory(setup.in("outer").inode("inner").value()), 3 * MIB, 0);
        setup.in("few");
        set(QuotaTable.directory(setup.inode("few").value()), 0, 30);
        set(QuotaTable.user(1000), MIB, 0);
        set(QuotaTable.group(100), 0, 2);
        Await.until("the usage is counted", () -> admin.status().getQuotas().getCounted());
        mount = system.leasingMount();
    }

    @AfterAll
    void stop() {
        system.close();
    }

    private void set(QuotaSubject subject, long bytes, long inodes) {
        admin.call(
                QuotasGrpc.getSetQuotaMethod(),
                SetQuotaRequest.newBuilder()
                        .setSubject(subject)
                        .setBytes(bytes)
                        .setInodes(inodes)
                        .build());
    }

    /** Writes until a write is refused, and returns the size. */
    private static long fill(TestMount directory, Fd file, int writeBytes) {
        long[] size = {0};
        assertErrno(Errno.EDQUOT, () -> {
            for (; size[0] < 100 * MIB; size[0] += writeBytes) {
                directory.write(file, size[0], new byte[writeBytes]);
            }
        });
        return size[0];
    }

    private static long fill(TestMount directory, String name) {
        Fd file = directory.create(name);
        long size = fill(directory, file, 64 * KIB);
        directory.close(file);
        assertEquals(size, directory.stat(name).sizeBytes(), "every acknowledged write is kept");
        return size;
    }

    @Test
    void oneWriterStopsAtTheLimitAndCanOverwriteTruncateDeleteAndWriteAgainWithoutARetry() {
        TestMount directory = mount.in("stream");
        assertEquals(4 * MIB, fill(directory, "f"));
        FileSystem.Statistics shown = mount.fileSystem.statFilesystem(Caller.ROOT, directory.inode("f"));
        assertEquals(List.of(4L * MIB, 0L), List.of(shown.totalBytes(), shown.freeBytes()));
        Await.until(
                "health warns",
                () -> admin.status().getFindingsList().stream()
                        .anyMatch(finding -> finding.getCode().equals("QUOTA_NEARLY_FULL")
                                && finding.getSubject().equals("quota /stream")));

        Fd file = directory.open("f", TestMount.READ_WRITE);
        directory.write(file, MIB, new byte[MIB]);
        directory.truncate(file, 3 * MIB);
        directory.write(file, 3 * MIB, new byte[MIB]);
        assertErrno(Errno.EDQUOT, () -> directory.allocate(file, 0, 0, 5 * MIB));
        directory.close(file);
        directory.unlink("f");
        assertEquals(4 * MIB, fill(directory, "again"));
    }

    @Test
    void holesAreFreeAndTheDataOfASparseFileCanBeOverwrittenAtTheLimit() {
        TestMount directory = mount.in("sparse");
        Fd file = directory.create("sparse");
        directory.truncate(file, 1000 * MIB);
        directory.write(file, 500 * MIB, new byte[MIB]);
        assertEquals(3 * MIB, fill(directory, "rest"));
        directory.write(file, 500 * MIB + KIB, new byte[MIB - KIB]);
        assertErrno(Errno.EDQUOT, () -> directory.write(file, 501 * MIB - 1, new byte[2]));
        directory.close(file);
    }

    @Test
    void nestedQuotasAllApplyAndNewSubdirectoriesInheritThem() {
        TestMount outer = mount.in("outer");
        assertEquals(3 * MIB, fill(outer.in("inner").in("new").in("deeper"), "f"));
        assertEquals(MIB, fill(outer, "f"));
    }

    @Test
    void inodesAreLimitedButAnExistingNameCanStillBeOpened() {
        TestMount directory = mount.in("few");
        IntStream.range(0, 30).forEach(number -> directory.put("f" + number, new byte[1]));
        assertErrno(Errno.EDQUOT, () -> directory.put("more", new byte[1]));
        assertErrno(Errno.EDQUOT, () -> directory.in("subdirectory"));
        directory.put("f0", new byte[2]);
        assertEquals(
                0,
                mount.fileSystem.statFilesystem(Caller.ROOT, mount.inode("few")).freeInodes());
        directory.unlink("f1");
        directory.put("more", new byte[1]);
    }

    @Test
    void renamesAndLinksMoveTheChargeAndAreRefusedIfItDoesNotFit() {
        TestMount from = mount.in("from");
        TestMount to = mount.in("to");
        from.in("tree").put("f", new byte[3 * MIB]);
        to.put("f", new byte[2 * MIB]);
        Name tree = Name.of("tree");
        Runnable move = () -> mount.fileSystem.rename(
                Caller.ROOT, mount.inode("from"), tree, mount.inode("to"), tree, FileSystem.RenameMode.REPLACE);
        assertErrno(Errno.EDQUOT, move::run);
        assertErrno(
                Errno.EDQUOT,
                () -> mount.fileSystem.link(Caller.ROOT, from.in("tree").inode("f"), mount.inode("to"), tree));
        to.unlink("f");
        move.run();
        assertEquals(MIB, fill(to.in("tree"), "rest"));
        assertEquals(4 * MIB, fill(from, "all"));

        // Replacing a file needs room only for the difference.
        mount.put("newer", new byte[3 * MIB]);
        mount.fileSystem.rename(
                Caller.ROOT,
                InodeId.ROOT,
                Name.of("newer"),
                to.inode("tree"),
                Name.of("f"),
                FileSystem.RenameMode.REPLACE);
    }

    @Test
    void aFileWithoutANameIsChargedWhileItIsOpen() {
        TestMount directory = mount.in("open");
        FileSystem.Created created =
                mount.fileSystem.createUnnamed(Caller.ROOT, mount.inode("open"), 0600, TestMount.READ_WRITE);
        Fd file = new Fd(created.entry().attributes().inode(), created.opened().handle());
        directory.write(file, 0, new byte[3 * MIB]);
        directory.close(directory.create("f"));
        Fd other = directory.open("f", TestMount.READ_WRITE);
        directory.write(other, 0, new byte[MIB]);
        directory.close(file);
        directory.write(other, MIB, new byte[3 * MIB]);
        directory.close(other);
        assertEquals(4 * MIB, directory.stat("f").sizeBytes());
    }

    @Test
    void clonesCountFully() {
        TestMount directory = mount.in("clones");
        directory.put("source", new byte[3 * MIB]);
        Fd source = directory.open("source", 0);
        Fd target = directory.create("target");
        assertErrno(Errno.EDQUOT, () -> directory.copy(source, 0, target, 0, 3 * MIB));
        assertEquals(MIB, directory.copy(source, 0, target, 0, MIB));
        directory.close(source);
        directory.close(target);
    }

    @Test
    void usersAndGroupsAreChargedForWhatTheyOwnOrAreGiven() {
        TestMount directory = mount.in("owners");
        InodeId parent = mount.inode("owners");
        Caller user = new Caller(1000, 100, 1);
        FileSystem.Created created = mount.fileSystem.create(user, parent, Name.of("own"), 0644, TestMount.READ_WRITE);
        Fd file = new Fd(created.entry().attributes().inode(), created.opened().handle());
        assertEquals(MIB, fill(directory, file, 64 * KIB));
        directory.close(file);
        mount.fileSystem.makeDirectory(user, parent, Name.of("second"), 0755);
        assertErrno(Errno.EDQUOT, () -> mount.fileSystem.makeDirectory(user, parent, Name.of("third"), 0755));

        directory.put("gift", new byte[1]);
        AttributeChange chown = new AttributeChange(
                OptionalInt.empty(),
                OptionalInt.of(1000),
                OptionalInt.empty(),
                OptionalLong.empty(),
                AttributeChange.TimeChange.KEEP,
                AttributeChange.TimeChange.KEEP);
        assertErrno(
                Errno.EDQUOT,
                () -> mount.fileSystem.setAttributes(Caller.ROOT, directory.inode("gift"), Optional.empty(), chown));
        directory.unlink("own");
        assertEquals(
                1000,
                mount.fileSystem
                        .setAttributes(Caller.ROOT, directory.inode("gift"), Optional.empty(), chown)
                        .uid());
    }

    @Test
    void farFromTheLimitRequestsDoNotGrowWithTheNumberOfFiles() {
        TestMount directory = mount.in("budget");
        long began = System.nanoTime();
        Map<String, Long> calls = mount.allCalls(() -> IntStream.range(0, 500)
                .forEach(number -> directory.in("d" + number / 10).put("f" + number, new byte[KIB])));
        long seconds = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - began);
        // The figures are renewed once a second, and the places of directories less often.
        assertTrue(calls.getOrDefault("Quotas/GetHeadroom", 0L) <= 3 * (seconds + 2), calls::toString);
    }
}
