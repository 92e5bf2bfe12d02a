package io.dbfs.bench.component;

import io.dbfs.proto.ChunkReadRequest;
import io.dbfs.proto.ChunkWriteReply;
import io.dbfs.rpc.ClientNegotiator;
import io.dbfs.rpc.bulk.BlockChecksums;
import io.dbfs.rpc.bulk.ChunkWrite;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.Server;
import io.grpc.ServerServiceDefinition;
import io.grpc.StatusException;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.BlockingClientCall;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** Transfers the sample chunk by streams of gRPC, in messages as long as our frames. */
final class GrpcChunks implements AutoCloseable {
    private static final int READ_BYTES = 1 << 20;
    /** The best for gRPC of 256 KiB to 16 MiB: with more, Netty allocates and frees direct memory for every chunk. */
    private static final int WINDOW_BYTES = 1 << 20;

    private static final CallOptions OPTIONS = CallOptions.DEFAULT.withOnReadyThreshold(WINDOW_BYTES);
    private static final String SERVICE = "Chunks";
    private static final long CLOSE_SECONDS = 5;

    private final SampleChunk chunk;
    private final MethodDescriptor<ByteBuffer, ChunkWriteReply> write;
    private final MethodDescriptor<ChunkReadRequest, ByteBuffer> read;
    private final Server server;
    private final ManagedChannel channel;

    GrpcChunks(SampleChunk chunk, Ends ends) throws IOException {
        this.chunk = chunk;
        write = MethodDescriptor.newBuilder(
                        new PieceMarshaller(chunk), ProtoUtils.marshaller(ChunkWriteReply.getDefaultInstance()))
                .setType(MethodType.CLIENT_STREAMING)
                .setFullMethodName(MethodDescriptor.generateFullMethodName(SERVICE, "Write"))
                .build();
        read = MethodDescriptor.newBuilder(
                        ProtoUtils.marshaller(ChunkReadRequest.getDefaultInstance()), new PieceMarshaller(chunk))
                .setType(MethodType.SERVER_STREAMING)
                .setFullMethodName(MethodDescriptor.generateFullMethodName(SERVICE, "Read"))
                .build();
        server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .sslContext(ends.server().server().orElse(null))
                .directExecutor()
                .flowControlWindow(WINDOW_BYTES)
                .addService(ServerServiceDefinition.builder(SERVICE)
                        .addMethod(write, ServerCalls.asyncClientStreamingCall(Upload::new))
                        .addMethod(read, ServerCalls.asyncServerStreamingCall((request, client) -> send(client)))
                        .build())
                .build()
                .start();
        channel = ClientNegotiator.protect(
                        NettyChannelBuilder.forAddress(
                                new InetSocketAddress(InetAddress.getLoopbackAddress(), server.getPort())),
                        ends.client())
                .directExecutor()
                .flowControlWindow(WINDOW_BYTES)
                .build();
    }

    void write() throws InterruptedException, StatusException {
        BlockingClientCall<ByteBuffer, ChunkWriteReply> call =
                ClientCalls.blockingClientStreamingCall(channel, write, OPTIONS);
        for (int offset = 0; offset < SampleChunk.BYTES; offset += ChunkWrite.FRAME_BYTES_MAX) {
            ByteBuffer piece = chunk.heapPiece(offset, ChunkWrite.FRAME_BYTES_MAX);
            chunk.requireChecksums(offset, BlockChecksums.of(piece));
            call.write(piece);
        }
        call.halfClose();
        call.read();
    }

    void read() throws IOException, InterruptedException, StatusException {
        BlockingClientCall<ChunkReadRequest, ByteBuffer> call = ClientCalls.blockingV2ServerStreamingCall(
                channel, read, OPTIONS, ChunkReadRequest.getDefaultInstance());
        int received = 0;
        while (call.hasNext()) {
            received += call.read().remaining();
        }
        if (received != SampleChunk.BYTES) {
            throw new IOException("received " + received + " bytes");
        }
    }

    /** Sends pieces whenever the stream is ready. */
    private void send(StreamObserver<ByteBuffer> client) {
        ServerCallStreamObserver<ByteBuffer> stream = (ServerCallStreamObserver<ByteBuffer>) client;
        stream.setOnReadyThreshold(WINDOW_BYTES);
        Iterator<Integer> offsets = IntStream.iterate(0, at -> at < SampleChunk.BYTES, at -> at + READ_BYTES)
                .iterator();
        stream.setOnReadyHandler(() -> {
            while (stream.isReady() && offsets.hasNext()) {
                stream.onNext(chunk.heapPiece(offsets.next(), READ_BYTES));
                if (!offsets.hasNext()) {
                    stream.onCompleted();
                }
            }
        });
    }

    /** The marshaller has verified the pieces. */
    private record Upload(StreamObserver<ChunkWriteReply> client) implements StreamObserver<ByteBuffer> {
        @Override
        public void onNext(ByteBuffer piece) {
            // A node would give it to its disk.
        }

        @Override
        public void onError(Throwable cause) {
            // The client gets the error as well.
        }

        @Override
        public void onCompleted() {
            client.onNext(ChunkWriteReply.getDefaultInstance());
            client.onCompleted();
        }
    }

    @Override
    public void close() {
        channel.shutdownNow();
        server.shutdownNow();
        try {
            server.awaitTermination(CLOSE_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
