package io.dbfs.supernode.export;

import io.dbfs.supernode.group.SupernodeState;
import java.util.concurrent.CompletableFuture;

/** Keeps callers that are limited to an export from using sessions of others. Thread-safe. */
public final class SessionOwners {
    private final SupernodeState state;

    public SessionOwners(SupernodeState state) {
        this.state = state;
    }

    /** Completes if the current caller may use a session; fails with EACCES if it is limited and the session is another's. */
    public CompletableFuture<Void> require(long session) {
        return ExportScope.holder()
                .map(holder -> state.<Void>read(names -> {
                    holder.in(names).requireSession(session);
                    return null;
                }))
                .orElseGet(() -> CompletableFuture.completedFuture(null));
    }
}
