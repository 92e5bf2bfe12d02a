package io.dbfs.raft.jraft.peer;

import com.alipay.sofa.jraft.ReplicatorGroup;
import com.alipay.sofa.jraft.core.Replicator;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.rpc.RpcUtils;
import com.alipay.sofa.jraft.util.Endpoint;
import com.alipay.sofa.jraft.util.ThreadId;
import com.alipay.sofa.jraft.util.Utils;
import java.time.Duration;
import java.util.Collection;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A leader's replicators, one for each peer. JRaft reveals them only to the replica's {@link PeerClient}. Thread-safe. */
public final class Replicators {
    private volatile @Nullable ReplicatorGroup group;
    private volatile Set<Endpoint> suspended = Set.of();

    void attach(ReplicatorGroup replicators) {
        group = replicators;
    }

    /** The last index that a peer is known to have; 0 if it has confirmed none to this leader. */
    public long matchIndex(PeerId peer) {
        ReplicatorGroup replicators = group;
        ThreadId replicator = replicators == null ? null : replicators.getReplicator(peer);
        return replicator == null ? 0 : matchIndex(replicator);
    }

    /** The lowest match index of the peers that have replied within this time; {@link Long#MAX_VALUE} without any. */
    public long lowestMatchIndex(Duration within) {
        ReplicatorGroup replicators = group;
        if (replicators == null) {
            return Long.MAX_VALUE;
        }
        long sinceMillis = Utils.monotonicMs() - within.toMillis();
        return replicators.listReplicators().stream()
                .filter(replicator -> Replicator.getLastRpcSendTimestamp(replicator) >= sinceMillis)
                .mapToLong(Replicators::matchIndex)
                .min()
                .orElse(Long.MAX_VALUE);
    }

    private static long matchIndex(ThreadId replicator) {
        return Math.max(0, Replicator.getNextIndex(replicator) - 1);
    }

    /** Makes all requests to exactly these peers fail from now on. */
    public void suspendOnly(Collection<PeerId> peers) {
        suspended = peers.stream().map(PeerId::getEndpoint).collect(Collectors.toUnmodifiableSet());
    }

    boolean isSuspended(Endpoint endpoint) {
        return suspended.contains(endpoint);
    }

    /** Makes JRaft resume replication to a peer that was unreachable. */
    void reconnected(Endpoint endpoint) {
        ReplicatorGroup replicators = group;
        if (replicators != null) {
            PeerId peer = Peers.peer(endpoint.toString());
            // On another thread: this takes JRaft's locks, for which the thread that receives replies must not wait.
            Future<?> _ = RpcUtils.runInThread(() -> replicators.checkReplicator(peer, true));
        }
    }
}
