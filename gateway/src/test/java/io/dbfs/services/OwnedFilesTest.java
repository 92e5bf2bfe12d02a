package io.dbfs.services;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.dbfs.client.DbfsFileSystem;
import io.dbfs.client.MountConfig;
import io.dbfs.common.Attributes;
import io.dbfs.common.Caller;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.Name;
import io.dbfs.common.buffer.HeapBudget;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.files.FileInfo;
import io.dbfs.files.ListRequest;
import io.dbfs.testing.Await;
import io.grpc.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** All files of a user, through a gateway. */
@Timeout(value = 120, unit = TimeUnit.SECONDS)
final class OwnedFilesTest extends GatewaySystem {
    private static final int ALICES_UID = 1000;
    private static final Caller ALICES = new Caller(ALICES_UID, 100, 0);
    private static final Caller BOBS = new Caller(2000, 200, 0);
    private static final int FIFO = 0010644;

    private FileSystem mount;
    private InodeId shared;
    private InodeId hidden;

    @BeforeEach
    void makeFiles() {
        DbfsFileSystem connected =
                DbfsFileSystem.connect(MountConfig.of(List.of(supernode), "test", "localhost", "test"));
        closed.add(0, connected);
        mount = connected;
        shared = directory(BOBS, InodeId.ROOT, "shared", 0777);
        hidden = directory(BOBS, shared, "hidden", 0777);
        InodeId below = directory(ALICES, hidden, "below", 0755);
        Attributes file = fifo(ALICES, shared, "file");
        mount.link(ALICES, file.inode(), InodeId.ROOT, Name.of("second"));
        mount.link(ALICES, file.inode(), below, Name.of("third"));
        fifo(ALICES, below, "own");
        fifo(BOBS, shared, "bobs");
    }

    @Test
    void eachNameOfAUsersFilesIsListedOnce() {
        List<String> all = List.of(
                "/second",
                "/shared/file",
                "/shared/hidden/below",
                "/shared/hidden/below/own",
                "/shared/hidden/below/third");
        assertEquals(all, owned("0:0", "/"));
        assertEquals(all, walked("0:0", "/"));
        assertEquals(all.subList(2, 5), owned("0:0", "/shared/hidden"));
        assertEquals(
                List.of("/shared/hidden/below/own", "/shared/hidden/below/third"),
                owned(ALICE, "/shared/hidden/below"));
    }

    @Test
    void whatLiesInDirectoriesThatTheCallerMayNotReadIsLeftOut() {
        update(as("0:0"), "/shared/hidden", change -> change.setMode(0711));
        assertEquals(List.of("/second", "/shared/file"), owned(ALICE, "/"));
        assertEquals(List.of("/second", "/shared/file"), walked(ALICE, "/"));
        assertEquals(5, owned("0:0", "/").size());
        assertFails(Status.Code.PERMISSION_DENIED, "EACCES", () -> owned(ALICE, "/shared/hidden"));
    }

    @Test
    void onlyRootMayAskForOthers() {
        assertFails(Status.Code.PERMISSION_DENIED, "EPERM", () -> owned(BOB, "/"));
        assertFails(Status.Code.FAILED_PRECONDITION, "ENOTDIR", () -> owned(ALICE, "/second"));
    }

    @Test
    void aLongListComesInPagesAndFollowsRenamesOfDirectories() {
        InodeId many = directory(BOBS, hidden, "many", 0777);
        for (int i = 0; i < 1100; i++) {
            fifo(ALICES, many, "f" + i);
        }
        assertEquals(1105, owned("0:0", "/").size());
        mount.rename(
                Caller.ROOT, shared, Name.of("hidden"), InodeId.ROOT, Name.of("moved"), FileSystem.RenameMode.REPLACE);
        assertEquals(walked("0:0", "/"), owned("0:0", "/"));
        assertEquals(1103, owned(ALICE, "/moved").size());
    }

    @Test
    void longPathsAreSpreadOverPartsOfLimitedSize() {
        InodeId deep = shared;
        for (int i = 0; i < 100; i++) {
            deep = directory(BOBS, deep, "d".repeat(250), 0777);
        }
        for (int i = 0; i < 200; i++) {
            fifo(ALICES, deep, "f" + i);
        }

        // Together, the paths exceed the 4 MiB that a client accepts in one message.
        assertEquals(205, owned(ALICE, "/").size());
    }

    @Test
    void listingsAreRefusedBeyondTheUsersShareOfMemory() {
        HeapBudget budget = HeapBudget.ofProcess();
        long before = budget.reservedBytes();
        List<HeapBudget.Reservation> held = new ArrayList<>();
        HeapBudget.Use use = new HeapBudget.Use("listing", 1 << 20, Errno.EAGAIN);
        assertThrows(FsException.class, () -> {
            while (true) {
                held.add(budget.account(ALICES_UID).reserve(use));
            }
        });
        try {
            assertFails(Status.Code.RESOURCE_EXHAUSTED, "EAGAIN", () -> walked(ALICE, "/"));
            assertEquals(5, walked(BOB, "/").size());
            assertFails(Status.Code.NOT_FOUND, "ENOENT", () -> walked(BOB, "/missing"));
        } finally {
            held.forEach(HeapBudget.Reservation::close);
        }
        Await.until("the listings have returned their memory", () -> budget.reservedBytes() <= before);
    }

    private InodeId directory(Caller owner, InodeId parent, String name, int mode) {
        InodeId made = mount.makeDirectory(owner, parent, Name.of(name), mode)
                .attributes()
                .inode();
        return made;
    }

    private Attributes fifo(Caller owner, InodeId parent, String name) {
        return mount.makeNode(owner, parent, Name.of(name), FIFO, 0).attributes();
    }

    private List<String> owned(String caller, String path) {
        return entries(
                caller,
                ListRequest.newBuilder()
                        .setPath(bytes(path))
                        .setOwner(ALICES_UID)
                        .build());
    }

    /** What find -user says. */
    private List<String> walked(String caller, String path) {
        return entries(
                caller,
                ListRequest.newBuilder().setPath(bytes(path)).setRecursive(true).build());
    }

    private List<String> entries(String caller, ListRequest request) {
        List<String> found = new ArrayList<>();
        as(caller)
                .list(request)
                .forEachRemaining(part -> part.getEntriesList().stream()
                        .filter(entry -> entry.getUid() == ALICES_UID)
                        .map(FileInfo::getPath)
                        .forEach(path -> found.add(path.toStringUtf8())));
        found.sort(null);
        return found;
    }
}
