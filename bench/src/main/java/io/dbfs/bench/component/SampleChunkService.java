package io.dbfs.bench.component;

import io.dbfs.proto.ChunkReadHeader;
import io.dbfs.proto.ChunkRequest;
import io.dbfs.proto.ChunkWriteHeader;
import io.dbfs.proto.ChunkWriteReply;
import io.dbfs.rpc.bulk.BlockChecksums;
import io.dbfs.rpc.bulk.ChunkWrite;
import io.dbfs.rpc.wire.WireConnection;
import io.dbfs.rpc.wire.WireKind;
import io.dbfs.rpc.wire.WireService;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;

/** A node's part of the chunk protocol, without a disk: sends the sample chunk, verifies and drops what it receives. */
final class SampleChunkService implements WireService {
    /** As nodes do. */
    private static final int READ_FRAME_BYTES = 1 << 20;

    private final SampleChunk chunk;

    SampleChunkService(SampleChunk chunk) {
        this.chunk = chunk;
    }

    @Override
    public WireKind kind() {
        return WireKind.CHUNKS;
    }

    @Override
    public Exchanges open(WireConnection client) {
        ByteBuffer buffer = ByteBuffer.allocateDirect(ChunkWrite.FRAME_BYTES_MAX);
        return header -> {
            if (ChunkRequest.parseFrom(header).hasWrite()) {
                receive(client, buffer);
            } else {
                send(client);
            }
        };
    }

    private void receive(WireConnection client, ByteBuffer buffer) throws IOException {
        int offset = 0;
        while (true) {
            byte[] header = client.receive();
            if (header == null) {
                throw new EOFException("no seal");
            }
            if (ChunkWriteHeader.parseFrom(header).hasSeal()) {
                client.send(ChunkWriteReply.getDefaultInstance().toByteArray());
                return;
            }
            client.receivePayload(buffer.clear().limit(client.payloadBytes()));
            chunk.requireChecksums(offset, BlockChecksums.of(buffer.flip()));
            offset += buffer.remaining();
        }
    }

    private void send(WireConnection client) throws IOException {
        for (int offset = 0; offset < SampleChunk.BYTES; offset += READ_FRAME_BYTES) {
            ChunkReadHeader.Builder header = ChunkReadHeader.newBuilder().setOffset(offset);
            Arrays.stream(chunk.checksums(offset, READ_FRAME_BYTES)).forEach(header::addCrc32C);
            client.send(header.build().toByteArray(), chunk.piece(offset, READ_FRAME_BYTES));
        }
    }
}
