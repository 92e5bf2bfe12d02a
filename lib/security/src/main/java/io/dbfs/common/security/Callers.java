package io.dbfs.common.security;

import io.grpc.Context;

/** Provides the caller's identity to a service. The transport sets it on the thread that starts the method. */
public final class Callers {
    /**
     * Proven by the client's certificate; absent if it has shown none, as in a system that runs without security. Set for
     * services that ask ({@link CallPolicy#needsCaller}), and for callers that are limited to an export.
     */
    public static final Context.Key<PeerIdentity> IDENTITY = Context.key("identity");

    /** "host:port" that the client calls from, for a log line; absent if it is not known. */
    public static final Context.Key<String> ADDRESS = Context.key("address");

    private Callers() {}

    /** Whether the current call's caller is limited to an export. */
    public static boolean isLimited() {
        PeerIdentity caller = IDENTITY.get();
        return caller != null && caller.isLimited();
    }
}
