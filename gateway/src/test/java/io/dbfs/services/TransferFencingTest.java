package io.dbfs.services;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.dbfs.files.BeginTransferRequest;
import io.dbfs.files.DownloadRequest;
import io.dbfs.files.ListTransfersRequest;
import io.dbfs.files.Transfer;
import io.dbfs.files.UploadHeader;
import io.grpc.Status;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Two clients that send the same transfer: its file has the bytes of one of them. */
@Timeout(120)
final class TransferFencingTest extends GatewaySystem {
    private static final int PART = 600_000;

    private final byte[] ours = random(2 * PART);
    private final byte[] theirs = random(2 * PART + 1);
    private Transfer transfer = Transfer.getDefaultInstance();
    private UploadHeader header = UploadHeader.getDefaultInstance();

    @BeforeEach
    void beginTransfer() {
        transfer = as(ALICE)
                .beginTransfer(BeginTransferRequest.newBuilder()
                        .setDestination(destination("/f"))
                        .build());
        header = UploadHeader.newBuilder().setTransferId(transfer.getId()).build();
    }

    @Test
    void theSecondClientOfAGatewayIsRefused() {
        OpenUpload first = OpenUpload.begin(as(ALICE), header);
        first.send(Arrays.copyOf(ours, PART));
        awaitRequests(1, 0);
        awaitBusy();

        assertFails(Status.Code.FAILED_PRECONDITION, "EBUSY", () -> send(as(ALICE), header, theirs));
        first.send(Arrays.copyOfRange(ours, PART, ours.length));

        assertEquals(ours.length, first.complete().getSize());
        assertFile(ours);
    }

    @Test
    void theSecondClientAtAnotherGatewayIsRefused() throws IOException {
        OpenUpload first = OpenUpload.begin(as(ALICE), header);
        first.send(Arrays.copyOf(ours, PART));
        awaitRequests(1, 0);
        awaitBusy();
        gateway = newGateway();

        assertFails(Status.Code.FAILED_PRECONDITION, "ESTALE", () -> send(as(ALICE), header, theirs));
        assertFails(Status.Code.FAILED_PRECONDITION, "EBUSY", () -> as(ALICE).resumeTransfer(resume(transfer, false)));
        first.send(Arrays.copyOfRange(ours, PART, ours.length));

        assertEquals(ours.length, first.complete().getSize());
        assertFile(ours);
    }

    /** As one that was stopped for a while, or cut off from its client. */
    @Test
    void aGatewayThatWasReplacedAddsNothingAndCompletesNothing() throws IOException {
        OpenUpload lost = OpenUpload.begin(as(ALICE), header);
        lost.send(Arrays.copyOf(theirs, PART));
        awaitRequests(1, 0);
        awaitBusy();
        gateway = newGateway();
        Transfer resumed = as(ALICE).resumeTransfer(resume(transfer, true));
        int committed = (int) resumed.getCommittedBytes();
        OpenUpload second = OpenUpload.begin(
                as(ALICE), header.toBuilder().setOffset(committed).build());
        second.send(Arrays.copyOfRange(ours, committed, PART));

        lost.send(Arrays.copyOfRange(theirs, PART, theirs.length));
        assertFails(Status.Code.FAILED_PRECONDITION, "ESTALE", lost::complete);
        assertEquals(List.of(), list("/", true));
        second.send(Arrays.copyOfRange(ours, PART, ours.length));

        assertEquals(ours.length, second.complete().getSize());
        System.arraycopy(theirs, 0, ours, 0, committed);
        assertFile(ours);
    }

    /** Waits until the first client's bytes are being written. */
    private void awaitBusy() {
        while (true) {
            try {
                as(ALICE).resumeTransfer(resume(transfer, false));
            } catch (io.grpc.StatusRuntimeException e) {
                assertEquals(Status.Code.FAILED_PRECONDITION, e.getStatus().getCode(), e.toString());
                return;
            }
        }
    }

    private void assertFile(byte[] expected) {
        assertArrayEquals(
                expected, download(as(ALICE), DownloadRequest.newBuilder().setPath(bytes("/f"))));
        assertEquals(
                0,
                as("0:0")
                        .listTransfers(ListTransfersRequest.getDefaultInstance())
                        .getTransfersCount());
    }
}
