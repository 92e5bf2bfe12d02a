package io.dbfs.machine;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.dbfs.common.MessageBytes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;

/**
 * A command whose log form is a protobuf message, as is its outcome.
 *
 * @param prototype any message of the outcome's type
 */
public record MessageCommand<M extends MessageLite, O extends MessageLite>(M message, O prototype)
        implements Command<O> {
    /** Parses a message that {@link #writeTo} wrote. */
    public static <M extends MessageLite> M parse(Parser<M> parser, ByteBuffer encoded) {
        try {
            return parser.parseFrom(encoded);
        } catch (InvalidProtocolBufferException damaged) {
            throw new IllegalStateException("damaged command of " + encoded.remaining() + " bytes", damaged);
        }
    }

    @Override
    @SuppressWarnings("unchecked") // The prototype's class is O.
    public O typed(Object outcome) {
        return (O) prototype.getClass().cast(outcome);
    }

    @Override
    public int encodedBytes() {
        return message.getSerializedSize();
    }

    @Override
    public void writeTo(ByteBuffer out) {
        CodedOutputStream output = CodedOutputStream.newInstance(out);
        try {
            message.writeTo(output);
            output.flush();
        } catch (IOException e) {
            // Cannot happen: the buffer has room for the message.
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public Codec<O> outcomes() {
        return new Outcomes<>(prototype);
    }

    private record Outcomes<O extends MessageLite>(O prototype) implements Codec<O> {
        @Override
        public byte[] encode(O outcome) {
            return MessageBytes.remember(outcome);
        }

        @Override
        @SuppressWarnings("unchecked") // A message's parser makes messages of its class.
        public O decode(byte[] encoded) {
            return (O) parse(prototype.getParserForType(), ByteBuffer.wrap(encoded));
        }
    }
}
