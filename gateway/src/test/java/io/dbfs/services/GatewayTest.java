package io.dbfs.services;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import io.dbfs.files.BeginTransferRequest;
import io.dbfs.files.DownloadRequest;
import io.dbfs.files.FileInfo;
import io.dbfs.files.FileType;
import io.dbfs.files.ListTransfersRequest;
import io.dbfs.files.TagChange;
import io.dbfs.files.Transfer;
import io.dbfs.files.UploadHeader;
import io.dbfs.files.WriteRange;
import io.grpc.Status;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The file services as a program in any language uses them. */
@Timeout(120)
final class GatewayTest extends GatewaySystem {
    @Test
    void anUploadedFileIsThereWithItsBytesOwnerAndMode() {
        byte[] bytes = random(3_000_000);

        FileInfo uploaded = upload(
                as(ALICE),
                destination("/d/e/f")
                        .setMakeDirectories(true)
                        .setMode(0640)
                        .setSize(bytes.length)
                        .setSha256(sha256(bytes)),
                bytes);

        assertEquals(bytes.length, uploaded.getSize());
        FileInfo found = as(ALICE).stat(path("/d/e/f"));
        assertEquals(uploaded.getInode(), found.getInode());
        assertEquals(0640, found.getMode());
        assertEquals(1000, found.getUid());
        assertEquals(100, found.getGid());
        assertArrayEquals(
                bytes, download(as(ALICE), DownloadRequest.newBuilder().setPath(bytes("/d/e/f"))));
        assertArrayEquals(
                java.util.Arrays.copyOfRange(bytes, 1_000_001, 1_500_001),
                download(
                        as(ALICE),
                        DownloadRequest.newBuilder()
                                .setPath(bytes("/d/e/f"))
                                .setOffset(1_000_001)
                                .setLength(500_000)));
        assertFails(
                Status.Code.PERMISSION_DENIED,
                "EACCES",
                () -> download(as(BOB), DownloadRequest.newBuilder().setPath(bytes("/d/e/f"))));
    }

    @Test
    void aFileIsReplacedInOneStepAndOnlyWhereThatIsAskedFor() {
        upload(as(ALICE), destination("/f"), "first".getBytes(StandardCharsets.UTF_8));
        long before = as(ALICE).stat(path("/f")).getInode();

        assertFails(
                Status.Code.ALREADY_EXISTS,
                "EEXIST",
                () -> upload(
                        as(ALICE), destination("/f").setNoReplace(true), "second".getBytes(StandardCharsets.UTF_8)));
        // Another user's file in a directory with the sticky bit.
        assertFails(
                Status.Code.PERMISSION_DENIED,
                "EPERM",
                () -> upload(as(BOB), destination("/f"), "x".getBytes(StandardCharsets.UTF_8)));
        upload(as(ALICE), destination("/f"), "third".getBytes(StandardCharsets.UTF_8));

        FileInfo after = as(ALICE).stat(path("/f"));
        assertEquals(5, after.getSize());
        assertEquals(false, after.getInode() == before);
        assertEquals(List.of("/f"), list("/", true));
    }

    @Test
    void nothingIsVisibleOfAnUploadThatIsNotWhatWasAnnounced() {
        byte[] bytes = random(100_000);

        assertFails(
                Status.Code.DATA_LOSS,
                "EBADMSG",
                () -> upload(as(ALICE), destination("/f").setSha256(sha256(random(5))), bytes));
        assertFails(
                Status.Code.DATA_LOSS,
                "EBADMSG",
                () -> upload(as(ALICE), destination("/f").setSize(99_999), bytes));
        assertFails(
                Status.Code.DATA_LOSS,
                "EBADMSG",
                () -> upload(as(ALICE), destination("/f").setSize(100_001), bytes));

        assertEquals(List.of(), list("/", true));
    }

    @Test
    void aTransferContinuesAtAnotherGateway() throws IOException {
        byte[] bytes = random(2_500_000);
        Transfer transfer = as(ALICE)
                .beginTransfer(BeginTransferRequest.newBuilder()
                        .setDestination(destination("/large").setSha256(sha256(bytes)))
                        .build());
        UploadHeader.Builder part = UploadHeader.newBuilder().setTransferId(transfer.getId());
        send(as(ALICE), part.setPartial(true).build(), java.util.Arrays.copyOf(bytes, 1_200_000));
        assertEquals(List.of(), list("/", true));

        gateway.close();
        gateway = newGateway();

        assertEquals(1_200_000, as(ALICE).transferStatus(request(transfer)).getCommittedBytes());
        assertFails(
                Status.Code.FAILED_PRECONDITION,
                "ESTALE",
                () -> send(as(ALICE), part.setOffset(1_200_000).build(), new byte[1]));
        Transfer found = as(ALICE).resumeTransfer(resume(transfer, false));
        assertEquals(1_200_000, found.getCommittedBytes());
        assertEquals(transfer.getBegunNanos(), found.getBegunNanos());
        assertFails(
                Status.Code.OUT_OF_RANGE,
                "ESPIPE",
                () -> send(as(ALICE), part.setOffset(5).build(), new byte[1]));
        assertFails(Status.Code.NOT_FOUND, "ENOENT", () -> as(BOB).transferStatus(request(transfer)));
        FileInfo info = send(
                as(ALICE),
                part.setOffset(found.getCommittedBytes()).setPartial(false).build(),
                java.util.Arrays.copyOfRange(bytes, 1_200_000, bytes.length));

        assertEquals(bytes.length, info.getSize());
        assertArrayEquals(
                bytes, download(as(ALICE), DownloadRequest.newBuilder().setPath(bytes("/large"))));
        assertEquals(
                0,
                as("0:0")
                        .listTransfers(ListTransfersRequest.getDefaultInstance())
                        .getTransfersCount());
        assertFails(Status.Code.NOT_FOUND, "ENOENT", () -> as(ALICE).transferStatus(request(transfer)));
    }

    @Test
    void aCancelledTransferIsGone() {
        Transfer transfer = as(ALICE)
                .beginTransfer(BeginTransferRequest.newBuilder()
                        .setDestination(destination("/f"))
                        .build());
        assertEquals(
                1,
                as(ALICE)
                        .listTransfers(ListTransfersRequest.getDefaultInstance())
                        .getTransfersCount());
        assertEquals(
                0,
                as(BOB).listTransfers(ListTransfersRequest.getDefaultInstance()).getTransfersCount());

        as(BOB).cancelTransfer(request(transfer));
        assertEquals(
                1,
                as(ALICE)
                        .listTransfers(ListTransfersRequest.getDefaultInstance())
                        .getTransfersCount());
        as(ALICE).cancelTransfer(request(transfer));
        as(ALICE).cancelTransfer(request(transfer));

        assertEquals(
                0,
                as(ALICE)
                        .listTransfers(ListTransfersRequest.getDefaultInstance())
                        .getTransfersCount());
    }

    @Test
    void aTreeIsListedAndDeleted() {
        for (int i = 0; i < 30; i++) {
            upload(as(ALICE), destination("/t/d" + i % 3 + "/f" + i).setMakeDirectories(true), new byte[] {1});
        }
        assertEquals(3, list("/t", false).size());
        assertEquals(33, list("/t", true).size());

        assertFails(Status.Code.FAILED_PRECONDITION, "ENOTEMPTY", () -> delete(ALICE, "/t", false));
        assertFails(Status.Code.PERMISSION_DENIED, "EPERM", () -> delete(BOB, "/t", true));
        assertEquals(34, delete(ALICE, "/t", true));
        assertFails(Status.Code.NOT_FOUND, "ENOENT", () -> delete(ALICE, "/t", true));
    }

    @Test
    void aDirectoryIsMadeWithThoseAboveIt() {
        FileInfo made = as(ALICE).makeDirectory(directory("/a/b/c"));

        assertEquals(FileType.DIRECTORY, made.getType());
        assertEquals(1000, made.getUid());
        assertEquals(
                made.getInode(), as(ALICE).makeDirectory(directory("/a/b/c")).getInode());
        assertFails(Status.Code.PERMISSION_DENIED, "EACCES", () -> as(BOB).makeDirectory(directory("/a/d")));
        upload(as(ALICE), destination("/f"), new byte[1]);
        assertFails(Status.Code.ALREADY_EXISTS, "EEXIST", () -> as(ALICE).makeDirectory(directory("/f")));
    }

    @Test
    void aFileIsUpdatedInPlace() {
        upload(as(ALICE), destination("/f"), "0123456789".getBytes(StandardCharsets.UTF_8));

        update(
                as(ALICE),
                "/f",
                change -> change.setWrite(WriteRange.newBuilder().setOffset(3).setData(bytes("abc"))));
        update(as(ALICE), "/f", change -> change.setAppend(bytes("end")));
        update(as(ALICE), "/f", change -> change.setTruncate(12));
        FileInfo tagged = update(
                as(ALICE),
                "/f",
                change -> change.setTags(
                        TagChange.newBuilder().putTags("colour", bytes("blue")).putTags("none", ByteString.EMPTY)));
        update(as(ALICE), "/f", change -> change.setRename(bytes("/g")));

        assertEquals(bytes("blue"), tagged.getTagsOrThrow("colour"));
        assertEquals(1, as(ALICE).stat(path("/g")).getTagsCount());
        assertEquals(
                "012abc6789en",
                new String(
                        download(as(ALICE), DownloadRequest.newBuilder().setPath(bytes("/g"))),
                        StandardCharsets.UTF_8));
        assertFails(
                Status.Code.PERMISSION_DENIED, "EACCES", () -> update(as(BOB), "/g", change -> change.setTruncate(0)));
    }

    @Test
    void aDownloadAfterAChangeNeverSeesOldBytes() {
        byte[] bytes = random(300_000);
        upload(as(ALICE), destination("/f"), bytes);
        for (int round = 0; round < 50; round++) {
            DownloadRequest.Builder request = DownloadRequest.newBuilder().setPath(bytes("/f"));
            assertArrayEquals(bytes, download(as(ALICE), request));
            assertArrayEquals(bytes, download(as(ALICE), request));
            byte[] changed = {(byte) round, 7, 7};
            int offset = round * 5000;
            System.arraycopy(changed, 0, bytes, offset, changed.length);
            update(
                    as(ALICE),
                    "/f",
                    change -> change.setWrite(
                            WriteRange.newBuilder().setOffset(offset).setData(ByteString.copyFrom(changed))));
        }
    }
}
