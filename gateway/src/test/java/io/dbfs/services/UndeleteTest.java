package io.dbfs.services;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.dbfs.common.AttributeChange;
import io.dbfs.common.Caller;
import io.dbfs.common.InodeId;
import io.dbfs.common.Name;
import io.dbfs.files.RestoreProgress;
import io.dbfs.files.SnapshotReference;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Restores for which the gateway chooses the snapshot. */
@Timeout(120)
final class UndeleteTest extends RestoreSystem {
    private static List<String> names(RestoreProgress done) {
        return done.getSnapshotsList().stream().map(SnapshotReference::getName).toList();
    }

    @Test
    void theNewestVersionComesBackWithOnlyItsOwnParents() {
        put(ALICE, "/a/b/c/f", "first");
        put(ALICE, "/a/b/other", "other");
        change("/a/b", AttributeChange.NONE.withMode(0750));
        snapshot("one");
        put(ALICE, "/a/b/c/f", "second");
        snapshot("two");
        delete(ALICE, "/a/b", true);
        snapshot("three");

        assertRefused("EACCES", "in the snapshot", () -> undelete(BOB, "/a/b/c/f"));
        assertEquals(List.of("two"), names(undelete(ALICE, "/a/b/c/f")));
        assertEquals(List.of("/a/b", "/a/b/c", "/a/b/c/f"), tree("/a"));
        assertEquals("second", text("/a/b/c/f"));
        assertEquals(0750, at("/a/b").mode());
        assertRefused("EEXIST", "exists", () -> undelete(ALICE, "/a/b/c/f"));
    }

    @Test
    void anExistingDirectoryGetsBackWhatWasDeletedButNotWhatWasMovedOrChanged() {
        List.of("changed", "moved", "deleted", "kept/deleted", "gone/d/f")
                .forEach(name -> put(ALICE, "/t/" + name, "old"));
        files().link(Caller.ROOT, at("/t/deleted").inode(), at("/t/kept").inode(), Name.of("link"));
        snapshot("whole");
        put(ALICE, "/t/changed", "new");
        update(as(ALICE), "/t/moved", file -> file.setRename(bytes("/t/kept/renamed")));
        List.of("deleted", "kept/deleted", "kept/link", "gone").forEach(name -> delete(ALICE, "/t/" + name, true));
        snapshot("after");

        assertRefused("EACCES", "cannot restore into /t/kept", () -> undelete(BOB, "/t"));
        RestoreProgress done = undelete(ALICE, "/t");

        assertEquals(List.of("whole"), names(done));
        assertEquals(List.of(4L, 2L), List.of(done.getFiles(), done.getDirectories()));
        assertEquals(
                List.of(
                        "/t/changed",
                        "/t/deleted",
                        "/t/gone",
                        "/t/gone/d",
                        "/t/gone/d/f",
                        "/t/kept",
                        "/t/kept/deleted",
                        "/t/kept/link",
                        "/t/kept/renamed"),
                tree("/t"));
        assertEquals("new", text("/t/changed"));
        assertEquals(at("/t/deleted").inode(), at("/t/kept/link").inode());
        assertRefused("EEXIST", "nothing that was deleted", () -> undelete(ALICE, "/t"));
    }

    @Test
    void snapshotsFromTheMiddleOfADeletionAreCompletedFromEarlierOnes() {
        put(ALICE, "/t/obsolete", "old");
        snapshot("old");
        delete(ALICE, "/t/obsolete", false);
        List.of("a/f", "b/f", "c/f").forEach(name -> put(ALICE, "/t/" + name, name));
        snapshot("whole");
        List<String> before = tree("/t");
        delete(ALICE, "/t/a", true);
        snapshot("during-1");
        delete(ALICE, "/t/b/f", false);
        snapshot("during-2");
        delete(ALICE, "/t", true);

        assertEquals(List.of("during-2", "during-1", "whole"), names(undelete(ALICE, "/t")));
        assertEquals(before, tree("/t"));
    }

    @Test
    void symbolicLinksAreResolvedInsideTheSnapshot() {
        put(ALICE, "/releases/1/config", "one");
        files().makeSymlink(
                        Caller.ROOT,
                        InodeId.ROOT,
                        Name.of("current"),
                        bytes("/../releases/1").toByteArray());
        snapshot("s");
        delete(ALICE, "/releases", true);

        assertEquals(
                "/.snapshots/s/releases/1/config",
                client(ALICE)
                        .versions(bytes("/current/config"))
                        .get(0)
                        .getInfo()
                        .getPath()
                        .toStringUtf8());
        undelete(ALICE, "/current/config");
        assertEquals("one", text("/current/config"));
    }
}
