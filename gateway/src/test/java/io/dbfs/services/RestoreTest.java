package io.dbfs.services;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.reflect.Reflection;
import io.dbfs.client.snapshot.CloneTotals;
import io.dbfs.client.snapshot.TreeClone;
import io.dbfs.common.AttributeChange;
import io.dbfs.common.Attributes;
import io.dbfs.common.Caller;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeFlags;
import io.dbfs.common.InodeId;
import io.dbfs.common.InodeType;
import io.dbfs.common.Name;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.common.fs.FileSystem.FileRange;
import io.dbfs.common.fs.ForwardingFileSystem;
import io.dbfs.common.fs.HandleId;
import io.dbfs.common.fs.ObjectAccess;
import io.dbfs.files.ExistingTarget;
import io.dbfs.files.RestoreProgress;
import io.dbfs.files.RestoreRequest;
import io.dbfs.files.WriteRange;
import io.dbfs.services.file.StagingDirectory;
import io.dbfs.services.path.ServiceUser;
import io.grpc.Status;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Restores of a named snapshot through a gateway. */
@Timeout(120)
final class RestoreTest extends RestoreSystem {
    private static final int LARGE = 3_000_000;
    private static final long HOLE = 1L << 30;

    @Test
    void rootGetsATreeBackExactlyWithoutCopyingDataOrInheritingFromTheDestination() {
        makeVariedTree();
        as(ROOT).makeDirectory(directory("/shared"));
        change("/shared", AttributeChange.NONE.withGid(77).withMode(02777));
        setXattr("/shared", "system.posix_acl_default", acl(4000));
        List<String> before = describe("/t");
        snapshot("s");
        put(ALICE, "/t/large", "overwritten");

        RestoreProgress done = restore(ROOT, from("s", "/t").setTarget(bytes("/shared/t")));

        assertEquals(before, describe("/shared/t"));
        assertEquals(at("/shared/t/large").inode(), at("/shared/t/sub/link").inode());
        assertArrayEquals(random(LARGE), read(ROOT, "/shared/t/large"));
        assertEquals("small", text("/shared/t/symlink"));
        assertEquals(List.of(9L, 2L, 0L), List.of(done.getFiles(), done.getDirectories(), done.getCopiedBytes()));
        assertEquals(LARGE + 2 * HOLE + 5 + 2, done.getSharedBytes());
        assertFalse(isStaging());

        restore(ROOT, from("s", "/t/sub/small").setTarget(bytes("/shared/small")));
        assertEquals(describe("/t/sub/small"), describe("/shared/small"));
    }

    private void makeVariedTree() {
        put(ALICE, "/t/sub/small", "small");
        put(ALICE, "/t/empty", "");
        put(ALICE, "/t/program", "#!");
        upload(as(ALICE), destination("/t/large"), random(LARGE));
        put(ALICE, "/t/sparse", "");
        update(
                as(ALICE),
                "/t/sparse",
                file -> file.setWrite(WriteRange.newBuilder().setOffset(HOLE).setData(bytes("middle"))));
        update(as(ALICE), "/t/sparse", file -> file.setTruncate(2 * HOLE));
        InodeId top = at("/t").inode();
        files().link(Caller.ROOT, at("/t/large").inode(), at("/t/sub").inode(), Name.of("link"));
        files().makeSymlink(
                        new Caller(5, 6, 0),
                        top,
                        Name.of("symlink"),
                        bytes("sub/small").toByteArray());
        files().makeNode(new Caller(7, 8, 0), top, Name.of("fifo"), InodeType.FIFO.formatBits() | 0640, 0);
        files().makeNode(Caller.ROOT, top, Name.of("device"), InodeType.BLOCK_DEVICE.formatBits() | 0600, 0x801);
        change("/t/program", AttributeChange.NONE.withMode(04755));
        setXattr("/t/program", "security.capability", new byte[20]);
        setXattr("/t/sub/small", "user.colour", new byte[] {1});
        setXattr("/t/empty", "system.posix_acl_access", acl(3000));
        setXattr("/t/sub", "system.posix_acl_default", acl(3000));
        change("/t/sub", AttributeChange.NONE.withMode(03755));
        files().setFlags(Caller.ROOT, at("/t/sub/small").inode(), InodeFlags.IMMUTABLE);
        files().setFlags(Caller.ROOT, at("/t/sub").inode(), InodeFlags.APPEND_ONLY);
    }

    @Test
    void filesThatCannotBeSharedAreCopiedWithTheirHoles() {
        makeVariedTree();
        snapshot("s");
        FileSystem apart = new ForwardingFileSystem(files()) {
            @Override
            public long copyRange(Caller caller, FileRange source, FileRange target, long lengthBytes) {
                throw new FsException(Errno.EXDEV);
            }
        };
        CloneTotals copied = TreeClone.clone(apart, at("/.snapshots/s/t").inode(), InodeId.ROOT, Name.of("copied"));
        assertEquals(0, copied.sharedBytes());
        assertTrue(copied.copiedBytes() < 2 * LARGE, copied.toString());
        assertEquals(describe("/t"), describe("/copied"));
        assertArrayEquals(random(LARGE), read(ROOT, "/copied/large"));
    }

    @Test
    void aCloneOfADeletedFileReadsNoData() {
        upload(as(ALICE), destination("/large"), random(LARGE));
        snapshot("s");
        delete(ALICE, "/large", false);
        FileSystem withoutData = new ForwardingFileSystem(files()) {
            @Override
            public int read(InodeId inode, HandleId handle, long offset, ByteBuffer target) {
                throw new FsException(Errno.EIO, "data was read");
            }
        };
        CloneTotals totals =
                TreeClone.clone(withoutData, at("/.snapshots/s/large").inode(), InodeId.ROOT, Name.of("back"));
        assertEquals(new CloneTotals(1, 0, LARGE, 0), totals);
        assertArrayEquals(random(LARGE), read(ALICE, "/back"));
    }

    @Test
    @Tag("slow")
    void deepTreesAndLargeDirectoriesAreComplete() {
        as(ROOT).makeDirectory(directory("/t"));
        InodeId level = at("/t").inode();
        for (int depth = 0; depth < 300; depth++) {
            InodeId parent = level;
            level = files().makeDirectory(Caller.ROOT, parent, Name.of("d"), 0755)
                    .attributes()
                    .inode();
            for (int number = 0; number < (depth == 0 ? 1100 : 1); number++) {
                files().makeNode(Caller.ROOT, parent, Name.of("f" + number), 0644, 0);
            }
        }
        List<String> before = describe("/t");
        snapshot("s");
        RestoreProgress done = restore(ROOT, from("s", "/t").setExisting(ExistingTarget.EXISTING_TARGET_REPLACE));
        assertEquals(List.of(1399L, 301L), List.of(done.getFiles(), done.getDirectories()));
        assertEquals(before, describe("/t"));
        assertFalse(isStaging());
    }

    @Test
    void aUserNeedsThePermissionsOfThatTimeAndOwnsTheResult() {
        makeVariedTree();
        files().unlink(Caller.ROOT, at("/t").inode(), Name.of("device"));
        snapshot("open");
        change("/t/large", AttributeChange.NONE.withMode(0600));
        snapshot("closed");
        change("/t/large", AttributeChange.NONE.withMode(0644));

        assertRefused(
                "EACCES",
                "no permission to copy it",
                () -> restore(BOB, from("closed", "/t").setTarget(bytes("/bob"))));
        assertRefused(
                "EACCES",
                "cannot restore into /t",
                () -> restore(BOB, from("open", "/t/large").setTarget(bytes("/t/x"))));
        assertEquals(List.of("/t"), list("/", false));

        restore(BOB, from("open", "/t").setTarget(bytes("/bob")));
        Attributes program = at("/bob/program");
        assertEquals(List.of(2000, 200, 0755), List.of(program.uid(), program.gid(), program.mode()));
        assertEquals(List.of(), files().listXattrs(Caller.ROOT, program.inode()));
        assertEquals(
                1, files().listXattrs(Caller.ROOT, at("/bob/sub/small").inode()).size());
        assertEquals(InodeFlags.NONE, files().getFlags(at("/bob/sub/small").inode()));
    }

    @Test
    void aTargetIsReplacedOnlyOnRequestAndOnlyByAUserWhoMayDeleteAllOfIt() {
        put(ALICE, "/t/f", "old");
        snapshot("s");
        put(ALICE, "/t/f", "new");
        put(ROOT, "/t/roots/f", "protected");
        RestoreRequest.Builder replace = from("s", "/t").setExisting(ExistingTarget.EXISTING_TARGET_REPLACE);

        assertRefused("EEXIST", "/t exists", () -> restore(ALICE, from("s", "/t")));
        assertRefused("EPERM", "sticky", () -> restore(BOB, replace));
        assertRefused("EACCES", "cannot replace /t/roots/f", () -> restore(ALICE, replace));
        assertRefused(
                "EISDIR",
                "only a directory",
                () -> restore(ROOT, replace.clone().setPath(bytes("/t/f")).setTarget(bytes("/t"))));
        assertRefused(
                "EBUSY", "root directory", () -> restore(ROOT, replace.clone().setPath(bytes("/"))));
        files().setFlags(Caller.ROOT, at("/t/f").inode(), InodeFlags.IMMUTABLE);
        assertRefused("EPERM", "immutable", () -> restore(ROOT, replace));
        assertEquals("new", text("/t/f"));

        files().setFlags(Caller.ROOT, at("/t/f").inode(), InodeFlags.NONE);
        restore(ROOT, replace);
        assertEquals(List.of("/t", "/t/f"), tree("/"));
        assertEquals("old", text("/t/f"));
        assertFalse(isStaging());
    }

    @Test
    void badRequestsSayWhatToDo() {
        put(ALICE, "/t/f", "old");
        assertRefused("ENOENT", "dbfs snapshot create", () -> restore(ROOT, from("s", "/t")));
        assertRefused("ENOENT", "dbfs snapshot create", () -> undelete(ROOT, "/x"));
        snapshot("s");
        assertRefused("ENOENT", "no snapshot named", () -> restore(ROOT, from("other", "/t")));
        assertRefused("ENOENT", "the oldest is s", () -> restore(ROOT, from("@2001-01-01", "/t")));
        assertRefused("EINVAL", "not a valid time", () -> restore(ROOT, from("@noon", "/t")));
        assertRefused("ENOENT", "/x is not in the snapshot s", () -> restore(ROOT, from("s", "/x")));
        assertRefused("ENOENT", "/x is in no snapshot", () -> undelete(ROOT, "/x"));
        assertRefused(
                "ENOENT",
                "give the live path",
                () -> restore(ROOT, from("s", "/t/.snapshots/s/f").setTarget(bytes("/g"))));
        assertRefused(
                "ENOENT",
                "/a does not exist",
                () -> restore(ROOT, from("s", "/t").setTarget(bytes("/a/b"))));
        assertRefused("EROFS", "read-only", () -> restore(ROOT, from("s", "/t").setTarget(bytes("/.snapshots/s/u"))));
        assertRefused(
                "EINVAL", "existing: 9", () -> restore(ROOT, from("s", "/t").setExistingValue(9)));
    }

    @Test
    void aStagingDirectoryThatAnEarlierReleaseCreatedWithoutPoliciesIsReplaced() {
        ObjectAccess earlierRelease = Reflection.newProxy(ObjectAccess.class, (proxy, method, arguments) -> {
            method.invoke(files().objects(), arguments);
            throw new FsException(Errno.EOPNOTSUPP);
        });
        FileSystem upgrading = Reflection.newProxy(
                FileSystem.class,
                (proxy, method, arguments) ->
                        method.getName().equals("objects") ? earlierRelease : method.invoke(files(), arguments));

        new StagingDirectory(upgrading, InodeId.ROOT).close();

        assertFalse(isStaging());
        assertEquals(List.of(), list("/", false));
    }

    @Test
    void aCancellationAtAnyPointLeavesNothing() {
        put(ALICE, "/t/d/f", "1");
        put(ALICE, "/t/g", "2");
        snapshot("s");
        RestoreRequest request = from("s", "/t").setTarget(bytes("/u")).build();
        for (int steps = 0; !list("/", false).contains("/u"); steps++) {
            AtomicInteger left = new AtomicInteger(steps);
            try (Restore restore =
                    new Restore(files(), backend().files().paths(), ServiceUser.ROOT, () -> 0, progress -> {
                        if (left.getAndDecrement() == 0) {
                            throw new FsException(Errno.ECANCELED);
                        }
                    })) {
                assertEquals(2, restore.run(request).getFiles());
                assertTrue(steps > 3);
            } catch (FsException e) {
                assertEquals(Errno.ECANCELED, e.errno());
                assertEquals(List.of("/t"), list("/", false));
            }
            assertFalse(isStaging());
        }
        assertEquals(describe("/t"), describe("/u"));
    }

    @Test
    void theTreeOfAKilledGatewayIsOutOfReachAndExpires() {
        put(ALICE, "/t/d/f", "1");
        snapshot("s");
        StagingDirectory abandoned = new StagingDirectory(files(), InodeId.ROOT);
        TreeClone.clone(files(), at("/.snapshots/s/t").inode(), abandoned.inode(), StagingDirectory.TREE);
        InodeId tree = files().lookup(Caller.ROOT, abandoned.inode(), StagingDirectory.TREE)
                .attributes()
                .inode();

        assertEquals(List.of("/t"), list("/", false));
        assertEquals(List.of(), client(ROOT).transfers());
        assertFails(
                Status.Code.PERMISSION_DENIED,
                "EACCES",
                () -> as(ALICE)
                        .stat(path("d").toBuilder().setParent(tree.value()).build()));

        backend().transfers().deleteExpired(Duration.ofDays(2));
        assertTrue(isStaging());
        backend().transfers().deleteExpired(Duration.ofDays(2));
        assertFalse(isStaging());
    }
}
