package io.dbfs.services;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import com.google.protobuf.BytesValue;
import io.dbfs.files.FileInfo;
import io.dbfs.files.FileType;
import io.dbfs.files.FilesGrpc;
import io.dbfs.files.UploadHeader;
import io.dbfs.files.UploadMessage;
import io.grpc.CallOptions;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.reflection.v1.ServerReflectionGrpc;
import io.grpc.reflection.v1.ServerReflectionRequest;
import io.grpc.reflection.v1.ServerReflectionResponse;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.jar.JarOutputStream;
import java.util.zip.ZipEntry;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What a gateway refuses, how it bounds its work, and what can be added to it. */
@Timeout(120)
final class GatewayLimitsTest extends GatewaySystem {
    @Test
    void aJarAddsAService() throws IOException {
        try (JarOutputStream jar = new JarOutputStream(Files.newOutputStream(services.resolve("digest.jar")))) {
            jar.putNextEntry(new ZipEntry("META-INF/services/" + FileService.class.getName()));
            jar.write(DigestService.class.getName().getBytes(StandardCharsets.UTF_8));
        }
        gateway = newGateway();
        byte[] bytes = random(200_000);
        upload(as(ALICE), destination("/f").setMode(0600), bytes);

        assertEquals(sha256(bytes), digest(ALICE, "/f"));
        assertFails(Status.Code.PERMISSION_DENIED, "EACCES", () -> digest(BOB, "/f"));
    }

    @Test
    void healthAndReflectionAreServed() {
        assertEquals(
                HealthCheckResponse.ServingStatus.SERVING,
                HealthGrpc.newBlockingStub(channel())
                        .check(HealthCheckRequest.getDefaultInstance())
                        .getStatus());
        List<String> names = new ArrayList<>();
        CompletableFuture<Void> listed = new CompletableFuture<>();
        StreamObserver<ServerReflectionRequest> call = ServerReflectionGrpc.newStub(channel())
                .serverReflectionInfo(new StreamObserver<>() {
                    @Override
                    public void onNext(ServerReflectionResponse reply) {
                        reply.getListServicesResponse()
                                .getServiceList()
                                .forEach(service -> names.add(service.getName()));
                        listed.complete(null);
                    }

                    @Override
                    public void onError(Throwable failure) {
                        listed.completeExceptionally(failure);
                    }

                    @Override
                    public void onCompleted() {
                        // The reply came before.
                    }
                });
        call.onNext(ServerReflectionRequest.newBuilder().setListServices("").build());
        listed.orTimeout(DEADLINE_SECONDS, TimeUnit.SECONDS).join();
        call.onCompleted();
        assertTrue(names.contains("dbfs.files.v1.Files"), names.toString());
    }

    @Test
    void aFullGatewayRefusesAndSaysWhenToComeBack() throws IOException {
        gateway = newGateway(1, 0);
        CompletableFuture<FileInfo> held = new CompletableFuture<>();
        Optional<StatusRuntimeException> refused = Optional.empty();
        while (refused.isEmpty()) {
            // It is refused itself while the gateway serves one of the others.
            held = new CompletableFuture<>();
            StreamObserver<UploadMessage> call =
                    FilesGrpc.newStub(as(ALICE).getChannel()).upload(observer(held));
            call.onNext(UploadMessage.newBuilder()
                    .setHeader(UploadHeader.newBuilder().setDestination(destination("/held")))
                    .build());
            refused = refusalDuring(held);
            call.onCompleted();
        }
        assertEquals("1000", Objects.requireNonNull(refused.get().getTrailers()).get(Failures.RETRY_MILLIS));

        assertEquals(
                0, held.orTimeout(DEADLINE_SECONDS, TimeUnit.SECONDS).join().getSize());
        assertTrue(list("/", true).contains("/held"));
    }

    /** The refusal of an upload while another one is served; empty if that one has ended. */
    private Optional<StatusRuntimeException> refusalDuring(CompletableFuture<FileInfo> held) {
        while (!held.isDone()) {
            try {
                upload(as(BOB), destination("/next"), new byte[] {1});
            } catch (StatusRuntimeException e) {
                assertEquals(Status.Code.RESOURCE_EXHAUSTED, e.getStatus().getCode(), e.toString());
                return Optional.of(e);
            }
        }
        return Optional.empty();
    }

    @Test
    void manyUploadsAtOnceTakeTheirTurns() throws IOException {
        gateway = newGateway(3, 600);
        byte[] bytes = random(50_000);
        FilesGrpc.FilesStub stub = FilesGrpc.newStub(as(ALICE).getChannel());
        List<CompletableFuture<FileInfo>> replies = new ArrayList<>();
        for (int i = 0; i < 300; i++) {
            CompletableFuture<FileInfo> reply = new CompletableFuture<>();
            StreamObserver<UploadMessage> call = stub.upload(observer(reply));
            call.onNext(UploadMessage.newBuilder()
                    .setHeader(UploadHeader.newBuilder().setDestination(destination("/f" + i)))
                    .build());
            call.onNext(UploadMessage.newBuilder()
                    .setData(ByteString.copyFrom(bytes))
                    .build());
            call.onCompleted();
            replies.add(reply);
        }
        replies.forEach(reply -> assertEquals(
                bytes.length,
                reply.orTimeout(DEADLINE_SECONDS, TimeUnit.SECONDS).join().getSize()));
        assertEquals(300, list("/", false).size());
    }

    @Test
    void badInputIsRefusedWithItsReason() {
        assertFails(Status.Code.INVALID_ARGUMENT, "EINVAL", () -> as(ALICE).stat(path("f")));
        assertFails(Status.Code.INVALID_ARGUMENT, "EINVAL", () -> as(ALICE).stat(path("/a/../f")));
        assertFails(
                Status.Code.INVALID_ARGUMENT, "ENAMETOOLONG", () -> as(ALICE).stat(path("/" + "x".repeat(256))));
        assertFails(Status.Code.INVALID_ARGUMENT, "EINVAL", () -> as("x").stat(path("/")));
        assertFails(Status.Code.NOT_FOUND, "ENOENT", () -> as(ALICE).stat(path("/missing/f")));
        assertFails(Status.Code.FAILED_PRECONDITION, "EISDIR", () -> upload(as(ALICE), destination("/"), new byte[1]));
        assertFails(
                Status.Code.INVALID_ARGUMENT,
                "EINVAL",
                () -> send(as(ALICE), UploadHeader.newBuilder().setPartial(true).build(), new byte[0]));
        assertFails(Status.Code.INVALID_ARGUMENT, "EINVAL", () -> update(as(ALICE), "/", change -> {}));
        assertEquals(FileType.DIRECTORY, as(ALICE).stat(path("/")).getType());
    }

    private ByteString digest(String user, String path) {
        return ClientCalls.blockingUnaryCall(
                        as(user).getChannel(),
                        DigestService.SHA256,
                        CallOptions.DEFAULT.withDeadlineAfter(DEADLINE_SECONDS, TimeUnit.SECONDS),
                        BytesValue.of(bytes(path)))
                .getValue();
    }
}
