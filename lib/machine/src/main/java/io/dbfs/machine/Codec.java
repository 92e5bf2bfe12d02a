package io.dbfs.machine;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import com.google.protobuf.UnsafeByteOperations;
import java.nio.ByteBuffer;

/** Translates values from and to bytes. Thread-safe. */
public interface Codec<T> {
    /** Plain bytes. */
    Codec<ByteString> BYTES = new Codec<>() {
        @Override
        public byte[] encode(ByteString value) {
            return value.toByteArray();
        }

        @Override
        public ByteString decode(byte[] encoded) {
            return UnsafeByteOperations.unsafeWrap(encoded);
        }
    };

    /** A number in 8 bytes. */
    Codec<Long> LONG = new Codec<>() {
        @Override
        public byte[] encode(Long value) {
            return ByteBuffer.allocate(Long.BYTES).putLong(value).array();
        }

        @Override
        public Long decode(byte[] encoded) {
            return ByteBuffer.wrap(encoded).getLong();
        }
    };

    /** The value's bytes. */
    byte[] encode(T value);

    /**
     * The value of bytes that this codec wrote. The array must not change afterwards, since the value may refer to it.
     *
     * @throws IllegalStateException if they are damaged, which halts the replica
     */
    T decode(byte[] encoded);

    /** Protobuf messages. */
    static <M extends MessageLite> Codec<M> of(Parser<M> parser) {
        return new Codec<>() {
            @Override
            public byte[] encode(M value) {
                return value.toByteArray();
            }

            @Override
            public M decode(byte[] encoded) {
                try {
                    return parser.parseFrom(encoded);
                } catch (InvalidProtocolBufferException damaged) {
                    throw new IllegalStateException("damaged record of " + encoded.length + " bytes", damaged);
                }
            }
        };
    }
}
