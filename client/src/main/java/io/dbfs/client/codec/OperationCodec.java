package io.dbfs.client.codec;

import io.dbfs.client.model.OperationId;
import io.dbfs.proto.OpId;

/** Converts operation ids. */
public final class OperationCodec {
    private OperationCodec() {}

    public static OperationId id(OpId id) {
        return new OperationId(id.getClient(), id.getSequence(), id.getAcknowledgedBelow());
    }

    public static OpId toProto(OperationId id) {
        return OpId.newBuilder()
                .setClient(id.client())
                .setSequence(id.sequence())
                .setAcknowledgedBelow(id.acknowledgedBelow())
                .build();
    }
}
