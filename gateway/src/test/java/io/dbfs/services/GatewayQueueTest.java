package io.dbfs.services;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.dbfs.files.BeginTransferRequest;
import io.dbfs.files.DownloadMessage;
import io.dbfs.files.DownloadRequest;
import io.dbfs.files.ListTransfersRequest;
import io.dbfs.files.Transfer;
import io.dbfs.files.UploadHeader;
import io.dbfs.services.client.FilesClient;
import io.dbfs.services.client.TransferProgress;
import io.dbfs.testing.Concurrently;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** How requests wait at a gateway that serves one at a time. */
@Timeout(120)
final class GatewayQueueTest extends GatewaySystem {
    @Test
    void aDownloadIsToldItsPlaceUntilItsTurnComes() throws IOException {
        byte[] bytes = random(10_000);
        upload(as(ALICE), destination("/f"), bytes);
        gateway = newGateway(1, 10);
        OpenUpload first = OpenUpload.begin(as(ALICE), destination("/first"));
        awaitRequests(1, 0);
        OpenUpload second = OpenUpload.begin(as(ALICE), destination("/second"));
        awaitRequests(1, 1);
        DownloadRequest request =
                DownloadRequest.newBuilder().setPath(bytes("/f")).build();
        Iterator<DownloadMessage> download = as(ALICE).download(request);

        DownloadMessage told = download.next();
        assertEquals(1, told.getWaiting().getAhead());
        assertFalse(told.hasInfo());
        first.complete();
        assertEquals(0, download.next().getWaiting().getAhead());
        second.complete();

        DownloadMessage data = download.next();
        assertFalse(data.hasWaiting());
        assertEquals(ByteString.copyFrom(bytes), data.getData());
    }

    @Test
    void theJavaClientHearsThePlaceOfItsTransfersAndDownloads() throws Exception {
        upload(as(ALICE), destination("/f"), new byte[] {7});
        gateway = newGateway(1, 10);
        OpenUpload first = OpenUpload.begin(as(ALICE), destination("/first"));
        awaitRequests(1, 0);
        byte[] bytes = random(3_000_000);
        BlockingQueue<Integer> told = new LinkedBlockingQueue<>();
        TransferProgress progress = new TransferProgress() {
            @Override
            public void copied(long count) {
                // Only the place matters here.
            }

            @Override
            public void waiting(int ahead) {
                told.add(ahead);
            }
        };
        try (FilesClient client =
                new FilesClient(List.of("127.0.0.1:" + gateway.port()), ALICE, Duration.ofMinutes(1))) {
            CompletableFuture<Long> sent = Concurrently.supply(() -> {
                try {
                    return client.upload(
                                    offset -> new ByteArrayInputStream(bytes, (int) offset, bytes.length),
                                    destination("/sent").build(),
                                    progress)
                            .getSize();
                } catch (IOException e) {
                    throw new java.io.UncheckedIOException(e);
                }
            });
            assertEquals(0, told.poll(DEADLINE_SECONDS, TimeUnit.SECONDS));
            Transfer waiting = as(ALICE)
                    .listTransfers(ListTransfersRequest.getDefaultInstance())
                    .getTransfers(0);
            assertTrue(waiting.hasWaiting());

            first.complete();

            assertEquals(bytes.length, sent.get(DEADLINE_SECONDS, TimeUnit.SECONDS));
            ByteArrayOutputStream received = new ByteArrayOutputStream();
            client.download(bytes("/sent"), 0, received, progress);
            assertArrayEquals(bytes, received.toByteArray());
        }
    }

    @Test
    void aTransferKeepsItsPlaceWhenItComesFromAnotherGateway() throws Exception {
        Transfer old = as(ALICE)
                .beginTransfer(BeginTransferRequest.newBuilder()
                        .setDestination(destination("/old"))
                        .build());
        gateway.close();
        gateway = newGateway(1, 10);
        OpenUpload served = OpenUpload.begin(as(ALICE), destination("/served"));
        awaitRequests(1, 0);
        OpenUpload younger = OpenUpload.begin(as(ALICE), destination("/younger"));
        awaitRequests(1, 1);
        as(ALICE).resumeTransfer(resume(old, true));

        OpenUpload continued = OpenUpload.begin(
                as(ALICE), UploadHeader.newBuilder().setTransferId(old.getId()).build());

        awaitRequests(1, 2);
        assertEquals(0, as(ALICE).transferStatus(request(old)).getWaiting().getAhead());
        served.complete();
        continued.complete();
        assertFalse(list("/", false).contains("/younger"));
        younger.complete();
    }

    @Test
    void clientsComeBackToAFullGatewayByThemselves() throws Exception {
        gateway = newGateway(1, 0);
        OpenUpload held = OpenUpload.begin(as(ALICE), destination("/held"));
        awaitRequests(1, 0);
        try (FilesClient client =
                new FilesClient(List.of("127.0.0.1:" + gateway.port()), ALICE, Duration.ofSeconds(1))) {
            CompletableFuture<Void> begun = new CompletableFuture<>();
            CompletableFuture<Long> sent = Concurrently.supply(() -> {
                try {
                    return client.upload(
                                    offset -> {
                                        // The second attempt: the first one was refused.
                                        if (begun.isDone() || !begun.complete(null)) {
                                            held.complete();
                                        }
                                        return new ByteArrayInputStream(new byte[5]);
                                    },
                                    destination("/sent").setSize(5).build(),
                                    count -> {})
                            .getSize();
                } catch (IOException e) {
                    throw new java.io.UncheckedIOException(e);
                }
            });
            assertEquals(5, sent.get(DEADLINE_SECONDS, TimeUnit.SECONDS));
        }
    }

    @Test
    void aClientThatHardlyMovesGivesWayToOthers() throws Exception {
        byte[] bytes = random(20_000_000);
        upload(as(ALICE), destination("/large"), bytes);
        gateway = newGateway(1, 10, Duration.ofSeconds(2));
        // Reads one message, and then no more.
        Iterator<DownloadMessage> unread = as(ALICE)
                .download(DownloadRequest.newBuilder().setPath(bytes("/large")).build());
        assertTrue(unread.next().hasInfo());

        assertEquals(1, upload(as(BOB), destination("/next"), new byte[1]).getSize());

        OpenUpload slow = OpenUpload.begin(as(ALICE), destination("/slow"));
        awaitRequests(1, 0);
        slow.send(new byte[1]);
        assertEquals(1, upload(as(BOB), destination("/next"), new byte[1]).getSize());
        assertFails(io.grpc.Status.Code.RESOURCE_EXHAUSTED, "EAGAIN", slow::complete);
        assertFalse(list("/", false).contains("/slow"));
    }
}
