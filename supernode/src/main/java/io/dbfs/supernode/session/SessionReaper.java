package io.dbfs.supernode.session;

import io.dbfs.common.SessionId;
import io.dbfs.names.state.NamesReader;
import io.dbfs.proto.SessionRecord;
import io.dbfs.supernode.group.SupernodeState;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Ends sessions that were closed, whose lease has expired, or that an earlier leader did not end completely. Thread-safe. */
public final class SessionReaper {
    private static final Logger LOG = LoggerFactory.getLogger(SessionReaper.class);

    private final SupernodeState state;
    private final SessionLeases leases;
    /** Sessions that this process is ending. */
    private final Set<SessionId> ending = ConcurrentHashMap.newKeySet();

    public SessionReaper(SupernodeState state, SessionLeases leases) {
        this.state = state;
        this.leases = leases;
    }

    /** Ends expired sessions; called about once a second, whether this process leads or not. */
    public void tick() {
        if (!state.leads()) {
            leases.clear();
            return;
        }
        Map<SessionId, SessionRecord> sessions = state.readHere(NamesReader::sessions);
        Set<SessionId> expired = new HashSet<>(leases.expired(sessions.keySet()));
        sessions.forEach((id, session) -> {
            if (session.getEnding() || expired.contains(id)) {
                endInBackground(id, session);
            }
        });
    }

    private void endInBackground(SessionId id, SessionRecord session) {
        if (!ending.add(id)) {
            return;
        }
        LOG.info("ending session {} of {} on {}", id, session.getMountPoint(), session.getHost());
        CompletableFuture<Void> _ = end(id).whenComplete((ended, failure) -> {
            ending.remove(id);
            if (failure != null) {
                LOG.warn("ending session {} failed and will be retried: {}", id, failure.toString());
            }
        });
    }

    /** Ends a session completely. */
    CompletableFuture<Void> end(SessionId id) {
        return state.endSession(id)
                .thenCompose(outcome -> outcome.getMore() ? end(id) : CompletableFuture.completedFuture(null));
    }
}
