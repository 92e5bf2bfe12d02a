package io.dbfs.client.codec;

import io.dbfs.client.model.OperationId;
import io.dbfs.proto.OpId;

/** Converts operation ids. */
final class OperationCodec {
    private OperationCodec() {}

    static OpId toProto(OperationId id) {
        return OpId.newBuilder()
                .setClient(id.client())
                .setSequence(id.sequence())
                .setAcknowledgedBelow(id.acknowledgedBelow())
                .build();
    }
}
