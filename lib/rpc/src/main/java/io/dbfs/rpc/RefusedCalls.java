package io.dbfs.rpc;

import io.dbfs.common.security.PeerIdentity;
import io.grpc.Attributes;
import org.jspecify.annotations.Nullable;

/** Receives the calls that a server refuses because of the caller's role. Used by the transports' threads, so it must not block. */
@FunctionalInterface
public interface RefusedCalls {
    /** Ignores refused calls. */
    RefusedCalls IGNORED = (caller, call, method) -> {};

    /**
     * Records a refused call.
     *
     * @param caller null if it has shown no valid certificate
     * @param call attributes of the call
     * @param method the full name, such as {@code dbfs.v1.Names/Lookup}
     */
    void add(@Nullable PeerIdentity caller, Attributes call, String method);
}
