package io.dbfs.supernode.session;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.dbfs.common.InodeId;
import io.dbfs.common.SessionId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The orphans that are known to be open, because a session keeps renewing its lease without releasing them. The age of an orphan proves
 * nothing: an outage or an unreachable mount also delays its release. Thread-safe.
 */
final class OpenOrphans {
    /** About 20 s. A reply or a release may be lost, and a daemon releases nothing until it has taken over its mount. */
    static final int RENEWALS = 10;

    /** For each session, the number of consecutive renewals that have asked it to release an orphan. */
    @GuardedBy("this")
    private final Map<SessionId, Map<InodeId, Integer>> requests = new HashMap<>();

    /** Contains an orphan once for each session that has it open. */
    @GuardedBy("this")
    private final Multiset<InodeId> open = HashMultiset.create();

    synchronized boolean contains(InodeId inode) {
        return open.contains(inode);
    }

    /** Records that a renewal has asked a session to release these distinct orphans. */
    synchronized void asked(SessionId session, List<InodeId> orphans) {
        Map<InodeId, Integer> earlier = requests.getOrDefault(session, Map.of());
        forget(session);
        Map<InodeId, Integer> counts = new HashMap<>();
        for (InodeId orphan : orphans) {
            int count = Math.min(RENEWALS, earlier.getOrDefault(orphan, 0) + 1);
            counts.put(orphan, count);
            if (count == RENEWALS) {
                open.add(orphan);
            }
        }
        if (!counts.isEmpty()) {
            requests.put(session, counts);
        }
    }

    synchronized void released(SessionId session, List<InodeId> orphans) {
        Map<InodeId, Integer> counts = requests.get(session);
        if (counts == null) {
            return;
        }
        for (InodeId orphan : orphans) {
            Integer count = counts.remove(orphan);
            if (count != null && count == RENEWALS) {
                open.remove(orphan);
            }
        }
    }

    /** Forgets all other sessions. */
    synchronized void retain(Set<SessionId> sessions) {
        for (SessionId session : List.copyOf(requests.keySet())) {
            if (!sessions.contains(session)) {
                forget(session);
            }
        }
    }

    @GuardedBy("this")
    private void forget(SessionId session) {
        Map<InodeId, Integer> counts = requests.remove(session);
        if (counts == null) {
            return;
        }
        for (Map.Entry<InodeId, Integer> orphan : counts.entrySet()) {
            if (orphan.getValue() == RENEWALS) {
                open.remove(orphan.getKey());
            }
        }
    }
}
