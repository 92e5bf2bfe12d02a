package io.dbfs.rpc.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.common.security.TransportSecurity;
import io.dbfs.testing.FuzzInputs;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import org.junit.jupiter.api.Test;

/** The input is all that a client sends. The server receives frames within their limits, or fails with an IOException. */
public final class WireFramesFuzzTest {

    @Test
    void storedInputsPass() throws IOException {
        FuzzInputs.replay(getClass(), WireFramesFuzzTest::fuzzerTestOneInput);
    }

    public static void fuzzerTestOneInput(byte[] input) throws IOException {
        try (SocketChannel unconnected = SocketChannel.open()) {
            WireConnection connection = WireConnection.accepted(
                    new Replay(unconnected, ByteBuffer.wrap(input)),
                    TransportSecurity.off().identified().system());
            connection.readThrough(
                    ByteBuffer.allocate(BufferedInput.BUFFER_BYTES).flip());
            assertTrue(receivedBytes(connection) <= input.length);
        }
    }

    private static long receivedBytes(WireConnection connection) {
        long bytes = 0;
        try {
            connection.receiveKind();
            for (byte[] header = connection.receive(); header != null; header = connection.receive()) {
                bytes += header.length;
                int announced = connection.payloadBytes();
                // The next frame skips a payload that was not read.
                if (header.length % 2 == 0) {
                    assertEquals(announced, connection.receivePayload().length);
                    bytes += announced;
                }
            }
        } catch (IOException e) {
            assertTrue(e.getMessage() != null, "the log needs a reason for closing the connection");
        }
        return bytes;
    }

    /** A socket that delivers its input in small pieces. */
    private record Replay(SocketChannel channel, ByteBuffer input) implements WireSocket {
        private static final int PIECE_BYTES = 7;

        @Override
        public int read(ByteBuffer target) {
            if (!input.hasRemaining()) {
                return -1;
            }
            byte[] piece = new byte[Math.min(PIECE_BYTES, Math.min(input.remaining(), target.remaining()))];
            input.get(piece);
            target.put(piece);
            return piece.length;
        }

        @Override
        public void reserve(int bytes) {
            assertTrue(bytes >= 0 && bytes <= WireConnection.PAYLOAD_BYTES_MAX, "reserved: " + bytes);
        }

        @Override
        public WireTransport transport() {
            return new PlainTransport(channel);
        }

        @Override
        public void awaitWritable() {}

        @Override
        public void release(long bytes) {}

        @Override
        public void release() {}

        @Override
        public void endFrame() {}

        @Override
        public void close() {}
    }
}
