package io.dbfs.services;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.files.DownloadMessage;
import io.dbfs.files.DownloadRequest;
import io.dbfs.files.FilesGrpc;
import io.grpc.ManagedChannel;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import io.grpc.stub.MetadataUtils;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What a gateway holds for 500 transfers at once, whatever their clients do. */
@Timeout(180)
final class GatewayMemoryTest extends GatewaySystem {
    private static final int RUNNING = 16;
    private static final int UNREAD = 200;
    private static final int SLOW = 100;
    private static final int FAST = 200;
    private static final int FAST_BYTES = 300_000;
    /** A call's own share, and a frame's. */
    private static final int OVERHEAD_BYTES = 8 << 10;

    @Test
    void fiveHundredTransfersAtOnceCostAMessageForEachThatIsServed() throws IOException {
        upload(as(ALICE), destination("/large"), random(20_000_000));
        gateway = newGateway(RUNNING, 1000);
        ManagedChannel bad = channel();
        FilesGrpc.FilesStub alice =
                FilesGrpc.newStub(bad).withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers(ALICE)));
        for (int i = 0; i < UNREAD; i++) {
            alice.download(DownloadRequest.newBuilder().setPath(bytes("/large")).build(), new Unread());
        }
        // Two slots are reserved for other users.
        awaitRequests(RUNNING - 2, UNREAD - RUNNING + 2);
        FilesGrpc.FilesBlockingStub slow = FilesGrpc.newBlockingStub(channel())
                .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers(ALICE)));
        List<OpenUpload> slowUploads = new ArrayList<>();
        for (int i = 0; i < SLOW; i++) {
            OpenUpload upload = OpenUpload.begin(slow, destination("/slow" + i));
            upload.send(new byte[1]);
            slowUploads.add(upload);
        }
        OpenUpload held = OpenUpload.begin(as(BOB), destination("/held"));
        awaitRequests(RUNNING - 1, UNREAD + SLOW - RUNNING + 2);
        List<OpenUpload> fast = new ArrayList<>();
        FilesGrpc.FilesBlockingStub bob = as(BOB);
        for (int i = 0; i < FAST; i++) {
            OpenUpload upload = OpenUpload.begin(bob, destination("/fast" + i));
            upload.send(random(FAST_BYTES));
            upload.call().onCompleted();
            fast.add(upload);
        }
        awaitRequests(RUNNING - 1, UNREAD + SLOW + FAST - RUNNING + 2);

        assertBounded();
        bad.shutdownNow();
        held.complete();
        for (OpenUpload upload : slowUploads) {
            upload.call().onCompleted();
        }
        for (OpenUpload upload : fast) {
            assertEquals(FAST_BYTES, upload.end().getSize());
            assertBounded();
        }
        for (OpenUpload upload : slowUploads) {
            assertEquals(1, upload.end().getSize());
        }
        awaitRequests(0, 0);
    }

    private void assertBounded() {
        long bytesMax =
                (long) RUNNING * GatewayConfig.DEFAULT_MESSAGE_BYTES + (long) (UNREAD + SLOW + FAST) * OVERHEAD_BYTES;
        long held = gateway.callBytes();
        assertTrue(held <= bytesMax, held + " bytes held (expected: <= " + bytesMax + ")");
        assertTrue(gateway.admission().running() <= RUNNING);
    }

    /** A client that never asks for a message. */
    private static final class Unread implements ClientResponseObserver<DownloadRequest, DownloadMessage> {
        @Override
        public void beforeStart(ClientCallStreamObserver<DownloadRequest> call) {
            call.disableAutoRequestWithInitial(0);
        }

        @Override
        public void onNext(DownloadMessage message) {
            throw new AssertionError("a message that was not asked for");
        }

        @Override
        public void onError(Throwable failure) {
            // The test disconnects it.
        }

        @Override
        public void onCompleted() {
            throw new AssertionError("the end of a download that was not read");
        }
    }
}
