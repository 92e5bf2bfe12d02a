package io.dbfs.names.state;

import io.dbfs.common.InodeId;
import io.dbfs.common.SessionId;
import io.dbfs.proto.OrphanRecord;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Tracks which sessions have released which orphans, since feature level 1. This is not replicated, so a new leader
 * asks all sessions again. Not thread-safe.
 */
public final class OrphanReleases {
    private final Map<InodeId, Set<SessionId>> releasedBy = new HashMap<>();

    /** At most {@code limit} orphans that a session may have open. */
    public List<InodeId> heldBy(NamesReader names, SessionId session, int limit) {
        List<InodeId> held = new ArrayList<>();
        names.orphansAfter(0, (inode, orphan) -> {
            if (mayHold(inode, orphan, session)) {
                held.add(inode);
            }
            return held.size() < limit;
        });
        return held;
    }

    /** A session does not have these inodes open. Returns those orphans among them that no session has open any more. */
    public List<InodeId> release(NamesReader names, SessionId session, Collection<InodeId> inodes) {
        Set<SessionId> sessions = names.sessions().keySet();
        List<InodeId> free = new ArrayList<>();
        for (InodeId inode : inodes) {
            names.orphan(inode).ifPresent(orphan -> {
                releasedBy.computeIfAbsent(inode, first -> new HashSet<>()).add(session);
                if (isFree(inode, orphan, sessions)) {
                    free.add(inode);
                }
            });
        }
        return free;
    }

    /**
     * Adds orphans that no session has open to {@code free}, looking at {@code limit} orphans with ids above {@code after}. Returns
     * the last id that it looked at, or 0 after the last orphan.
     */
    public long collectFree(NamesReader names, long after, int limit, List<InodeId> free) {
        Set<SessionId> sessions = names.sessions().keySet();
        long[] last = new long[1];
        int[] examined = new int[1];
        names.orphansAfter(after, (inode, orphan) -> {
            last[0] = inode.value();
            if (isFree(inode, orphan, sessions)) {
                free.add(inode);
            }
            return ++examined[0] < limit;
        });
        return examined[0] == limit ? last[0] : 0;
    }

    /** These orphans were deleted. */
    public void forget(Collection<InodeId> deleted) {
        deleted.forEach(releasedBy::remove);
    }

    public void clear() {
        releasedBy.clear();
    }

    private boolean isFree(InodeId inode, OrphanRecord orphan, Set<SessionId> sessions) {
        return sessions.stream().noneMatch(session -> mayHold(inode, orphan, session));
    }

    private boolean mayHold(InodeId inode, OrphanRecord orphan, SessionId session) {
        if (releasedBy.getOrDefault(inode, Set.of()).contains(session)) {
            return false;
        }
        if (orphan.getHolder() != 0) {
            return orphan.getHolder() == session.value();
        }
        // A session that was opened later has never seen the name. Records of level 0 do not say when that was.
        return orphan.getUnlinkedAt() == 0 || session.value() < orphan.getUnlinkedAt();
    }
}
