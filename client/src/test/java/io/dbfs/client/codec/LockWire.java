package io.dbfs.client.codec;

import io.dbfs.client.model.LockOutcome;
import io.dbfs.client.model.LockRequest;
import io.dbfs.cluster.contents.LockMachine;
import io.dbfs.common.Refusals;
import io.dbfs.proto.LockReply;
import java.time.Duration;

/** Connects the lock requests of a mount to a state machine, without a network. */
public final class LockWire {
    private LockWire() {}

    public static LockOutcome apply(LockMachine machine, LockRequest request, Duration lease) {
        LockReply reply = machine.runUnder(request.lease(), LockCodec.toProto(request));
        Refusals.check(reply.getRefusal());
        return LockCodec.outcome(
                reply.toBuilder().setLeaseMillis((int) lease.toMillis()).build());
    }
}
