package io.dbfs.services;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.files.BeginTransferRequest;
import io.dbfs.files.DownloadRequest;
import io.dbfs.files.ListTransfersRequest;
import io.dbfs.files.Transfer;
import io.dbfs.files.TransferRequest;
import io.dbfs.files.UploadHeader;
import io.dbfs.services.client.FilesClient;
import io.dbfs.services.client.UploadSource;
import io.dbfs.services.file.Transfers;
import io.dbfs.testing.Await;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Uploads, downloads and transfers that cannot be: each has its status and reason, and leaves nothing. */
@Timeout(120)
final class TransferInputTest extends GatewaySystem {
    @Test
    void downloadsOfWhatHasNoContentsAreRefused() {
        as(ALICE).makeDirectory(directory("/d"));

        assertFails(Status.Code.NOT_FOUND, "ENOENT", () -> download(as(ALICE), from("/missing")));
        assertFails(Status.Code.FAILED_PRECONDITION, "EISDIR", () -> download(as(ALICE), from("/d")));
        assertFails(Status.Code.FAILED_PRECONDITION, "EISDIR", () -> upload(as(ALICE), destination("/d"), new byte[1]));
        assertEquals(List.of("/d"), list("/", true));
    }

    @Test
    void anInvalidNameIsRefusedWithItsByte() {
        StatusRuntimeException failure =
                assertThrows(StatusRuntimeException.class, () -> upload(as(ALICE), destination("/a\0b"), new byte[1]));

        assertEquals(Status.Code.INVALID_ARGUMENT, failure.getStatus().getCode());
        assertTrue(failure.toString().contains("byte 0x00 at offset 2"), failure.toString());
        assertEquals(List.of(), list("/", true));
    }

    @Test
    void aMessageThatIsTooLargeIsRefused() {
        OpenUpload upload = OpenUpload.begin(as(ALICE), destination("/f"));
        upload.send(new byte[GatewayConfig.MESSAGE_BYTES_MAX + 1]);

        assertFails(Status.Code.INVALID_ARGUMENT, "EINVAL", upload::end);
        assertEquals(List.of(), list("/", true));
    }

    @Test
    void aTransferIsResumedOnlyFromItsOwnSource() throws IOException {
        try (FilesClient client =
                new FilesClient(List.of("127.0.0.1:" + gateway.port()), ALICE, Duration.ofMinutes(1))) {
            String id = client.beginTransfer(destination("/f").build()).getId();
            client.sendPart(id, 0, bytes("first").toByteArray(), false);
            for (String other : List.of("other part", "fir")) {
                assertFails(Status.Code.DATA_LOSS, "EBADMSG", () -> client.resume(source(other), id, sent -> {}));
            }
            assertEquals(List.of(), list("/", true));

            client.resume(source("first part"), id, sent -> {});

            assertArrayEquals(bytes("first part").toByteArray(), download(as(ALICE), from("/f")));
        }
    }

    @Test
    void aSourceThatHasOnlyTheRemainingBytesResumesUnlessVerificationIsRequired() throws IOException {
        UploadSource rest = offset -> {
            if (offset < 5) {
                throw new IOException("these bytes were discarded");
            }
            return source("first part").open(offset);
        };
        try (FilesClient client =
                new FilesClient(List.of("127.0.0.1:" + gateway.port()), ALICE, Duration.ofMinutes(1))) {
            String id = client.beginTransfer(destination("/f").build()).getId();
            client.sendPart(id, 0, bytes("first").toByteArray(), false);

            assertThrows(IOException.class, () -> client.resumeVerified(rest, id, sent -> {}));
            client.resume(rest, id, sent -> {});

            assertArrayEquals(bytes("first part").toByteArray(), download(as(ALICE), from("/f")));
        }
    }

    @Test
    void unknownTransfersAreRefused() {
        for (String id : List.of("", "unknown", "a.1", "x".repeat(300))) {
            TransferRequest request = TransferRequest.newBuilder().setId(id).build();
            assertFails(Status.Code.NOT_FOUND, "ENOENT", () -> as(ALICE).transferStatus(request));
        }
        UploadHeader header = UploadHeader.newBuilder().setTransferId("unknown").build();
        assertFails(Status.Code.NOT_FOUND, "ENOENT", () -> send(as(ALICE), header, new byte[1]));
    }

    @Test
    void anExpiredTransferIsGoneWithItsBytes() {
        Transfer transfer = as(ALICE)
                .beginTransfer(BeginTransferRequest.newBuilder()
                        .setDestination(destination("/f"))
                        .build());
        UploadHeader part = UploadHeader.newBuilder()
                .setTransferId(transfer.getId())
                .setPartial(true)
                .build();
        send(as(ALICE), part, new byte[1000]);
        GatewayConfig config = GatewayConfig.of("127.0.0.1:0", List.of(supernode), "localhost");
        try (GatewayServices later = new GatewayServices(config)) {
            Instant expired = Instant.now().plus(Duration.ofDays(2));
            Transfers transfers = Backend.of(
                            later.backend().fileSystem(),
                            config::supernodes,
                            config,
                            () -> TimeUnit.SECONDS.toNanos(expired.getEpochSecond()))
                    .transfers();
            transfers.deleteExpired(Duration.ofMinutes(10));
            transfers.deleteExpired(Duration.ofMinutes(10));
            // The clock may only have jumped.
            send(as(ALICE), part.toBuilder().setOffset(1000).build(), new byte[1]);
            Await.until("the transfer has expired", () -> {
                transfers.deleteExpired(Duration.ofHours(1));
                return as(ALICE).listTransfers(ListTransfersRequest.getDefaultInstance()).getTransfersList().stream()
                        .noneMatch(listed -> listed.getId().equals(transfer.getId()));
            });
        }

        assertFails(
                Status.Code.NOT_FOUND,
                "ENOENT",
                () -> send(as(ALICE), part.toBuilder().setOffset(1000).build(), new byte[1]));
        assertEquals(
                0,
                as("0:0")
                        .listTransfers(ListTransfersRequest.getDefaultInstance())
                        .getTransfersCount());
        assertEquals(List.of(), list("/", true));
    }

    private static DownloadRequest.Builder from(String path) {
        return DownloadRequest.newBuilder().setPath(bytes(path));
    }

    private static UploadSource source(String text) {
        AtomicBoolean opened = new AtomicBoolean();
        return offset -> {
            if (opened.getAndSet(true)) {
                throw new IOException("the source can be opened only once");
            }
            return bytes(text).substring((int) offset).newInput();
        };
    }
}
