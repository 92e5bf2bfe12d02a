package io.dbfs.raft.jraft;

import com.alipay.sofa.jraft.entity.EnumOutter.ReadOnlyType;
import com.alipay.sofa.jraft.error.RemotingException;
import com.alipay.sofa.jraft.rpc.RpcRequests.ReadIndexRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.ReadIndexResponse;
import io.dbfs.raft.jraft.peer.PeerClient;
import io.dbfs.raft.jraft.peer.Peers;
import java.time.Duration;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Queries a leader's commit index. Thread-safe. */
final class CommitIndexQuery implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(CommitIndexQuery.class);

    private final GroupConfig config;
    private final PeerClient client;

    CommitIndexQuery(GroupConfig config) {
        this.config = config;
        this.client = new PeerClient(config.security());
    }

    /**
     * The leader's commit index, confirmed by a majority after the query; empty if the server is not the leader, or does not
     * reply within an election timeout. A lease read would not do: the lease may still count earlier replies of this replica.
     */
    OptionalLong ask(String leader) {
        ReadIndexRequest request = ReadIndexRequest.newBuilder()
                .setGroupId(config.groupId())
                .setServerId(config.raftAddress())
                .setPeerId(leader)
                .setReadOnlyOptions(ReadOnlyType.READ_ONLY_SAFE)
                .build();
        Duration timeout = config.electionTimeout();
        try {
            Object reply = client.invokeSync(Peers.peer(leader).getEndpoint(), request, null, timeout.toMillis());
            if (reply instanceof ReadIndexResponse index && index.getSuccess()) {
                return OptionalLong.of(index.getIndex());
            }
            LOG.debug("commit index of {}: {}", leader, reply);
        } catch (RemotingException e) {
            LOG.debug("commit index of {}: {}", leader, e.toString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return OptionalLong.empty();
    }

    @Override
    public void close() {
        client.shutdown();
    }
}
