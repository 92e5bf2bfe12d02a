package io.dbfs.raft.jraft.peer;

import com.alipay.sofa.jraft.option.RpcOptions;
import com.alipay.sofa.jraft.rpc.RaftRpcFactory;
import com.alipay.sofa.jraft.rpc.RpcClient;
import com.alipay.sofa.jraft.rpc.RpcServer;
import com.alipay.sofa.jraft.util.Endpoint;
import com.alipay.sofa.jraft.util.SPI;

/** Makes JRaft use the wire protocol between replicas. Public because JRaft loads it as a service. */
@SPI(priority = 2)
public final class PeerRpcFactory implements RaftRpcFactory {
    /** Not needed: {@link PeerCall} lists all messages. */
    @Override
    public void registerProtobufSerializer(String className, Object... arguments) {}

    /** Passes the replica's options on to {@link #createRpcClient}. */
    private record Options(ProtectedNodeOptions node) implements ConfigHelper<RpcClient> {
        @Override
        public void config(RpcClient client) {
            // The constructor has them.
        }
    }

    @Override
    public ConfigHelper<RpcClient> defaultJRaftClientConfigHelper(RpcOptions options) {
        return new Options((ProtectedNodeOptions) options);
    }

    @Override
    public RpcClient createRpcClient(ConfigHelper<RpcClient> options) {
        ProtectedNodeOptions node = ((Options) options).node();
        return new PeerClient(node.security(), node.pace()::afterReply, node.replicators());
    }

    /** Not supported: JRaft's server would need a port of its own. */
    @Override
    public RpcServer createRpcServer(Endpoint endpoint, ConfigHelper<RpcServer> helper) {
        throw new UnsupportedOperationException("a server for JRaft (expected: " + PeerService.class.getName() + ")");
    }
}
