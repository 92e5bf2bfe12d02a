package io.dbfs.client.chunk;

import io.dbfs.client.model.ChunkPlacement;
import io.dbfs.client.model.ChunkReplica;
import io.dbfs.common.ChunkId;
import io.dbfs.common.FsException;
import io.dbfs.common.NodeId;
import io.dbfs.common.buffer.DirectIo;
import io.dbfs.natives.ProcessUser;
import io.dbfs.proto.DescriptorSocket;
import io.dbfs.rpc.bulk.ShortCircuit;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Short-circuit local reads: reads chunks through file descriptors that nodes on this host pass over a Unix socket, as in HDFS.
 * Thread-safe.
 */
final class DescriptorReads implements ShortCircuit, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(DescriptorReads.class);
    private static final int ROOT = 0;
    /** How long to read over the network after a node refused to pass a descriptor. */
    private static final Duration AVOIDED = Duration.ofSeconds(10);

    private final LongSupplier nanoClock;
    private final DescriptorCache open;
    private final ConcurrentMap<String, DescriptorClient> nodes = new ConcurrentHashMap<>();
    private final ConcurrentMap<String, Long> avoidedUntilNanos = new ConcurrentHashMap<>();
    /** Set when there is no native library, or after close. */
    private volatile boolean off;

    DescriptorReads(ScheduledExecutorService timer, LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
        this.open = new DescriptorCache(timer, nanoClock);
    }

    @Override
    public boolean isSocketWanted(String address) {
        Long until = avoidedUntilNanos.get(address);
        return !off && !nodes.containsKey(address) && (until == null || until - nanoClock.getAsLong() <= 0);
    }

    @Override
    public void learned(String address, DescriptorSocket socket) {
        if (off) {
            return;
        }
        try {
            int user = ProcessUser.id();
            // Nodes refuse other users.
            if (user == ROOT || user == socket.getUid()) {
                nodes.putIfAbsent(address, new DescriptorClient(socket));
            } else {
                avoid(address);
            }
        } catch (LinkageError e) {
            off = true;
            LOG.info("no short-circuit reads; reading local chunks over the network: {}", e.toString());
        }
    }

    @Override
    public boolean read(NodeId node, String address, ChunkId chunk, int offset, ByteBuffer target) {
        DescriptorClient client = nodes.get(address);
        if (client == null || !target.isDirect()) {
            return false;
        }
        boolean direct = DirectIo.suits(target, offset);
        if ((direct && read(client, new DescriptorCache.Key(address, node, chunk, /* direct= */ true), offset, target))
                || read(client, new DescriptorCache.Key(address, node, chunk, /* direct= */ false), offset, target)) {
            target.position(target.limit());
            return true;
        }
        return false;
    }

    /** As {@link ChunkTransport#readLocal}. */
    boolean readLocal(ChunkPlacement chunk, int offset, ByteBuffer target) {
        if (nodes.isEmpty() || !target.isDirect()) {
            return false;
        }
        for (ChunkReplica replica : chunk.replicas()) {
            DescriptorClient client = nodes.get(replica.address());
            if (client != null && !chunk.slow().contains(replica.node())) {
                DescriptorCache.Key key =
                        new DescriptorCache.Key(replica.address(), replica.node(), chunk.chunk(), /* direct= */ false);
                ChunkDescriptor descriptor = descriptor(client, key);
                return descriptor != null
                        && descriptor.hasPageChecksums()
                        && read(client, descriptor, key, offset, target);
            }
        }
        return false;
    }

    private boolean read(DescriptorClient client, DescriptorCache.Key key, int offset, ByteBuffer target) {
        ChunkDescriptor descriptor = descriptor(client, key);
        return descriptor != null && read(client, descriptor, key, offset, target);
    }

    private boolean read(
            DescriptorClient client,
            ChunkDescriptor descriptor,
            DescriptorCache.Key key,
            int offset,
            ByteBuffer target) {
        if (!descriptor.isReadable(offset, target.remaining())
                || !client.disk(key.node()).begin(nanoClock.getAsLong())) {
            return false;
        }
        try {
            descriptor.read(offset, target);
            return true;
        } catch (IOException | FsException e) {
            // The file was closed concurrently, the disk failed, or the chunk is damaged. The network read that follows
            // reports any error.
            LOG.debug("short-circuit read of chunk {} at {} failed: {}", key.chunk(), key.address(), e.toString());
            open.remove(key);
            return false;
        } finally {
            client.disk(key.node()).end(nanoClock.getAsLong());
        }
    }

    private @Nullable ChunkDescriptor descriptor(DescriptorClient client, DescriptorCache.Key key) {
        ChunkDescriptor descriptor = open.get(key);
        return descriptor != null ? descriptor : ask(client, key);
    }

    private @Nullable ChunkDescriptor ask(DescriptorClient client, DescriptorCache.Key key) {
        try {
            synchronized (client) {
                // Another thread may have opened it while this one waited.
                ChunkDescriptor meanwhile = open.get(key);
                if (meanwhile != null) {
                    return meanwhile;
                }
                ChunkDescriptor descriptor = client.open(key.node(), key.chunk(), key.direct());
                if (descriptor != null) {
                    open.put(key, descriptor);
                }
                return descriptor;
            }
        } catch (IOException e) {
            if (nodes.remove(key.address(), client)) {
                LOG.debug("no short-circuit reads from the node at {}: {}", key.address(), e.toString());
                avoid(key.address());
            }
            return null;
        }
    }

    private void avoid(String address) {
        avoidedUntilNanos.put(address, nanoClock.getAsLong() + AVOIDED.toNanos());
    }

    /** Number of open files. */
    int openFiles() {
        return open.size();
    }

    @Override
    public void close() {
        off = true;
        nodes.values().forEach(DescriptorClient::close);
        nodes.clear();
        open.close();
    }
}
