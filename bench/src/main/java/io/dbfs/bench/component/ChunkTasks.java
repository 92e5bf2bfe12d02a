package io.dbfs.bench.component;

import io.dbfs.common.ChunkId;
import io.dbfs.common.NodeId;
import io.dbfs.common.Refusals;
import io.dbfs.proto.ChunkWriteBegin;
import io.dbfs.rpc.Channels;
import io.dbfs.rpc.RpcServer;
import io.dbfs.rpc.bulk.BlockChecksums;
import io.dbfs.rpc.bulk.ChunkRead;
import io.dbfs.rpc.bulk.ChunkWrite;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;

/**
 * The chunk protocol beside streams of gRPC. Both ends are in this process and have the data in memory; the receiver verifies
 * checksums. What only the chunk protocol can do, sending from a file without copying, is not used.
 */
final class ChunkTasks implements Part {
    private static final ChunkId CHUNK = new ChunkId(1);
    private static final NodeId NODE = new NodeId(1);
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final SampleChunk chunk = new SampleChunk();
    private final GrpcChunks library;
    private final RpcServer server;
    private final Channels channels;
    private final String address;
    private final ByteBuffer received = ByteBuffer.allocateDirect(SampleChunk.BYTES);

    ChunkTasks(Ends ends) throws IOException {
        library = new GrpcChunks(chunk, ends);
        server = RpcServer.start(
                "127.0.0.1:0", List.of(), List.of(new SampleChunkService(chunk)), ends.server(), Runnable::run);
        channels = new Channels(ends.client());
        address = "127.0.0.1:" + server.port();
    }

    @Override
    public List<PairedTask> tasks() {
        return List.of(
                new PairedTask("write a chunk of 8 MiB", 1, this::write, library::write),
                new PairedTask("read a chunk of 8 MiB", 1, this::read, library::read));
    }

    private void write() {
        ChunkWriteBegin begin = ChunkWriteBegin.newBuilder()
                .setChunkId(CHUNK.value())
                .setNodeId(NODE.value())
                .build();
        try (ChunkWrite write = ChunkWrite.begin(channels.wire(), address, begin, TIMEOUT)) {
            for (int offset = 0; offset < SampleChunk.BYTES; offset += ChunkWrite.FRAME_BYTES_MAX) {
                ByteBuffer piece = chunk.piece(offset, ChunkWrite.FRAME_BYTES_MAX);
                write.send(piece, BlockChecksums.of(piece));
            }
            write.seal(SampleChunk.BYTES, false);
            Refusals.check(write.awaitReply().getRefusal());
        }
    }

    private void read() {
        new ChunkRead(channels.wire(), NODE, address, TIMEOUT).read(CHUNK, 0, received.clear());
    }

    @Override
    public void close() {
        library.close();
        channels.close();
        server.close();
    }
}
