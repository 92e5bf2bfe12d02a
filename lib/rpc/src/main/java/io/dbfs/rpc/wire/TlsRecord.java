package io.dbfs.rpc.wire;

import java.nio.ByteBuffer;

/** The start of a TLS record (RFC 8446, 5.1): type, version in two bytes, length in two bytes. */
public final class TlsRecord {
    private static final byte HANDSHAKE = 22;
    /** The lowest type: a change of the cipher. */
    private static final byte TYPE_MIN = 20;
    /** The highest type that is in use: data. */
    private static final byte TYPE_MAX = 23;

    private static final int HEADER_BYTES = 5;
    private static final int LENGTH_AT = 3;
    /** Data, padding and tag (RFC 8446, 5.2). */
    private static final int PAYLOAD_BYTES_MAX = (16 << 10) + 256;

    /** The longest record. */
    static final int BYTES_MAX = HEADER_BYTES + PAYLOAD_BYTES_MAX;

    private TlsRecord() {}

    /** Whether a connection that begins with this byte is encrypted. */
    public static boolean begins(byte first) {
        return first == HANDSHAKE;
    }

    /** Whether a peer that sends this byte first has answered in TLS. */
    public static boolean answers(byte first) {
        return first >= TYPE_MIN && first <= TYPE_MAX;
    }

    /** Whether the buffer has a whole record. A record that is too long counts as one: the engine refuses it. */
    static boolean isComplete(ByteBuffer in) {
        return in.remaining() >= HEADER_BYTES
                && (in.remaining() >= HEADER_BYTES + payloadBytes(in) || payloadBytes(in) > PAYLOAD_BYTES_MAX);
    }

    /** Upper bound of the data in the next record. */
    static int dataBytesMax(ByteBuffer in) {
        return Math.min(payloadBytes(in), PAYLOAD_BYTES_MAX);
    }

    private static int payloadBytes(ByteBuffer in) {
        return Short.toUnsignedInt(in.getShort(in.position() + LENGTH_AT));
    }
}
