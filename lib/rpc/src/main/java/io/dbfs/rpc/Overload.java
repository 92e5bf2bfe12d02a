package io.dbfs.rpc;

import com.google.common.primitives.Longs;
import io.dbfs.common.Errno;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.OptionalLong;

/** The status of a call that an overloaded server has refused, and that its client may repeat. */
public final class Overload {
    /** The trailer with the POSIX reason of a failure, such as ENOENT. */
    public static final Metadata.Key<String> REASON = Metadata.Key.of("dbfs-reason", Metadata.ASCII_STRING_MARSHALLER);

    /** The trailer with the time to wait before the next attempt, in milliseconds. */
    public static final Metadata.Key<String> RETRY_MILLIS =
            Metadata.Key.of("dbfs-retry-millis", Metadata.ASCII_STRING_MARSHALLER);

    private static final long PAUSE_MILLIS = 1000;

    private Overload() {}

    /** Returns RESOURCE_EXHAUSTED with a retry hint. */
    public static StatusRuntimeException refusal(String description) {
        Metadata trailers = new Metadata();
        trailers.put(REASON, Errno.EAGAIN.name());
        trailers.put(RETRY_MILLIS, Long.toString(PAUSE_MILLIS));
        return Status.RESOURCE_EXHAUSTED.withDescription(description).asRuntimeException(trailers);
    }

    /** Returns the retry hint of a failure, or empty if the call was not refused because of overload. */
    public static OptionalLong retryMillis(StatusRuntimeException failure) {
        Metadata trailers = failure.getTrailers();
        String text = trailers == null ? null : trailers.get(RETRY_MILLIS);
        Long millis = text == null ? null : Longs.tryParse(text);
        return millis == null ? OptionalLong.empty() : OptionalLong.of(millis);
    }
}
