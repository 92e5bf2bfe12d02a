package io.dbfs.supernode.session;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.dbfs.common.InodeId;
import io.dbfs.common.SessionId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The orphans that are known to be open, because a session keeps renewing its lease without releasing them. The age of an orphan proves
 * nothing: an outage or an unreachable mount also delays its release.
 *
 * <p>Like the other state of sessions, the memory grows with the number of files that are open. A limit would let such files keep
 * later ones from being released. Thread-safe.
 */
final class OpenOrphans {
    /** About 20 s. A single renewal proves little, because its reply or the release may be lost. */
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

    /** Returns how many orphans a session is known to have open. */
    synchronized int count(SessionId session) {
        return Collections.frequency(requests.getOrDefault(session, Map.of()).values(), RENEWALS);
    }

    /**
     * Chooses the orphans that a renewal asks a session to release, and records that request. Those that are known to be open come last,
     * so that they cannot keep the others from being released.
     *
     * @param held the distinct orphans that the session has not released
     */
    synchronized List<InodeId> ask(SessionId session, List<InodeId> held, int limit) {
        Map<InodeId, Integer> earlier = requests.getOrDefault(session, Map.of());
        forget(session);
        Map<InodeId, Integer> counts = new HashMap<>();
        List<InodeId> asked = new ArrayList<>();
        List<InodeId> known = new ArrayList<>();
        for (InodeId orphan : held) {
            int count = earlier.getOrDefault(orphan, 0);
            if (count == RENEWALS) {
                known.add(orphan);
            } else if (asked.size() < limit) {
                asked.add(orphan);
                count++;
            }
            counts.put(orphan, count);
            if (count == RENEWALS) {
                open.add(orphan);
            }
        }
        if (!counts.isEmpty()) {
            requests.put(session, counts);
        }
        // Each of them must be listed eventually, because its release may have been lost.
        Collections.shuffle(known);
        asked.addAll(known.subList(0, Math.min(known.size(), limit - asked.size())));
        return asked;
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
