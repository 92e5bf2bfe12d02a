package io.dbfs.rpc;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import com.google.protobuf.UnsafeByteOperations;
import io.grpc.KnownLength;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.io.IOException;
import java.io.InputStream;
import org.jspecify.annotations.Nullable;

/**
 * Parses messages that carry file data with one copy instead of gRPC's two: the data of a parsed message remains part of the array
 * that the message was read into.
 */
public final class AliasingMarshaller<M extends MessageLite> implements MethodDescriptor.PrototypeMarshaller<M> {
    private final MethodDescriptor.PrototypeMarshaller<M> standard;
    private final Parser<M> parser;

    /** @param standard the marshaller of a generated method */
    public AliasingMarshaller(MethodDescriptor.Marshaller<M> standard, Parser<M> parser) {
        this.standard = (MethodDescriptor.PrototypeMarshaller<M>) standard;
        this.parser = parser;
    }

    @Override
    public M parse(InputStream message) {
        if (!(message instanceof KnownLength)) {
            // It is compressed.
            return standard.parse(message);
        }
        try {
            // gRPC has checked the length against its limit.
            byte[] bytes = new byte[message.available()];
            int read = message.readNBytes(bytes, 0, bytes.length);
            CodedInputStream fields =
                    UnsafeByteOperations.unsafeWrap(bytes, 0, read).newCodedInput();
            fields.enableAliasing(true);
            M parsed = parser.parseFrom(fields);
            fields.checkLastTagWas(0);
            return parsed;
        } catch (IOException e) {
            throw Status.INTERNAL
                    .withDescription("Invalid protobuf byte sequence")
                    .withCause(e)
                    .asRuntimeException();
        }
    }

    @Override
    public InputStream stream(M message) {
        return standard.stream(message);
    }

    @Override
    public @Nullable M getMessagePrototype() {
        return standard.getMessagePrototype();
    }

    @Override
    public Class<M> getMessageClass() {
        return standard.getMessageClass();
    }
}
