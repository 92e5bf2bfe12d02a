package io.dbfs.services;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.client.DbfsFileSystem;
import io.dbfs.client.MountConfig;
import io.dbfs.common.Caller;
import io.dbfs.common.InodeId;
import io.dbfs.common.Name;
import io.dbfs.files.FileChange;
import io.dbfs.files.FilesGrpc;
import io.dbfs.files.WatchReply;
import io.dbfs.files.WatchRequest;
import io.grpc.Context;
import io.grpc.Status;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
final class WatchTest extends GatewaySystem {
    @Test
    void changesAreToldByPathAndInOrder() {
        Watcher watcher = new Watcher(as("0:0"), WatchRequest.newBuilder().setPath(bytes("/")));
        FilesGrpc.FilesBlockingStub alice = as(ALICE);
        alice.makeDirectory(directory("/a"));
        upload(alice, destination("/a/f"), random(10));
        update(alice, "/a/f", change -> change.setRename(bytes("/a/g")));
        update(alice, "/a", change -> change.setRename(bytes("/b")));
        delete(ALICE, "/b/g", false);

        List<String> told = watcher.until(change -> change.equals("DELETED /b/g"));

        // The directory's old name is not known any more.
        List<String> names =
                told.stream().filter(change -> !change.startsWith("WRITTEN")).toList();
        assertEquals("MOVED /a /b", names.get(names.size() - 2));
        assertTrue(names.contains("CREATED /b/f") || names.contains("CREATED /a/f"), names.toString());
        watcher.close();
    }

    @Test
    void aMovedFileIsKnownByItsNewName() {
        FilesGrpc.FilesBlockingStub alice = as(ALICE);
        upload(alice, destination("/old"), random(10));
        Watcher watcher = new Watcher(alice, WatchRequest.newBuilder().setPath(bytes("/")));
        update(alice, "/old", change -> change.setMode(0600));
        watcher.until(change -> change.equals("ATTRIBUTES /old"));

        update(alice, "/old", change -> change.setRename(bytes("/new")));
        update(alice, "/new", change -> change.setMode(0640));

        watcher.until(change -> change.equals("ATTRIBUTES /new"));
        watcher.close();
    }

    @Test
    void whatHappenedInATreeThatIsGoneIsTold() {
        FilesGrpc.FilesBlockingStub alice = as(ALICE);
        Watcher watcher = new Watcher(as(ALICE), WatchRequest.newBuilder().setPath(bytes("/")));
        String cursor = watcher.cursor;
        watcher.close();
        alice.makeDirectory(directory("/tree/deep"));
        upload(alice, destination("/tree/deep/f"), random(10));
        delete(ALICE, "/tree", true);

        Watcher later = new Watcher(
                as(ALICE), WatchRequest.newBuilder().setPath(bytes("/")).setCursor(cursor));

        List<String> names = later.until(change -> change.equals("DELETED /tree")).stream()
                .filter(change -> !change.startsWith("WRITTEN"))
                .toList();
        assertEquals(
                List.of(
                        "CREATED /tree",
                        "CREATED /tree/deep",
                        "CREATED /tree/deep/f",
                        "DELETED /tree/deep/f",
                        "DELETED /tree/deep",
                        "DELETED /tree"),
                names);
        later.close();
    }

    @Test
    void oneSeesOnlyWhatHeCouldList() {
        FilesGrpc.FilesBlockingStub alice = as(ALICE);
        alice.makeDirectory(directory("/private"));
        update(alice, "/private", change -> change.setMode(0700));
        Watcher bob = new Watcher(as(BOB), WatchRequest.newBuilder().setPath(bytes("/")));

        upload(alice, destination("/private/secret"), random(10));
        upload(alice, destination("/public"), random(10));

        List<String> told = bob.until(change -> change.equals("CREATED /public"));
        assertFalse(told.stream().anyMatch(change -> change.contains("secret")), told.toString());
        bob.close();
    }

    @Test
    void onlyWhatIsBelowTheDirectoryIsTold() {
        FilesGrpc.FilesBlockingStub alice = as(ALICE);
        alice.makeDirectory(directory("/in"));
        Watcher watcher = new Watcher(alice, WatchRequest.newBuilder().setPath(bytes("/in")));

        upload(alice, destination("/out"), random(10));
        update(alice, "/out", change -> change.setRename(bytes("/in/now")));

        List<String> told = watcher.until(change -> change.equals("CREATED /in/now"));
        assertFalse(told.stream().anyMatch(change -> change.contains("/out")), told.toString());
        watcher.close();
    }

    @Test
    void aWriteThatPrecedesItsNameUnderALeaseIsReported() {
        MountConfig config = MountConfig.of(List.of(supernode), "test", "localhost", "test");
        try (DbfsFileSystem leasing = DbfsFileSystem.connect(config.withShipDelay(Duration.ofHours(1)));
                DbfsFileSystem other = DbfsFileSystem.connect(config)) {
            Watcher watcher = new Watcher(as("0:0"), WatchRequest.newBuilder().setPath(bytes("/")));
            write(
                    leasing,
                    leasing.makeDirectory(Caller.ROOT, InodeId.ROOT, Name.of("d"), 0755)
                            .attributes()
                            .inode());
            write(other, InodeId.ROOT);
            watcher.until(change -> change.equals("WRITTEN /f"));
            leasing.sync(Caller.ROOT);
            watcher.until(change -> change.equals("WRITTEN /d/f"));
            watcher.close();
        }
    }

    /** Too much to wait for the journal. */
    private static void write(DbfsFileSystem mount, InodeId directory) {
        int writeOnly = 1;
        var file = mount.create(Caller.ROOT, directory, Name.of("f"), 0644, writeOnly);
        InodeId inode = file.entry().attributes().inode();
        mount.write(Caller.ROOT, inode, file.opened().handle(), 0, ByteBuffer.allocate(100_000));
        mount.release(inode, file.opened().handle());
    }

    @Test
    void aBadCursorIsRefused() {
        assertFails(
                Status.Code.INVALID_ARGUMENT,
                "EINVAL",
                () -> new Watcher(
                        as(ALICE), WatchRequest.newBuilder().setPath(bytes("/")).setCursor("nonsense")));
    }

    @Test
    void oneUserCannotTakeAllWatchesOfAGateway() {
        FilesGrpc.FilesBlockingStub alice = as(ALICE);
        WatchRequest.Builder root = WatchRequest.newBuilder().setPath(bytes("/"));
        List<Watcher> watchers = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            watchers.add(new Watcher(alice, root));
        }

        assertFails(Status.Code.RESOURCE_EXHAUSTED, "EAGAIN", () -> new Watcher(alice, root));
        watchers.add(new Watcher(as(BOB), root));
        watchers.forEach(Watcher::close);
    }

    /** Reads a stream; begins when everything so far has been told. */
    private static final class Watcher {
        private final Context.CancellableContext call = Context.current().withCancellation();
        private final Iterator<WatchReply> replies;
        private final List<String> told = new ArrayList<>();
        private String cursor = "";

        Watcher(FilesGrpc.FilesBlockingStub user, WatchRequest.Builder request) {
            replies = attached(() -> user.watch(request.build()));
            while (!take()) {
                // Not current yet.
            }
        }

        private Iterator<WatchReply> attached(Supplier<Iterator<WatchReply>> start) {
            Context before = call.attach();
            try {
                return start.get();
            } finally {
                call.detach(before);
            }
        }

        private boolean take() {
            WatchReply reply = replies.next();
            cursor = reply.getCursor();
            reply.getChangesList().forEach(change -> told.add(text(change)));
            return reply.getCurrent();
        }

        private static String text(FileChange change) {
            String old =
                    change.getOldPath().isEmpty() ? "" : change.getOldPath().toStringUtf8() + " ";
            return change.getType() + " " + old + change.getPath().toStringUtf8();
        }

        /** Everything told up to a change. */
        List<String> until(Predicate<String> last) {
            while (told.stream().noneMatch(last)) {
                take();
            }
            return told;
        }

        void close() {
            call.cancel(null);
        }
    }
}
