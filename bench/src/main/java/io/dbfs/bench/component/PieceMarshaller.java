package io.dbfs.bench.component;

import io.dbfs.rpc.bulk.BlockChecksums;
import io.grpc.Drainable;
import io.grpc.MethodDescriptor.Marshaller;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;

/**
 * Messages of gRPC that are pieces of the sample chunk, on the heap and in order. They are copied once on each side, while
 * protobuf would copy them twice. Receives one chunk at a time.
 */
final class PieceMarshaller implements Marshaller<ByteBuffer> {
    private final SampleChunk chunk;
    private final byte[] received = new byte[SampleChunk.BYTES];
    private int end;

    PieceMarshaller(SampleChunk chunk) {
        this.chunk = chunk;
    }

    @Override
    public InputStream stream(ByteBuffer piece) {
        return new PieceStream(piece);
    }

    /** Returns the verified piece, valid until the next chunk arrives. */
    @Override
    public ByteBuffer parse(InputStream stream) {
        int offset = end == received.length ? 0 : end;
        try {
            end = offset + stream.readNBytes(received, offset, received.length - offset);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        ByteBuffer piece = ByteBuffer.wrap(received, offset, end - offset);
        chunk.requireChecksums(offset, BlockChecksums.of(piece));
        return piece;
    }

    /** gRPC drains it into its own buffers without another copy. */
    private static final class PieceStream extends ByteArrayInputStream implements Drainable {
        PieceStream(ByteBuffer piece) {
            super(piece.array(), piece.arrayOffset() + piece.position(), piece.remaining());
        }

        @Override
        public int drainTo(OutputStream target) throws IOException {
            return (int) transferTo(target);
        }
    }
}
