package io.dbfs.client.codec;

import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.dbfs.client.model.OperationId;
import io.dbfs.rpc.leader.RemoteCall;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.zip.CRC32C;

/**
 * A command that its group applies exactly once for each {@link OperationId}.
 *
 * @param fingerprint distinguishes it from the other commands for one request of the kernel, and is the same in every process
 * @param request returns the call with an id
 * @param parser reads a reply that was recorded
 * @param translation converts a reply without a refusal
 */
public record CommandCall<M extends MessageLite, R>(
        LongSupplier fingerprint,
        Function<OperationId, RemoteCall<M>> request,
        Parser<M> parser,
        Function<M, R> translation) {

    /** Returns the call with an id. */
    public RemoteCall<R> with(OperationId id) {
        return request.apply(id).map(translation);
    }

    /** Returns the fingerprint of a message that depends only on the kernel's request. */
    public static long fingerprintOf(MessageLite message) {
        CRC32C checksum = new CRC32C();
        checksum.update(message.toByteArray());
        return checksum.getValue();
    }
}
