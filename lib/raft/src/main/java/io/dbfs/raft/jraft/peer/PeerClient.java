package io.dbfs.raft.jraft.peer;

import com.alipay.sofa.jraft.ReplicatorGroup;
import com.alipay.sofa.jraft.error.InvokeTimeoutException;
import com.alipay.sofa.jraft.error.RemotingException;
import com.alipay.sofa.jraft.option.RpcOptions;
import com.alipay.sofa.jraft.rpc.InvokeCallback;
import com.alipay.sofa.jraft.rpc.InvokeContext;
import com.alipay.sofa.jraft.rpc.RpcClient;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.util.Endpoint;
import com.alipay.sofa.jraft.util.NamedThreadFactory;
import com.google.protobuf.Message;
import io.dbfs.common.security.TransportSecurity;
import io.dbfs.rpc.HostPort;
import io.dbfs.rpc.wire.WireConnection;
import io.dbfs.rpc.wire.WireKind;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A replica's connections to its peers: one for each lane, opened on first use, and reopened without back-off after a failure,
 * since a replica sends only five heartbeats per election timeout. Thread-safe.
 */
public final class PeerClient implements RpcClient {
    private static final Logger LOG = LoggerFactory.getLogger(PeerClient.class);
    private static final long IDLE_SECONDS = 10;

    private final ConcurrentMap<Key, PeerLink> links = new ConcurrentHashMap<>();
    /** At most one task for each link at a time. */
    private final ThreadPoolExecutor writers = new ThreadPoolExecutor(
            0,
            Integer.MAX_VALUE,
            IDLE_SECONDS,
            TimeUnit.SECONDS,
            new SynchronousQueue<>(),
            new NamedThreadFactory("raft-writer-", true));

    private final Set<Endpoint> unreachable = ConcurrentHashMap.newKeySet();
    private final TransportSecurity security;
    private final BiFunction<Endpoint, Object, Consumer<Message>> pace;
    private final Replicators replicators;
    private volatile boolean closed;

    public PeerClient(TransportSecurity security) {
        this(security, (peer, request) -> reply -> {}, new Replicators());
    }

    /** @param pace as {@link ReplicationPace#afterReply} */
    PeerClient(
            TransportSecurity security, BiFunction<Endpoint, Object, Consumer<Message>> pace, Replicators replicators) {
        this.security = security;
        this.pace = pace;
        this.replicators = replicators;
    }

    private record Key(Endpoint endpoint, PeerLane lane) {}

    @Override
    public boolean init(RpcOptions options) {
        return true;
    }

    @Override
    public void shutdown() {
        closed = true;
        links.values().forEach(PeerLink::close);
        writers.shutdown();
    }

    @Override
    public boolean checkConnection(Endpoint endpoint) {
        PeerLink link = links.get(new Key(endpoint, PeerLane.CONTROL));
        return link != null && !link.hasEnded();
    }

    /** True also while connecting: requests are queued until then, within their timeouts. */
    @Override
    public boolean checkConnection(Endpoint endpoint, boolean createIfAbsent) {
        return createIfAbsent ? !linkTo(new Key(endpoint, PeerLane.CONTROL)).hasEnded() : checkConnection(endpoint);
    }

    @Override
    public void closeConnection(Endpoint endpoint) {
        for (PeerLane lane : PeerLane.values()) {
            PeerLink link = links.remove(new Key(endpoint, lane));
            if (link != null) {
                link.close();
            }
        }
    }

    @Override
    public void registerConnectEventListener(ReplicatorGroup replicatorGroup) {
        replicators.attach(replicatorGroup);
    }

    @Override
    public Object invokeSync(Endpoint endpoint, Object request, @Nullable InvokeContext context, long timeoutMillis)
            throws InterruptedException, RemotingException {
        CompletableFuture<Object> reply = new CompletableFuture<>();
        InvokeCallback callback = (result, failure) -> {
            if (failure == null) {
                reply.complete(result);
            } else {
                reply.completeExceptionally(failure);
            }
        };
        invokeAsync(endpoint, request, context, callback, timeoutMillis);
        try {
            return reply.get(timeoutMillis, TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            throw new InvokeTimeoutException(e);
        } catch (ExecutionException e) {
            throw new RemotingException(e.getCause());
        }
    }

    @Override
    public void invokeAsync(
            Endpoint endpoint,
            Object request,
            @Nullable InvokeContext context,
            InvokeCallback callback,
            long timeoutMillis) {
        PeerCall call = PeerCall.ofRequest(request);
        if (!VoteGate.allows(request)) {
            callback.complete(null, new RemotingException("this replica is being refilled, and requests no votes"));
            return;
        }
        PeerReply reply = new PeerReply(call, callback, pace.apply(endpoint, request));
        if (replicators.isSuspended(endpoint)) {
            reply.fail(new RemotingException("the leader has stopped waiting for this new voter"));
            return;
        }
        PeerLink link = linkTo(new Key(endpoint, PeerLane.of(call, request)));
        link.send((Message) request, reply, Duration.ofMillis(timeoutMillis));
    }

    private PeerLink linkTo(Key key) {
        PeerLink link = links.get(key);
        if (link != null && link.isOutdated()) {
            link.close();
        }
        return link != null && !link.hasEnded()
                ? link
                : links.compute(key, (same, last) -> last == null || last.hasEnded() ? open(same) : last);
    }

    private PeerLink open(Key key) {
        String name = key.endpoint() + "-" + key.lane();
        PeerLink link = new PeerLink(
                name, () -> connect(key.endpoint()), writers, () -> replicators.reconnected(key.endpoint()));
        if (closed) {
            link.close();
        } else {
            link.start();
        }
        return link;
    }

    /** Called five times per election timeout; logs only the first failure. */
    private WireConnection connect(Endpoint endpoint) throws IOException {
        try {
            WireConnection connection = connectNow(endpoint);
            if (unreachable.remove(endpoint)) {
                LOG.info("peer {} is reachable again", endpoint);
            }
            return connection;
        } catch (IOException e) {
            if (unreachable.add(endpoint)) {
                LOG.warn("peer {} is unreachable, retrying: {}", endpoint, e.toString());
            }
            throw e;
        }
    }

    private WireConnection connectNow(Endpoint endpoint) throws IOException {
        InetSocketAddress address = HostPort.parse(endpoint.toString()).resolve();
        if (address.isUnresolved()) {
            throw new UnknownHostException(address.getHostString());
        }
        return WireConnection.connect(address, WireKind.RAFT, security);
    }

    /** Separate connections to one peer, so that long or slow transfers in one do not delay the others. */
    private enum PeerLane {
        /** Log entries and their probes, in order. */
        ENTRIES,
        /** Heartbeats, votes, and other short urgent messages. */
        CONTROL,
        /** Raft snapshots and their files. */
        SNAPSHOTS;

        static PeerLane of(PeerCall call, Object request) {
            return switch (call) {
                case APPEND_ENTRIES -> isHeartbeat((AppendEntriesRequest) request) ? CONTROL : ENTRIES;
                case REQUEST_VOTE, TIMEOUT_NOW, READ_INDEX, PING -> CONTROL;
                case INSTALL_SNAPSHOT, GET_FILE -> SNAPSHOTS;
            };
        }

        /** JRaft's own criterion. */
        private static boolean isHeartbeat(AppendEntriesRequest request) {
            return request.getEntriesCount() == 0 && !request.hasData();
        }
    }
}
