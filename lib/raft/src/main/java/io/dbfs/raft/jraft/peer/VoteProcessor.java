package io.dbfs.raft.jraft.peer;

import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.rpc.RaftServerService;
import com.alipay.sofa.jraft.rpc.RpcRequestClosure;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteResponse;
import com.alipay.sofa.jraft.rpc.impl.core.RequestVoteRequestProcessor;
import com.google.protobuf.Message;
import java.util.concurrent.Executor;

/**
 * Answers requests for votes. A replica that refuses a candidate with a shorter log becomes a candidate itself at once, without waiting
 * for its timer. Otherwise {@link ReplicationPace} would slow down failover, because a paced follower cannot win after a busy leader has
 * failed.
 */
final class VoteProcessor extends RequestVoteRequestProcessor {
    VoteProcessor(Executor handlers) {
        super(handlers);
    }

    @Override
    public Message processRequest0(RaftServerService replica, RequestVoteRequest request, RpcRequestClosure done) {
        Message reply = super.processRequest0(replica, request, done);
        if (request.getPreVote()
                && reply instanceof RequestVoteResponse vote
                && !vote.getGranted()
                && replica instanceof NodeImpl node
                && request.getLastLogIndex() < node.getLastLogIndex()) {
            ElectionTimer.expire(node);
        }
        return reply;
    }
}
