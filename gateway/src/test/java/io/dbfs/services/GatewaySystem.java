package io.dbfs.services;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.protobuf.ByteString;
import io.dbfs.cluster.node.MemoryCluster;
import io.dbfs.files.DeleteRequest;
import io.dbfs.files.Destination;
import io.dbfs.files.DownloadMessage;
import io.dbfs.files.DownloadRequest;
import io.dbfs.files.FileInfo;
import io.dbfs.files.FilesGrpc;
import io.dbfs.files.ListPart;
import io.dbfs.files.ListRequest;
import io.dbfs.files.MakeDirectoryRequest;
import io.dbfs.files.ResumeTransferRequest;
import io.dbfs.files.StatRequest;
import io.dbfs.files.Transfer;
import io.dbfs.files.TransferRequest;
import io.dbfs.files.UpdateRequest;
import io.dbfs.files.UploadHeader;
import io.dbfs.files.UploadMessage;
import io.dbfs.rpc.RefusedCalls;
import io.dbfs.services.file.Digests;
import io.dbfs.supernode.MemorySupernode;
import io.dbfs.supernode.SupernodeServer;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.StreamObserver;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** An in-memory system with a gateway, and the calls of a program in any language. */
abstract class GatewaySystem {
    static final int DEADLINE_SECONDS = 60;
    static final String ALICE = "1000:100";
    static final String BOB = "2000:200";

    @TempDir
    Path services;

    final List<AutoCloseable> closed = new ArrayList<>();
    String supernode = "";
    Gateway gateway;

    @BeforeEach
    void start() throws IOException {
        SupernodeServer server = startSupernode();
        closed.add(0, server);
        supernode = server.address();
        closed.add(0, MemoryCluster.start("local", 3, List.of(supernode)));
        gateway = newGateway();
        update(as("0:0"), "/", change -> change.setMode(01777));
    }

    SupernodeServer startSupernode() throws IOException {
        return MemorySupernode.start("127.0.0.1:0");
    }

    Gateway newGateway() throws IOException {
        return newGateway(GatewayConfig.DEFAULT_RUNNING_MAX, GatewayConfig.DEFAULT_WAITING_MAX);
    }

    Gateway newGateway(int runningMax, int waitingMax) throws IOException {
        GatewayConfig config = config(runningMax, waitingMax);
        return closed(Gateway.start(config));
    }

    /** A gateway whose clients must not be slow for longer while others wait. */
    Gateway newGateway(int runningMax, int waitingMax, Duration stallTimeout) throws IOException {
        GatewayConfig config = config(runningMax, waitingMax);
        return closed(Gateway.start(config, new GatewayServices(config, stallTimeout), RefusedCalls.IGNORED));
    }

    /** Returns the operations and the filesystem of another gateway. */
    Backend newBackend() {
        GatewayServices other = new GatewayServices(GatewayConfig.of("127.0.0.1:0", List.of(supernode), "localhost"));
        closed.add(0, other);
        return other.backend();
    }

    private Gateway closed(Gateway started) {
        closed.add(0, started);
        return started;
    }

    /** Waits until the gateway has so many requests. */
    void awaitRequests(int running, int waiting) {
        while (gateway.admission().running() != running || gateway.admission().waiting() != waiting) {
            Thread.onSpinWait();
        }
    }

    private GatewayConfig config(int runningMax, int waitingMax) {
        GatewayConfig defaults = GatewayConfig.of("127.0.0.1:0", List.of(supernode), "localhost");
        return new GatewayConfig(
                defaults.bindAddress(),
                defaults.supernodes(),
                defaults.host(),
                defaults.messageBytes(),
                defaults.transferLifetime(),
                runningMax,
                waitingMax,
                defaults.streams(),
                defaults.fetchParallel(),
                defaults.downloadCacheBytes(),
                services,
                defaults.security());
    }

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable one : closed) {
            one.close();
        }
    }

    static MakeDirectoryRequest directory(String path) {
        return MakeDirectoryRequest.newBuilder().setPath(bytes(path)).build();
    }

    static StreamObserver<FileInfo> observer(CompletableFuture<FileInfo> reply) {
        return new StreamObserver<>() {
            @Override
            public void onNext(FileInfo info) {
                reply.complete(info);
            }

            @Override
            public void onError(Throwable failure) {
                reply.completeExceptionally(failure);
            }

            @Override
            public void onCompleted() {
                // The reply came before.
            }
        };
    }

    FilesGrpc.FilesBlockingStub as(String user) {
        return FilesGrpc.newBlockingStub(channel())
                .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers(user)))
                .withDeadlineAfter(DEADLINE_SECONDS, TimeUnit.SECONDS);
    }

    ManagedChannel channel() {
        ManagedChannel channel = NettyChannelBuilder.forAddress("127.0.0.1", gateway.port())
                .usePlaintext()
                .build();
        closed.add(0, channel::shutdownNow);
        return channel;
    }

    static Metadata headers(String user) {
        Metadata headers = new Metadata();
        headers.put(CallerIdentity.HEADER, user);
        return headers;
    }

    static Destination.Builder destination(String path) {
        return Destination.newBuilder().setPath(bytes(path));
    }

    static FileInfo upload(FilesGrpc.FilesBlockingStub user, Destination.Builder destination, byte[] bytes) {
        return send(user, UploadHeader.newBuilder().setDestination(destination).build(), bytes);
    }

    static FileInfo send(FilesGrpc.FilesBlockingStub user, UploadHeader header, byte[] bytes) {
        CompletableFuture<FileInfo> reply = new CompletableFuture<>();
        StreamObserver<UploadMessage> call = FilesGrpc.newStub(user.getChannel())
                .withDeadlineAfter(DEADLINE_SECONDS, TimeUnit.SECONDS)
                .upload(observer(reply));
        call.onNext(UploadMessage.newBuilder().setHeader(header).build());
        for (int at = 0; at < bytes.length && !reply.isDone(); at += 100_000) {
            call.onNext(UploadMessage.newBuilder()
                    .setData(ByteString.copyFrom(bytes, at, Math.min(100_000, bytes.length - at)))
                    .build());
        }
        call.onCompleted();
        try {
            return reply.join();
        } catch (CompletionException e) {
            throw (StatusRuntimeException) Objects.requireNonNull(e.getCause());
        }
    }

    static byte[] download(FilesGrpc.FilesBlockingStub user, DownloadRequest.Builder request) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        Iterator<DownloadMessage> messages = user.download(request.build());
        while (messages.hasNext()) {
            bytes.writeBytes(messages.next().getData().toByteArray());
        }
        return bytes.toByteArray();
    }

    List<String> list(String directory, boolean recursive) {
        List<String> found = new ArrayList<>();
        Iterator<ListPart> parts = as(ALICE)
                .list(ListRequest.newBuilder()
                        .setPath(bytes(directory))
                        .setRecursive(recursive)
                        .build());
        while (parts.hasNext()) {
            parts.next()
                    .getEntriesList()
                    .forEach(entry -> found.add(entry.getPath().toStringUtf8()));
        }
        return found;
    }

    long delete(String user, String path, boolean recursive) {
        return as(user).delete(DeleteRequest.newBuilder()
                        .setPath(bytes(path))
                        .setRecursive(recursive)
                        .build())
                .getDeleted();
    }

    static FileInfo update(
            FilesGrpc.FilesBlockingStub user, String path, java.util.function.Consumer<UpdateRequest.Builder> change) {
        UpdateRequest.Builder request = UpdateRequest.newBuilder().setPath(bytes(path));
        change.accept(request);
        return user.update(request.build());
    }

    static void assertFails(Status.Code code, String reason, org.junit.jupiter.api.function.Executable call) {
        StatusRuntimeException failure = assertThrows(StatusRuntimeException.class, call);
        assertEquals(code, failure.getStatus().getCode(), failure.toString());
        assertEquals(reason, Objects.requireNonNull(failure.getTrailers()).get(Failures.REASON));
    }

    static StatRequest path(String path) {
        return StatRequest.newBuilder().setPath(bytes(path)).build();
    }

    static TransferRequest request(Transfer transfer) {
        return TransferRequest.newBuilder().setId(transfer.getId()).build();
    }

    static ResumeTransferRequest resume(Transfer transfer, boolean own) {
        return ResumeTransferRequest.newBuilder()
                .setId(transfer.getId())
                .setOwn(own)
                .build();
    }

    static ByteString bytes(String text) {
        return ByteString.copyFromUtf8(text);
    }

    static ByteString sha256(byte[] bytes) {
        return ByteString.copyFrom(Digests.sha256().digest(bytes));
    }

    static byte[] random(int count) {
        byte[] bytes = new byte[count];
        new SplittableRandom(count).nextBytes(bytes);
        return bytes;
    }
}
