package io.dbfs.raft.jraft.peer;

import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.rpc.Connection;
import com.alipay.sofa.jraft.rpc.RaftServerService;
import com.alipay.sofa.jraft.rpc.RpcContext;
import com.alipay.sofa.jraft.rpc.RpcProcessor;
import com.alipay.sofa.jraft.rpc.RpcRequestClosure;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteResponse;
import com.alipay.sofa.jraft.rpc.impl.PingRequestProcessor;
import com.alipay.sofa.jraft.rpc.impl.core.GetFileRequestProcessor;
import com.alipay.sofa.jraft.rpc.impl.core.InstallSnapshotRequestProcessor;
import com.alipay.sofa.jraft.rpc.impl.core.ReadIndexRequestProcessor;
import com.alipay.sofa.jraft.rpc.impl.core.RequestVoteRequestProcessor;
import com.alipay.sofa.jraft.rpc.impl.core.TimeoutNowRequestProcessor;
import com.alipay.sofa.jraft.util.RpcFactoryHelper;
import com.google.protobuf.Message;
import io.dbfs.rpc.wire.WireConnection;
import io.dbfs.rpc.wire.WireKind;
import io.dbfs.rpc.wire.WireService;
import java.io.IOException;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves the requests of peers to this process's replicas. Thread-safe. */
final class PeerService implements WireService {
    /** The longest request that may queue for a thread, since thousands may; entries are not queued. */
    private static final int WAITING_BYTES_MAX = 16 << 10;

    private final Map<PeerCall, RpcProcessor<?>> processors = new EnumMap<>(PeerCall.class);

    /** @param handlers runs slow requests */
    PeerService(Executor handlers) {
        processors.put(PeerCall.APPEND_ENTRIES, new EntriesProcessor());
        processors.put(PeerCall.REQUEST_VOTE, new VoteProcessor(handlers));
        processors.put(PeerCall.TIMEOUT_NOW, new TimeoutNowRequestProcessor(handlers));
        processors.put(PeerCall.READ_INDEX, new ReadIndexRequestProcessor(handlers));
        processors.put(PeerCall.INSTALL_SNAPSHOT, new InstallSnapshotRequestProcessor(handlers));
        processors.put(PeerCall.GET_FILE, new GetFileRequestProcessor(handlers));
        processors.put(PeerCall.PING, new PingRequestProcessor(Runnable::run));
    }

    @Override
    public WireKind kind() {
        return WireKind.RAFT;
    }

    @Override
    public Exchanges open(WireConnection connection) {
        return header -> {
            PeerFrame frame = PeerFrame.of(header, connection);
            PeerCall call = frame.call();
            if (call != PeerCall.APPEND_ENTRIES && frame.body().length > WAITING_BYTES_MAX) {
                throw new IOException(call + " of " + frame.body().length + " bytes");
            }
            Message request = frame.requestTo(call);
            handle(call, request, new PeerAnswer(connection, frame.id(), call));
        };
    }

    @SuppressWarnings("unchecked") // The call names the type.
    private void handle(PeerCall call, Message request, RpcContext answer) {
        if (!VoteGate.admits(request)) {
            answer.sendResponse(RpcFactoryHelper.responseFactory()
                    .newResponse(call.reply(), RaftError.EPERM, "this replica is being refilled, and does not vote"));
            return;
        }
        RpcProcessor<Message> processor =
                (RpcProcessor<Message>) Objects.requireNonNull(processors.get(call), "processor");
        try {
            processor.executor().execute(() -> processor.handleRequest(answer, request));
        } catch (RejectedExecutionException e) {
            answer.sendResponse(RpcFactoryHelper.responseFactory()
                    .newResponse(call.reply(), RaftError.EBUSY, "too many pending requests"));
        }
    }

    /** Replies to one request of a peer, from any thread. */
    private static final class PeerAnswer implements RpcContext {
        private static final Logger LOG = LoggerFactory.getLogger(PeerAnswer.class);

        private final WireConnection connection;
        private final long id;
        private final PeerCall call;

        PeerAnswer(WireConnection connection, long id, PeerCall call) {
            this.connection = connection;
            this.id = id;
            this.call = call;
        }

        @Override
        public void sendResponse(Object response) {
            PeerFrame frame = PeerFrame.reply(id, call, (Message) response);
            try {
                // For entries, this is the log's thread.
                frame.reply(connection);
            } catch (IOException e) {
                // The connection has ended, so the peer no longer waits for the reply.
                LOG.debug("reply by {}: {}", connection, e.toString());
                connection.close();
            }
        }

        /** Only used by JRaft's own processor of entries; see {@link EntriesProcessor}. */
        @Override
        public Connection getConnection() {
            throw new UnsupportedOperationException("a peer's connection");
        }

        @Override
        public String getRemoteAddress() {
            return connection.toString();
        }
    }

    /**
     * Answers requests for votes. A replica that refuses a candidate with a shorter log becomes a candidate itself at once, without waiting
     * for its timer. Otherwise {@link ReplicationPace} would slow down failover, because a paced follower cannot win after a busy leader has
     * failed.
     */
    private static final class VoteProcessor extends RequestVoteRequestProcessor {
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
}
