package io.dbfs.rpc.wire;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import io.dbfs.common.MessageBytes;
import io.dbfs.common.log.CurrentOperation;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;

/**
 * Encoding of calls. A request's header is the full name of the method, a reply's is the status code in one byte and its
 * description; the payload is the message.
 */
final class CallMessages {
    /** The protobuf tag of field 2047 with a fixed 64-bit value. */
    private static final short OPERATION_TAG = 0x7ff9;

    private static final int OPERATION_BYTES = Short.BYTES + Long.BYTES;

    private CallMessages() {}

    static byte[] requestHeader(MethodDescriptor<?, ?> method) {
        return method.getFullMethodName().getBytes(StandardCharsets.UTF_8);
    }

    static String methodOf(byte[] requestHeader) {
        return new String(requestHeader, StandardCharsets.UTF_8);
    }

    static byte[] replyHeader(Status status) {
        String description = status.getDescription();
        byte[] text = description == null ? new byte[0] : description.getBytes(StandardCharsets.UTF_8);
        int length = Math.min(text.length, WireConnection.HEADER_BYTES_MAX - 1);
        return ByteBuffer.allocate(1 + length)
                .put((byte) status.getCode().value())
                .put(text, 0, length)
                .array();
    }

    static Status statusOf(byte[] replyHeader) {
        if (replyHeader.length == 0) {
            return Status.INTERNAL.withDescription("reply without a status");
        }
        Status status = Status.fromCodeValue(replyHeader[0]);
        return replyHeader.length == 1
                ? status
                : status.withDescription(new String(replyHeader, 1, replyHeader.length - 1, StandardCharsets.UTF_8));
    }

    /** The field that comes before a request's own; see {@code wire.proto}. */
    static ByteBuffer operationField(long operation) {
        return ByteBuffer.allocate(OPERATION_BYTES)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putShort(OPERATION_TAG)
                .putLong(operation)
                .flip();
    }

    /** The id in the {@link #operationField} of a request; {@link CurrentOperation#NONE} if it has none. */
    static long operationOf(byte[] request) {
        ByteBuffer bytes = ByteBuffer.wrap(request).order(ByteOrder.LITTLE_ENDIAN);
        return request.length >= OPERATION_BYTES && bytes.getShort() == OPERATION_TAG
                ? bytes.getLong()
                : CurrentOperation.NONE;
    }

    static ByteBuffer encode(Object message) {
        return ByteBuffer.wrap(MessageBytes.of((MessageLite) message));
    }

    static <M> M decode(MethodDescriptor.Marshaller<M> marshaller, byte[] bytes) throws InvalidProtocolBufferException {
        return decode(marshaller, bytes, 0);
    }

    /** A request without the {@link #operationField} that it may have. */
    static <M> M decodeRequest(MethodDescriptor.Marshaller<M> marshaller, byte[] bytes, long operation)
            throws InvalidProtocolBufferException {
        return decode(marshaller, bytes, operation == CurrentOperation.NONE ? 0 : OPERATION_BYTES);
    }

    @SuppressWarnings("unchecked") // The marshaller's prototype is of its type.
    private static <M> M decode(MethodDescriptor.Marshaller<M> marshaller, byte[] bytes, int from)
            throws InvalidProtocolBufferException {
        MessageLite prototype =
                (MessageLite) ((MethodDescriptor.PrototypeMarshaller<M>) marshaller).getMessagePrototype();
        return (M) prototype.getParserForType().parseFrom(bytes, from, bytes.length - from);
    }
}
