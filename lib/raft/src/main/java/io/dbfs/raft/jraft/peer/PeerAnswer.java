package io.dbfs.raft.jraft.peer;

import com.alipay.sofa.jraft.rpc.Connection;
import com.alipay.sofa.jraft.rpc.RpcContext;
import com.google.protobuf.Message;
import io.dbfs.rpc.wire.WireConnection;
import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Replies to one request of a peer, from any thread. */
final class PeerAnswer implements RpcContext {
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
