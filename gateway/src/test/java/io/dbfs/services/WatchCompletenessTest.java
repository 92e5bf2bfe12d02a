package io.dbfs.services;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.client.DbfsFileSystem;
import io.dbfs.client.MountConfig;
import io.dbfs.common.Caller;
import io.dbfs.common.InodeId;
import io.dbfs.common.Name;
import io.dbfs.common.fs.FileSystem.RenameMode;
import io.dbfs.proto.ChangeCursor;
import io.dbfs.services.file.StagingDirectory;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
final class WatchCompletenessTest extends GatewaySystem {
    private static final String ROOT = "0:0";

    private DbfsFileSystem mount() {
        DbfsFileSystem mount = DbfsFileSystem.connect(MountConfig.of(List.of(supernode), "test", "localhost", "test"));
        closed.add(0, mount);
        return mount;
    }

    private static InodeId mkdir(DbfsFileSystem mount, InodeId parent, String name) {
        return mount.makeDirectory(Caller.ROOT, parent, Name.of(name), 0755)
                .attributes()
                .inode();
    }

    private List<String> replay(String user, String path, String cursor) {
        try (WatchFeed feed = new WatchFeed(as(user), path, cursor)) {
            return feed.untilCurrent().events;
        }
    }

    @Test
    void aChangeIsReportedForEveryHardLinkInTheTree() {
        int links = 1100;
        DbfsFileSystem mount = mount();
        InodeId file =
                new InodeId(upload(as(ROOT), destination("/outside"), random(1)).getInode());
        InodeId in = mkdir(mount, InodeId.ROOT, "in");
        for (int i = 0; i < links; i++) {
            mount.link(Caller.ROOT, file, in, Name.of("l" + i));
        }
        mount.sync(Caller.ROOT);
        String cursor = WatchFeed.now(as(ROOT));

        update(as(ROOT), "/outside", change -> change.setMode(0600));
        update(as(ROOT), "/outside", change -> change.setAppend(bytes("more")));

        List<String> events = replay(ROOT, "/in", cursor);
        for (String type : List.of("ATTRIBUTES", "WRITTEN")) {
            assertEquals(
                    links,
                    events.stream()
                            .filter(event -> event.startsWith(type + " /in/l"))
                            .distinct()
                            .count());
        }
    }

    @Test
    void aRemovedDirectoryKeepsItsLastPermissions() {
        String cursor = WatchFeed.now(as(BOB));
        as(ALICE).makeDirectory(directory("/open/seen"));
        as(ALICE).makeDirectory(directory("/closed/secret"));
        update(as(ALICE), "/closed", change -> change.setMode(0700));
        delete(ALICE, "/open", true);
        delete(ALICE, "/closed", true);

        assertEquals(
                List.of(
                        "CREATED /open",
                        "CREATED /open/seen",
                        "CREATED /closed",
                        "ATTRIBUTES /closed",
                        "DELETED /open/seen",
                        "DELETED /open",
                        "DELETED /closed"),
                replay(BOB, "/", cursor));
    }

    @Test
    void aReplayIncludesAnEarlierDirectoryOfTheSamePath() {
        as(ALICE).makeDirectory(directory("/a/in"));
        String cursor = WatchFeed.now(as(ALICE));
        as(ALICE).makeDirectory(directory("/a/in/first"));
        update(as(ALICE), "/a", change -> change.setRename(bytes("/old")));
        as(ALICE).makeDirectory(directory("/old/in/elsewhere"));
        as(ALICE).makeDirectory(directory("/a/in/second"));

        assertEquals(List.of("CREATED /a/in/first", "CREATED /a/in/second"), replay(ALICE, "/a/in", cursor));
    }

    /** Restores and multipart uploads work in such directories. */
    @Test
    void changesInAStagingDirectoryAreOmittedUntilItsTreeIsPublished() {
        DbfsFileSystem mount = mount();
        InodeId other = mkdir(mount, InodeId.ROOT, "other");
        InodeId published = mkdir(mount, InodeId.ROOT, "published");
        mount.sync(Caller.ROOT);
        String cursor = WatchFeed.now(as(ROOT));

        try (StagingDirectory staging = new StagingDirectory(mount, other)) {
            InodeId unused = mkdir(mount, mkdir(mount, staging.inode(), "tree"), "sub");
            unused = mkdir(mount, mkdir(mount, staging.inode(), "discarded"), "sub");
            mount.rename(
                    Caller.ROOT, staging.inode(), Name.of("tree"), published, Name.of("tree"), RenameMode.NO_REPLACE);
        }
        as(ROOT).makeDirectory(directory("/published/tree/sub/later"));
        mount.sync(Caller.ROOT);

        List<String> expected = List.of("CREATED /published/tree", "CREATED /published/tree/sub/later");
        assertEquals(expected, replay(ROOT, "/published", cursor));
        assertEquals(expected, replay(ROOT, "/", cursor));
    }

    @Test
    void aDeepTreeIsDeliveredInSmallRepliesAndResumesAfterEach() {
        DbfsFileSystem mount = mount();
        String cursor = WatchFeed.now(as(ROOT));
        List<String> expected = new ArrayList<>();
        InodeId parent = InodeId.ROOT;
        String name = "n".repeat(255);
        for (int depth = 1; depth <= 200; depth++) {
            parent = mkdir(mount, parent, name);
            expected.add("CREATED " + ("/" + name).repeat(depth));
        }
        mount.sync(Caller.ROOT);

        List<String> events = new ArrayList<>();
        while (events.size() < expected.size()) {
            try (WatchFeed feed = new WatchFeed(as(ROOT), "/", cursor)) {
                while (feed.events.isEmpty()) {
                    assertTrue(feed.next().getSerializedSize() < 2 << 20);
                }
                events.addAll(feed.events);
                cursor = feed.cursor();
            }
        }
        assertTrue(expected.equals(events), "each creation is reported once and in order");
    }

    @Test
    @Tag("slow")
    void aTreeOfThousandsOfLevelsIsDelivered() {
        DbfsFileSystem mount = mount();
        String cursor = WatchFeed.now(as(ROOT));
        InodeId parent = InodeId.ROOT;
        for (int depth = 0; depth < 2100; depth++) {
            parent = mkdir(mount, parent, "level");
        }
        mount.sync(Caller.ROOT);

        assertEquals(
                2100,
                replay(ROOT, "/", cursor).stream()
                        .filter(event -> event.startsWith("CREATED"))
                        .count());
    }

    @Test
    @Tag("slow")
    void removingTheWatchedDirectoryEndsTheWatchWithAGap() {
        as(ALICE).makeDirectory(directory("/in/sub"));
        try (WatchFeed feed = new WatchFeed(as(ALICE), "/in", "").untilCurrent()) {
            delete(ALICE, "/in", true);

            assertFails(Status.Code.OUT_OF_RANGE, "ESPIPE", () -> feed.until("never"));
            assertEquals(List.of("DELETED /in/sub"), feed.events);
        }
    }

    @Test
    void aStagingDirectoryThatStillExistsIsNoGap() {
        DbfsFileSystem mount = mount();
        String cursor = WatchFeed.now(as(ROOT));
        try (StagingDirectory staging = new StagingDirectory(mount, InodeId.ROOT);
                WatchFeed feed = new WatchFeed(as(ALICE), "/", cursor)) {
            InodeId tree = mkdir(mount, staging.inode(), "tree");
            InodeId unused = mkdir(mount, tree, "hidden");
            unused = mkdir(mount, InodeId.ROOT, "seen");
            mount.sync(Caller.ROOT);
            feed.until("CREATED /seen");
            assertEquals(List.of("CREATED /seen"), replay(ROOT, "/", cursor));

            mount.rename(
                    Caller.ROOT,
                    staging.inode(),
                    Name.of("tree"),
                    InodeId.ROOT,
                    Name.of("tree"),
                    RenameMode.NO_REPLACE);
            unused = mkdir(mount, tree, "later");
            mount.sync(Caller.ROOT);

            assertEquals(
                    List.of("CREATED /seen", "CREATED /tree", "CREATED /tree/later"),
                    feed.until("CREATED /tree/later").events);
        }
    }

    @Test
    void theEventsOfAnExchangeLeaveBothNamesInPlace() {
        DbfsFileSystem mount = mount();
        InodeId left = mkdir(mount, InodeId.ROOT, "left");
        InodeId right = mkdir(mount, InodeId.ROOT, "right");
        InodeId unused = mkdir(mount, left, "a");
        unused = mkdir(mount, right, "b");
        mount.sync(Caller.ROOT);
        String cursor = WatchFeed.now(as(ROOT));

        mount.rename(Caller.ROOT, left, Name.of("a"), right, Name.of("b"), RenameMode.EXCHANGE);
        mount.sync(Caller.ROOT);

        assertEquals(List.of("DELETED /right/b", "CREATED /right/b"), replay(ROOT, "/right", cursor));
        assertEquals(List.of("DELETED /left/a", "CREATED /left/a"), replay(ROOT, "/left", cursor));
        assertEquals(
                List.of("DELETED /right/b", "MOVED /left/a /right/b", "CREATED /left/a"), replay(ROOT, "/", cursor));
    }

    /** A restore gives all groups new logs, and so does the rebuild of a cluster from its mirror. */
    @Test
    void aCursorOfAReplacedLogIsAGap() throws IOException {
        String cursor = WatchFeed.now(as(ROOT));
        ChangeCursor.Builder positions =
                ChangeCursor.parseFrom(Base64.getUrlDecoder().decode(cursor.substring(1))).toBuilder();
        positions
                .getGroupsBuilderList()
                .forEach(group -> group.getPositionBuilder().setLogId(7));
        String outdated = cursor.charAt(0)
                + Base64.getUrlEncoder().encodeToString(positions.build().toByteArray());

        assertEquals(
                Status.Code.OUT_OF_RANGE,
                assertThrows(StatusRuntimeException.class, () -> replay(ROOT, "/", outdated))
                        .getStatus()
                        .getCode());
    }
}
