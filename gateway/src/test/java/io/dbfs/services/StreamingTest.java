package io.dbfs.services;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import io.dbfs.client.DbfsFileSystem;
import io.dbfs.client.MountConfig;
import io.dbfs.cluster.node.MemoryCluster;
import io.dbfs.files.FileInfo;
import io.dbfs.files.FilesGrpc;
import io.dbfs.files.UploadHeader;
import io.dbfs.files.UploadMessage;
import io.dbfs.services.file.Destination;
import io.dbfs.services.file.Download;
import io.dbfs.services.file.DownloadCache;
import io.dbfs.services.file.FileStore;
import io.dbfs.services.file.Upload;
import io.dbfs.services.file.Uploads;
import io.dbfs.services.path.FilePath;
import io.dbfs.services.path.ServiceUser;
import io.dbfs.supernode.MemorySupernode;
import io.dbfs.supernode.SupernodeServer;
import io.grpc.ManagedChannel;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** When bytes are passed on: as they arrive, or all at once. */
@Timeout(120)
final class StreamingTest {
    private static final int NODES = 3;
    private static final int REPLICAS = 2;
    private static final int PIECE_BYTES = 1 << 20;
    /** Several chunks. */
    private static final byte[] BYTES = GatewaySystem.random(5 * PIECE_BYTES);

    private static final FilePath PATH = FilePath.parse(GatewaySystem.bytes("/f"));

    private SupernodeServer supernode;
    private MemoryCluster cluster;

    @BeforeEach
    void start() throws IOException {
        supernode = MemorySupernode.start("127.0.0.1:0");
        cluster = MemoryCluster.start("local", NODES, List.of(supernode.address()));
    }

    @AfterEach
    void stop() throws Exception {
        cluster.close();
        supernode.close();
    }

    @Test
    void theFirstChunkIsAtTwoNodesBeforeTheLastByteIsSent() throws IOException {
        try (Gateway gateway =
                Gateway.start(GatewayConfig.of("127.0.0.1:0", List.of(supernode.address()), "localhost"))) {
            ManagedChannel channel = NettyChannelBuilder.forAddress("127.0.0.1", gateway.port())
                    .usePlaintext()
                    .build();
            CompletableFuture<FileInfo> reply = new CompletableFuture<>();
            StreamObserver<UploadMessage> call = FilesGrpc.newStub(channel)
                    .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(GatewaySystem.headers("0:0")))
                    .upload(GatewaySystem.observer(reply));
            call.onNext(UploadMessage.newBuilder()
                    .setHeader(UploadHeader.newBuilder().setDestination(GatewaySystem.destination("/f")))
                    .build());
            int last = BYTES.length - 1;
            for (int at = 0; at < last; at += PIECE_BYTES) {
                call.onNext(data(at, Math.min(at + PIECE_BYTES, last)));
            }

            while (replicas() < REPLICAS && !reply.isDone()) {
                Thread.onSpinWait();
            }

            assertEquals(false, reply.isDone(), "the gateway replied before the last byte");
            call.onNext(data(last, BYTES.length));
            call.onCompleted();
            assertEquals(
                    BYTES.length, reply.orTimeout(60, TimeUnit.SECONDS).join().getSize());
            channel.shutdownNow();
        }
    }

    private static UploadMessage data(int from, int to) {
        return UploadMessage.newBuilder()
                .setData(ByteString.copyFrom(BYTES, from, to - from))
                .build();
    }

    /** Chunks at all nodes. */
    private int replicas() {
        AtomicInteger found = new AtomicInteger();
        for (int node = 1; node <= NODES; node++) {
            cluster.store(node).scan(chunk -> found.incrementAndGet());
        }
        return found.get();
    }

    @Test
    void withoutStreamingNodesGetNothingBeforeTheLastByte() {
        try (DbfsFileSystem fileSystem =
                DbfsFileSystem.connect(MountConfig.of(List.of(supernode.address()), "test", "elsewhere", "test"))) {
            FileStore files = new FileStore(fileSystem, new DownloadCache(0), false);
            Destination destination = new Destination(
                    PATH,
                    true,
                    false,
                    OptionalInt.empty(),
                    OptionalLong.of(1),
                    OptionalLong.of(BYTES.length),
                    Optional.of(GatewaySystem.sha256(BYTES)),
                    false,
                    Optional.empty());
            try (Upload upload = new Uploads(files).begin(ServiceUser.ROOT, destination)) {
                upload.write(ByteString.copyFrom(BYTES));
                assertEquals(0, replicas());
                assertEquals(1, upload.complete().mtimeNanos());
            }
            assertArrayEquals(BYTES, download(files));
        }
    }

    private static byte[] download(FileStore files) {
        ByteString all = ByteString.EMPTY;
        try (Download file = files.download(ServiceUser.ROOT, PATH)) {
            for (ByteString part = file.read(0, PIECE_BYTES);
                    !part.isEmpty();
                    part = file.read(all.size(), PIECE_BYTES)) {
                all = all.concat(part);
            }
        }
        return all.toByteArray();
    }
}
