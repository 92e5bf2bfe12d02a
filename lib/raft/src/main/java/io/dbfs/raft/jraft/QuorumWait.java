package io.dbfs.raft.jraft;

import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.entity.PeerId;
import io.dbfs.raft.jraft.storage.StorageFactory;
import io.dbfs.rpc.request.ServedRequest.RequestWait;
import java.util.List;
import java.util.stream.Collectors;

/** Describes what a leader's pending proposals are waiting for. Thread-safe. */
final class QuorumWait implements RequestWait {
    private final NodeImpl node;
    private final StorageFactory storages;

    /** @param storages has the node's log */
    QuorumWait(NodeImpl node, StorageFactory storages) {
        this.node = node;
        this.storages = storages;
    }

    @Override
    public String describe() {
        long committed = node.getLastCommittedIndex();
        if (node.getLastAppliedLogIndex() < committed) {
            return "this replica of " + node.getGroupId() + " to apply what is committed";
        }
        String silent = silent();
        return "a majority of " + node.getGroupId()
                // The leader's own log lacks the next entry.
                + (storages.lastIndex() <= committed ? ", and the disk of its log" : "")
                + (silent.isEmpty() ? "" : "; no answer from " + silent);
    }

    private String silent() {
        List<PeerId> alive;
        try {
            alive = node.listAlivePeers();
        } catch (IllegalStateException e) {
            // This replica has lost leadership, and will refuse the proposals.
            return "";
        }
        return node.getCurrentConf().getPeers().stream()
                .filter(peer -> !alive.contains(peer))
                .map(peer -> peer.getEndpoint().toString())
                .collect(Collectors.joining(", "));
    }
}
