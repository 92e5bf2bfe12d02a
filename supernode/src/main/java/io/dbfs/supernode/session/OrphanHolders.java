package io.dbfs.supernode.session;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.dbfs.common.InodeId;
import io.dbfs.common.SessionId;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.names.HomeChoice;
import io.dbfs.names.state.NamesReader;
import io.dbfs.names.state.OrphanReleases;
import io.dbfs.proto.NameOperation;
import io.dbfs.proto.NameOutcome;
import io.dbfs.supernode.group.SupernodeState;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes orphans that no session has open any more. Which sessions have released them is kept in the leader's memory: a new leader
 * asks all sessions again, with their keep-alives. Thread-safe.
 */
public final class OrphanHolders {
    private static final Logger LOG = LoggerFactory.getLogger(OrphanHolders.class);
    /** Orphans that one command deletes. */
    private static final int DELETED_MAX = 2000;
    /** Orphans that one round looks at. */
    private static final int EXAMINED_MAX = 10_000;

    private final SupernodeState state;
    private final OpenOrphans open = new OpenOrphans();

    @GuardedBy("this")
    private final OrphanReleases releases = new OrphanReleases();
    /** The position at which the next round starts. */
    @GuardedBy("this")
    private long examinedUpTo;

    public OrphanHolders(SupernodeState state) {
        this.state = state;
    }

    /** At most {@code limit} orphans that a session may have open. */
    public synchronized List<InodeId> heldBy(NamesReader names, SessionId session, int limit) {
        return isTracking() ? releases.heldBy(names, session, limit) : names.orphansWaitingFor(session, limit);
    }

    /** Returns at most {@code limit} orphans for the reply to a renewal of the session's lease. */
    synchronized List<InodeId> askToRelease(NamesReader names, SessionId session, int limit) {
        return open.ask(session, heldBy(names, session, limit + open.count(session)), limit);
    }

    /** Whether a session is known to have an orphan open. Only the leader knows. */
    public boolean isOpen(InodeId orphan) {
        return open.contains(orphan);
    }

    /** Records that a session has closed these inodes. Completes when those that no session has open are deleted. */
    public CompletableFuture<NameOutcome> release(NameOperation request) {
        if (!isTracking()) {
            return state.execute(request, HomeChoice.NONE);
        }
        if (!state.leads()) {
            return CompletableFuture.failedFuture(state.notLeader());
        }
        List<InodeId> inodes = request.getReleaseOrphans().getInodesList().stream()
                .filter(inode -> inode != 0)
                .distinct()
                .map(InodeId::new)
                .toList();
        SessionId session = new SessionId(request.getReleaseOrphans().getSession());
        return delete(state.readHere(names -> release(names, session, inodes)));
    }

    private synchronized List<InodeId> release(NamesReader names, SessionId session, List<InodeId> inodes) {
        open.released(session, inodes);
        return releases.release(names, session, inodes);
    }

    /** Deletes orphans whose sessions have ended; called about once a second, whether this process leads or not. */
    public void tick() {
        open.retain(state.leads() ? state.readHere(names -> names.sessions().keySet()) : Set.of());
        if (!state.leads() || !isTracking()) {
            clear();
            return;
        }
        List<InodeId> free = state.readHere(this::collectFree);
        CompletableFuture<Void> _ = delete(free).handle((deleted, failure) -> {
            if (failure != null) {
                LOG.debug("deleting {} orphans failed and is retried: {}", free.size(), failure.toString());
            }
            return null;
        });
    }

    private synchronized List<InodeId> collectFree(NamesReader names) {
        List<InodeId> free = new ArrayList<>();
        examinedUpTo = releases.collectFree(names, examinedUpTo, EXAMINED_MAX, free);
        return free;
    }

    private CompletableFuture<NameOutcome> delete(List<InodeId> free) {
        if (free.isEmpty()) {
            return CompletableFuture.completedFuture(NameOutcome.getDefaultInstance());
        }
        List<InodeId> now = free.subList(0, Math.min(free.size(), DELETED_MAX));
        return state.deleteOrphans(now).thenCompose(deleted -> {
            forget(now);
            return delete(free.subList(now.size(), free.size()));
        });
    }

    private synchronized void forget(List<InodeId> deleted) {
        releases.forget(deleted);
    }

    private synchronized void clear() {
        releases.clear();
    }

    /** At feature level 0 the state itself says who holds an orphan. */
    private boolean isTracking() {
        return state.featureLevel() >= FeatureLevel.LOCAL_DECISIONS;
    }
}
