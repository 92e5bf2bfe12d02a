package io.dbfs.raft.jraft.peer;

import com.alipay.sofa.jraft.NodeManager;
import com.alipay.sofa.jraft.util.Endpoint;
import com.alipay.sofa.jraft.util.NamedThreadFactory;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.dbfs.rpc.wire.WireServer;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** The Raft services of this process, one for each address, shared by the groups with a replica there. Thread-safe. */
public final class RaftServers {
    /** A replica that fetches a Raft snapshot occupies a thread, so there are more threads than groups in a process. */
    private static final int THREADS_MAX = 8;

    private static final int QUEUED_MAX = 4096;
    private static final long IDLE_SECONDS = 30;

    @GuardedBy("this")
    private final Map<String, Shared> served = new HashMap<>();

    /** Registers a group at an address where {@code wire} listens. */
    public synchronized void acquire(String raftAddress, WireServer wire) {
        Shared shared = served.get(raftAddress);
        if (shared == null) {
            shared = start(raftAddress, wire);
            served.put(raftAddress, shared);
        }
        shared.groups++;
    }

    /** Unregisters a group; the last one ends the service. */
    public synchronized void release(String raftAddress) {
        Shared shared = served.get(raftAddress);
        if (shared != null && --shared.groups == 0) {
            served.remove(raftAddress);
            NodeManager.getInstance().removeAddress(Peers.peer(raftAddress).getEndpoint());
            // Remove the service first: its connections use these threads.
            shared.wire.remove(shared.service);
            shared.handlers.shutdown();
        }
    }

    private static Shared start(String raftAddress, WireServer wire) {
        ThreadPoolExecutor handlers = new ThreadPoolExecutor(
                THREADS_MAX,
                THREADS_MAX,
                IDLE_SECONDS,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(QUEUED_MAX),
                new NamedThreadFactory("raft-rpc-" + raftAddress + "-", true));
        handlers.allowCoreThreadTimeOut(true);
        Endpoint endpoint = Peers.peer(raftAddress).getEndpoint();
        // JRaft starts a replica only at an address that is registered as served.
        NodeManager.getInstance().addAddress(endpoint);
        PeerService service = new PeerService(handlers);
        wire.add(service);
        return new Shared(wire, service, handlers);
    }

    private static final class Shared {
        private final WireServer wire;
        private final PeerService service;
        private final ThreadPoolExecutor handlers;
        private int groups;

        Shared(WireServer wire, PeerService service, ThreadPoolExecutor handlers) {
            this.wire = wire;
            this.service = service;
            this.handlers = handlers;
        }
    }
}
