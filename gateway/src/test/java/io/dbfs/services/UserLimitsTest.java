package io.dbfs.services;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.files.BeginTransferRequest;
import io.dbfs.files.DownloadRequest;
import io.dbfs.files.FileInfo;
import io.dbfs.files.FilesGrpc;
import io.dbfs.files.ResumeTransferRequest;
import io.dbfs.files.StatRequest;
import io.dbfs.files.TagChange;
import io.dbfs.files.Transfer;
import io.dbfs.files.UpdateRequest;
import io.dbfs.files.UploadMessage;
import io.dbfs.files.WriteRange;
import io.dbfs.rpc.Overload;
import io.dbfs.rpc.RpcServer;
import io.dbfs.services.client.FilesClient;
import io.dbfs.services.client.UploadSource;
import io.dbfs.services.file.Listing;
import io.dbfs.services.file.Messages;
import io.dbfs.services.file.TransferState;
import io.dbfs.services.file.Transfers;
import io.dbfs.services.path.FilePath;
import io.dbfs.services.path.ServiceUser;
import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The limits of one request and of one user. */
@Timeout(120)
final class UserLimitsTest extends GatewaySystem {
    @Test
    void numbersAndListsBeyondTheirLimitsAreRefusedWithoutAnEffect() {
        FilesGrpc.FilesBlockingStub alice = as(ALICE);
        upload(alice, destination("/f"), new byte[10]);
        DownloadRequest download =
                DownloadRequest.newBuilder().setPath(bytes("/f")).build();
        WriteRange overflowing = WriteRange.newBuilder()
                .setOffset(Long.MAX_VALUE)
                .setData(bytes("ab"))
                .build();
        TagChange.Builder tags = TagChange.newBuilder();
        for (int i = 0; i <= 1000; i++) {
            tags.putTags("t" + i, bytes("v"));
        }

        assertFails(
                Status.Code.INVALID_ARGUMENT,
                "EINVAL",
                () -> download(alice, download.toBuilder().setOffset(-1)));
        assertFails(
                Status.Code.INVALID_ARGUMENT,
                "EINVAL",
                () -> download(alice, download.toBuilder().setLength(-1)));
        assertFails(
                Status.Code.INVALID_ARGUMENT, "EINVAL", () -> update(alice, "/f", change -> change.setTruncate(-1)));
        assertFails(Status.Code.INVALID_ARGUMENT, "EINVAL", () -> update(alice, "/f", change -> change.setMode(-1)));
        assertFails(
                Status.Code.RESOURCE_EXHAUSTED,
                "EFBIG",
                () -> update(alice, "/f", change -> change.setWrite(overflowing)));
        assertFails(Status.Code.INVALID_ARGUMENT, "E2BIG", () -> update(alice, "/f", change -> change.setTags(tags)));
        assertFails(
                Status.Code.INVALID_ARGUMENT,
                "EINVAL",
                () -> upload(alice, destination("/f").setSize(-1), new byte[1]));

        assertEquals(
                0,
                download(alice, download.toBuilder().setOffset(Long.MAX_VALUE).setLength(Long.MAX_VALUE)).length);
        FileInfo after = alice.stat(path("/f"));
        assertEquals(List.of(10L, 0644, 0), List.of(after.getSize(), after.getMode(), after.getTagsCount()));
    }

    @Test
    void unfinishedTransfersAreLimitedForEachUser() {
        ServiceUser alice = new ServiceUser(1000, 100, Set.of(100));
        var target = Messages.of(destination("/f").build());
        try (GatewayServices other =
                new GatewayServices(GatewayConfig.of("127.0.0.1:0", List.of(supernode), "localhost"))) {
            Backend backend = other.backend();
            Transfers transfers = new Transfers(backend.files(), backend.uploads(), Duration.ofDays(1), 2, () -> 0);
            TransferState first = transfers.begin(alice, target);
            transfers.begin(alice, target);

            assertEquals(
                    Errno.EDQUOT,
                    assertThrows(FsException.class, () -> transfers.begin(alice, target))
                            .errno());
            transfers.begin(new ServiceUser(2000, 200, Set.of(200)), target);
            transfers.cancel(alice, first.id());
            transfers.begin(alice, target);
            List<TransferState> listed = new ArrayList<>();
            transfers.list(alice, "", listed::add);
            assertEquals(2, listed.size());
        }
    }

    @Test
    void aTraversalStopsWhenItsCallIsCancelled() {
        upload(as(ALICE), destination("/f"), new byte[1]);
        Context.CancellableContext call = Context.current().withCancellation();
        try (GatewayServices other =
                        new GatewayServices(GatewayConfig.of("127.0.0.1:0", List.of(supernode), "localhost"));
                Listing listing =
                        new Listing(other.backend().files(), ServiceUser.ROOT, new FilePath(List.of()), true)) {
            call.cancel(null);

            assertEquals(
                    Errno.ECANCELED,
                    assertThrows(FsException.class, () -> call.call(listing::next))
                            .errno());
        }
    }

    @Test
    @Tag("slow")
    void uploadsThatExceedThePortsMemoryAreRefusedAndResumed() throws Exception {
        byte[] bytes = random(2 * GatewayConfig.MESSAGE_BYTES_MAX);
        ExecutorService threads = Executors.newCachedThreadPool();
        closed.add(0, threads::shutdownNow);
        FilesClient client = new FilesClient(
                List.of("127.0.0.1:" + gateway.port()), ALICE, Duration.ofMinutes(1), GatewayConfig.MESSAGE_BYTES_MAX);
        closed.add(0, client);
        UploadSource source = offset -> new ByteArrayInputStream(bytes, (int) offset, bytes.length - (int) offset);
        // An upload whose last reply is lost can confirm its result only if no other one has replaced its file.
        AtomicInteger files = new AtomicInteger();
        Callable<FileInfo> upload = () -> client.upload(
                source,
                destination("/f" + files.incrementAndGet())
                        .setSha256(sha256(bytes))
                        .build(),
                copied -> {});

        for (Future<FileInfo> sent : threads.invokeAll(Collections.nCopies(10, upload))) {
            assertEquals(bytes.length, sent.get().getSize());
        }
    }

    @Test
    void theClientRepeatsAnAppendThatAnOverloadedGatewayHasRefused() throws IOException {
        AtomicInteger attempts = new AtomicInteger();
        FilesGrpc.FilesImplBase overloaded = new FilesGrpc.FilesImplBase() {
            @Override
            public void stat(StatRequest request, StreamObserver<FileInfo> client) {
                client.onNext(FileInfo.getDefaultInstance());
                client.onCompleted();
            }

            @Override
            public void update(UpdateRequest request, StreamObserver<FileInfo> client) {
                if (attempts.incrementAndGet() == 1) {
                    client.onError(Overload.refusal("busy"));
                } else {
                    stat(StatRequest.getDefaultInstance(), client);
                }
            }
        };
        try (RpcServer server = RpcServer.start("127.0.0.1:0", List.of(overloaded.bindService()), Runnable::run);
                FilesClient client =
                        new FilesClient(List.of("127.0.0.1:" + server.port()), ALICE, Duration.ofMinutes(1))) {
            client.update(UpdateRequest.newBuilder()
                    .setPath(bytes("/f"))
                    .setAppend(bytes("a"))
                    .build());
        }

        assertEquals(2, attempts.get());
    }

    @Test
    void aRefusedUploadTakesItsTransferOverFromItsOwnUnfinishedCall() throws IOException {
        AtomicInteger calls = new AtomicInteger();
        AtomicInteger takeovers = new AtomicInteger();
        Transfer transfer = Transfer.newBuilder().setId("id").build();
        FilesGrpc.FilesImplBase slowToClose = new FilesGrpc.FilesImplBase() {
            @Override
            public void beginTransfer(BeginTransferRequest request, StreamObserver<Transfer> client) {
                client.onNext(transfer);
                client.onCompleted();
            }

            @Override
            public void resumeTransfer(ResumeTransferRequest request, StreamObserver<Transfer> client) {
                takeovers.addAndGet(request.getOwn() ? 1 : 0);
                client.onNext(transfer);
                client.onCompleted();
            }

            @Override
            public StreamObserver<UploadMessage> upload(StreamObserver<FileInfo> client) {
                if (calls.incrementAndGet() == 1) {
                    client.onError(Overload.refusal("busy"));
                } else if (takeovers.get() == 0) {
                    Metadata trailers = new Metadata();
                    trailers.put(Overload.REASON, "EBUSY");
                    client.onError(Status.FAILED_PRECONDITION.asRuntimeException(trailers));
                } else {
                    client.onNext(FileInfo.getDefaultInstance());
                    client.onCompleted();
                }
                return new StreamObserver<>() {
                    @Override
                    public void onNext(UploadMessage message) {}

                    @Override
                    public void onError(Throwable failure) {}

                    @Override
                    public void onCompleted() {}
                };
            }
        };
        try (RpcServer server = RpcServer.start("127.0.0.1:0", List.of(slowToClose.bindService()), Runnable::run);
                FilesClient client =
                        new FilesClient(List.of("127.0.0.1:" + server.port()), ALICE, Duration.ofMinutes(1))) {
            assertEquals(
                    FileInfo.getDefaultInstance(),
                    client.upload(
                            offset -> new ByteArrayInputStream(new byte[1]),
                            destination("/f").build(),
                            copied -> {}));
        }

        assertEquals(1, takeovers.get());
    }
}
