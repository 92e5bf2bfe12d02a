package io.dbfs.services;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.dbfs.common.AttributeChange;
import io.dbfs.files.FileVersion;
import io.dbfs.files.SearchRequest;
import io.dbfs.files.TagChange;
import io.dbfs.files.WatchRequest;
import io.dbfs.files.WriteRange;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;

/** The directory {@code .snapshots} and the versions of files, as a gateway serves them. */
@Timeout(120)
final class SnapshotReadingTest extends RestoreSystem {
    @Test
    void eachVersionIsListedOnceAndReadableAtItsPath() {
        snapshot("none");
        put(ALICE, "/d/f", "one");
        long mtime = at("/d/f").mtimeNanos();
        snapshot("a");
        change("/d/f", AttributeChange.NONE.withMode(0664));
        snapshot("b");
        update(as(ALICE), "/d/f", file -> file.setWrite(WriteRange.newBuilder().setData(bytes("two"))));
        update(as(ALICE), "/d/f", file -> file.setMtimeNanos(mtime));
        snapshot("c");
        assertEquals(List.of("a 2 false one", "c 1 true two"), versions("/d/f"));

        put(ALICE, "/d/f", "new");
        assertEquals(List.of("a 2 false one", "c 1 false two", " 0 true new"), versions("/d/f"));
        delete(ALICE, "/d", true);
        assertEquals(List.of("a 2 false one", "c 1 false two"), versions("/d/f"));
        assertRefused("EINVAL", "not a regular file", () -> versions("/d"));
        assertRefused("EINVAL", "without .snapshots", () -> versions("/.snapshots/a/d/f"));
        assertRefused("ENOENT", "in no snapshot", () -> versions("/x"));
    }

    private List<String> versions(String path) {
        return client(ALICE).versions(bytes(path)).stream()
                .map(version ->
                        version.getSnapshot().getName() + " " + version.getSnapshotCount() + " " + version.getCurrent()
                                + " " + text(version.getInfo().getPath().toStringUtf8()))
                .toList();
    }

    @Test
    void filesHaveThePermissionsOfThatTimeAndTheSameNumbersAtAllGateways() throws IOException {
        put(ALICE, "/d/private/f", "secret");
        change("/d/private", AttributeChange.NONE.withMode(0700));
        snapshot("s");
        change("/d/private", AttributeChange.NONE.withMode(0755));
        String old = "/d/.snapshots/s/private/f";

        assertEquals(List.of("/d/private"), list("/d", false));
        assertEquals(List.of("/d/.snapshots/s", "/d/.snapshots/s/private", old), tree("/d/.snapshots"));
        assertRefused("EACCES", "search", () -> read(BOB, old));
        assertEquals(
                List.of(false),
                client(BOB).versions(bytes("/d/private/f")).stream()
                        .map(FileVersion::hasSnapshot)
                        .toList());

        long directory = as(ALICE).stat(path("/d/.snapshots/s/private")).getInode();
        long file = as(ALICE).stat(path(old)).getInode();
        assertNotEquals(at("/d/private/f").inode().value(), file);
        gateway = newGateway();
        assertEquals(
                file,
                as(ALICE)
                        .stat(path(old).toBuilder().setParent(directory).build())
                        .getInode());
        assertEquals(
                file,
                client(ALICE)
                        .read(bytes(old), 0, 1, new ByteArrayOutputStream())
                        .getInode());
        assertRefused(
                "EACCES",
                "search",
                () -> as(BOB).stat(path(old).toBuilder().setParent(directory).build()));
        assertRefused(
                "ENAMETOOLONG",
                "full path",
                () -> as(BOB).stat(path("f").toBuilder().setParent(directory).build()));
    }

    @Test
    void changesWatchesAndSearchesAreRefused() {
        put(ALICE, "/d/f", "old");
        snapshot("s");
        String top = "/d/.snapshots/s";
        for (String user : List.of(ROOT, BOB)) {
            List<Executable> changes = List.of(
                    () -> put(user, top + "/f", "new"),
                    () -> put(user, top + "/new/g", "new"),
                    () -> delete(user, "/d/.snapshots", true),
                    () -> delete(user, top + "/f", false),
                    () -> update(as(user), top + "/f", file -> file.setAppend(bytes("x"))),
                    () -> update(as(user), top + "/f", file -> file.setMode(0600)),
                    () -> update(
                            as(user),
                            top + "/f",
                            file -> file.setTags(TagChange.newBuilder().putTags("k", bytes("v")))),
                    () -> update(as(user), top + "/f", file -> file.setRename(bytes("/g"))),
                    () -> update(as(user), "/d/f", file -> file.setRename(bytes(top + "/g"))));
            changes.forEach(change -> assertRefused("EROFS", "read-only", change));
        }
        assertRefused(
                "EINVAL",
                "only live files",
                () -> as(ROOT).watch(
                                WatchRequest.newBuilder().setPath(bytes(top)).build())
                        .next());
        assertRefused(
                "EINVAL",
                "only live files",
                () -> as(ROOT).search(
                                SearchRequest.newBuilder().setBelow(bytes(top)).build()));
        assertEquals("old", text(top + "/f"));
    }
}
