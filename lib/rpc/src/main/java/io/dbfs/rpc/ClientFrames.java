package io.dbfs.rpc;

import io.dbfs.rpc.wire.TlsRecord;
import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;

/**
 * Parses a client's data just enough to detect that something is incomplete: an HTTP/2 frame or, if the connection is
 * encrypted, a TLS record. Used by one thread.
 */
final class ClientFrames {
    /** The HTTP/2 client's connection preface, which is not a frame, and the start of the settings frame that must follow. */
    private static final int PREFACE_BYTES = 24;

    /**
     * Where a frame has its length.
     *
     * @param before bytes before the length
     * @param length bytes of the length
     * @param after bytes between the length and what it counts
     */
    private record Format(int before, int length, int after) {}

    /** After the length: type, flags and stream (RFC 9113, 4.1). */
    private static final Format HTTP2 = new Format(0, 3, 6);
    /** Before the length: type and version (RFC 8446, 5.1). */
    private static final Format TLS = new Format(3, 2, 0);

    private Format format = HTTP2;
    private boolean begun;
    private int prefaceLeft = PREFACE_BYTES;
    /** Bytes of the current frame's start, up to its length. */
    private int startBytes;

    private int length;
    private int left;

    /** Parses received bytes without consuming them. */
    void received(ByteBuf bytes) {
        int at = bytes.readerIndex();
        int end = bytes.writerIndex();
        if (!begun && at < end) {
            begun = true;
            if (TlsRecord.begins(bytes.getByte(at))) {
                format = TLS;
                prefaceLeft = 0;
            }
        }
        int preface = Math.min(prefaceLeft, end - at);
        prefaceLeft -= preface;
        at += preface;
        while (at < end) {
            if (left > 0) {
                int count = Math.min(left, end - at);
                left -= count;
                at += count;
            } else {
                startedWith(bytes.getUnsignedByte(at++));
            }
        }
    }

    private void startedWith(int next) {
        if (startBytes++ >= format.before()) {
            length = length << Byte.SIZE | next;
        }
        if (startBytes == format.before() + format.length()) {
            left = length + format.after();
            length = 0;
            startBytes = 0;
        }
    }

    /** Whether a frame, or the connection's preface, is incomplete. */
    boolean isIncomplete() {
        return prefaceLeft > 0 || startBytes > 0 || left > 0;
    }
}
