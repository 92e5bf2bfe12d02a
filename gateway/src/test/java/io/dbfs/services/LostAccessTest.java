package io.dbfs.services;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.files.DownloadMessage;
import io.dbfs.files.DownloadRequest;
import io.dbfs.files.FileInfo;
import io.dbfs.files.FilesGrpc;
import io.dbfs.files.UploadHeader;
import io.dbfs.files.UploadMessage;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
final class LostAccessTest extends GatewaySystem {
    /** More than flow control lets a gateway send to a client that does not read. */
    private static final long UNBUFFERED_BYTES = 128 << 20;

    @Test
    void aWatchReportsNothingAfterAnAncestorIsClosed() {
        as(ALICE).makeDirectory(directory("/a/in"));
        try (WatchFeed feed = new WatchFeed(as(BOB), "/a/in", "").untilCurrent()) {
            update(as(ALICE), "/a", change -> change.setMode(0700));
            as(ALICE).makeDirectory(directory("/a/in/secret"));

            assertFails(Status.Code.PERMISSION_DENIED, "EACCES", () -> feed.until("never"));
            assertEquals(List.of(), feed.events);
        }
    }

    @Test
    void accessByInodeEndsWhenAnotherGatewayClosesAnAncestor() throws IOException {
        as(ALICE).makeDirectory(directory("/a"));
        long parent = as(ALICE).makeDirectory(directory("/a/in")).getInode();
        upload(as(ALICE), destination("/a/in/file"), random(1));
        FilesGrpc.FilesBlockingStub bob = as(BOB);
        Runnable stat =
                () -> bob.stat(path("file").toBuilder().setParent(parent).build());
        stat.run();

        gateway = newGateway();
        update(as(ALICE), "/a", change -> change.setMode(0700));
        assertFails(Status.Code.PERMISSION_DENIED, "EACCES", stat::run);
        update(as(ALICE), "/a", change -> change.setMode(0755));
        stat.run();
    }

    @Test
    @Tag("slow")
    void transfersEndWhenTheirDirectoryIsClosed() {
        as(ALICE).makeDirectory(directory("/a"));
        update(as(ALICE), "/a", change -> change.setMode(0777));
        upload(as(ALICE), destination("/a/large"), random(1));
        update(as(ALICE), "/a/large", change -> change.setTruncate(1L << 40));
        Iterator<DownloadMessage> download = as(BOB).download(
                        DownloadRequest.newBuilder().setPath(bytes("/a/large")).build());
        download.next();
        CompletableFuture<FileInfo> uploaded = new CompletableFuture<>();
        StreamObserver<UploadMessage> upload =
                FilesGrpc.newStub(as(BOB).getChannel()).upload(observer(uploaded));
        upload.onNext(UploadMessage.newBuilder()
                .setHeader(UploadHeader.newBuilder().setDestination(destination("/a/new")))
                .build());
        awaitRequests(2, 0);

        update(as(ALICE), "/a", change -> change.setMode(0700));

        assertFails(Status.Code.PERMISSION_DENIED, "EACCES", () -> {
            try {
                uploaded.join();
            } catch (CompletionException e) {
                throw e.getCause();
            }
        });
        assertFails(Status.Code.PERMISSION_DENIED, "EACCES", () -> download.forEachRemaining(message -> {}));
        awaitRequests(0, 0);
    }

    @Test
    @Tag("slow")
    void theChecksOfADownloadFollowItsFile() {
        as(ALICE).makeDirectory(directory("/a"));
        as(ALICE).makeDirectory(directory("/b"));
        Iterator<DownloadMessage> replaced = startDownload("/a/replaced", UNBUFFERED_BYTES);
        Iterator<DownloadMessage> renamed = startDownload("/a/renamed", 1L << 40);
        Iterator<DownloadMessage> moved = startDownload("/b/moved", 1L << 40);

        upload(as(ALICE), destination("/a/private"), random(1));
        update(as(ALICE), "/a/private", change -> change.setMode(0600));
        update(as(ALICE), "/a/replaced", change -> change.setRename(bytes("/a/old")));
        update(as(ALICE), "/a/private", change -> change.setRename(bytes("/a/replaced")));
        update(as(ALICE), "/a/renamed", change -> change.setRename(bytes("/a/closed")));
        update(as(ALICE), "/a/closed", change -> change.setMode(0600));
        update(as(ALICE), "/b", change -> change.setRename(bytes("/closed")));
        update(as(ALICE), "/closed", change -> change.setMode(0700));

        assertFails(Status.Code.PERMISSION_DENIED, "EACCES", () -> renamed.forEachRemaining(message -> {}));
        assertFails(Status.Code.PERMISSION_DENIED, "EACCES", () -> moved.forEachRemaining(message -> {}));
        long received = 0;
        while (replaced.hasNext()) {
            received += replaced.next().getData().size();
        }
        assertEquals(UNBUFFERED_BYTES, received);
    }

    /** Returns Bob's download of a new file of Alice, after the gateway has opened it. */
    private Iterator<DownloadMessage> startDownload(String path, long sizeBytes) {
        upload(as(ALICE), destination(path), random(1));
        update(as(ALICE), path, change -> change.setTruncate(sizeBytes));
        Iterator<DownloadMessage> download = as(BOB).download(
                        DownloadRequest.newBuilder().setPath(bytes(path)).build());
        assertTrue(download.hasNext());
        return download;
    }

    @Test
    void aRefusalNamesThePath() {
        as(ALICE).makeDirectory(directory("/a/in"));
        update(as(ALICE), "/a", change -> change.setMode(0700));
        StatusRuntimeException refused =
                assertThrows(StatusRuntimeException.class, () -> as(BOB).makeDirectory(directory("/a/in/new")));
        assertTrue(String.valueOf(refused.getStatus().getDescription()).startsWith("/a/in"), refused.toString());
    }
}
