package io.dbfs.services;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.dbfs.files.DownloadMessage;
import io.dbfs.files.DownloadRequest;
import io.dbfs.files.FileInfo;
import io.dbfs.files.FilesGrpc;
import io.dbfs.files.UploadHeader;
import io.dbfs.files.UploadMessage;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
final class LostAccessTest extends GatewaySystem {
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
}
