package io.dbfs.common;

import com.google.protobuf.MessageLite;
import org.jspecify.annotations.Nullable;

/**
 * The bytes of a command's outcome, which is serialized once: the thread that applies the command stores the outcome for retries, and
 * then sends the same message to the client.
 */
public final class MessageBytes {
    private static final ThreadLocal<MessageBytes> LAST = ThreadLocal.withInitial(MessageBytes::new);

    private @Nullable MessageLite message;
    private byte[] bytes = {};

    private MessageBytes() {}

    /** Serializes a message, and remembers its bytes until this thread's next call. They must not be changed. */
    public static byte[] remember(MessageLite message) {
        MessageBytes last = LAST.get();
        last.message = message;
        last.bytes = message.toByteArray();
        return last.bytes;
    }

    /** The bytes of a message, which must not be changed. */
    @SuppressWarnings("ReferenceEquality") // Comparing the contents would cost as much as encoding them.
    public static byte[] of(MessageLite message) {
        MessageBytes last = LAST.get();
        return last.message == message ? last.bytes : message.toByteArray();
    }
}
