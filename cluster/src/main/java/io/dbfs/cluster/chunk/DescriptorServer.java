package io.dbfs.cluster.chunk;

import io.dbfs.cluster.chunk.store.ChunkFile;
import io.dbfs.common.ChunkId;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.Refusals;
import io.dbfs.common.concurrent.DaemonThreads;
import io.dbfs.natives.NativeException;
import io.dbfs.natives.ProcessUser;
import io.dbfs.natives.ReadableFile;
import io.dbfs.natives.UnixListener;
import io.dbfs.natives.UnixSocket;
import io.dbfs.proto.DescriptorReply;
import io.dbfs.proto.DescriptorRequest;
import io.dbfs.proto.DescriptorSocket;
import java.io.EOFException;
import java.io.IOException;
import java.time.Duration;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes open chunk files to processes on this host, for short-circuit local reads. Serves only processes that could open the
 * files themselves: those of root and of the user this node runs as. Thread-safe.
 */
final class DescriptorServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(DescriptorServer.class);
    /** A mount uses one connection for each cluster. */
    private static final int CLIENTS_MAX = 64;

    private static final long IDLE_SECONDS = 10;
    private static final Duration SEND_TIMEOUT = Duration.ofSeconds(5);
    private static final int ROOT = 0;

    private final ServedDisks disks;
    private final int user = ProcessUser.id();
    private final DescriptorSocket address;
    private final UnixListener listener;
    private final Set<UnixSocket> clients = ConcurrentHashMap.newKeySet();
    private final ThreadPoolExecutor threads;
    private volatile boolean closed;

    /**
     * Starts listening.
     *
     * @throws NativeException if the system has no more sockets
     */
    DescriptorServer(ServedDisks disks) throws NativeException {
        this.disks = disks;
        address = DescriptorSocket.newBuilder()
                .setName("dbfs-" + UUID.randomUUID())
                .setUid(user)
                .build();
        listener = UnixListener.bind(address.getName());
        // One more thread accepts connections.
        threads = new ThreadPoolExecutor(
                0,
                CLIENTS_MAX + 1,
                IDLE_SECONDS,
                TimeUnit.SECONDS,
                new SynchronousQueue<>(),
                DaemonThreads.factory("descriptors"));
        threads.execute(this::acceptAll);
    }

    /** The address it listens on. */
    DescriptorSocket address() {
        return address;
    }

    private void acceptAll() {
        while (!closed) {
            try {
                accept(listener.accept());
            } catch (NativeException e) {
                if (!closed) {
                    // Most likely out of descriptors; mounts then read over the network.
                    LOG.warn("short-circuit local reads are disabled from now on: {}", e.getMessage());
                    listener.close();
                }
                return;
            }
        }
    }

    private void accept(UnixSocket client) {
        clients.add(client);
        try {
            threads.execute(() -> serve(client));
        } catch (RejectedExecutionException e) {
            LOG.debug("refused a local reader: {} are connected already", CLIENTS_MAX);
            end(client);
        }
    }

    private void serve(UnixSocket client) {
        try {
            int peer = client.peerUser();
            if (peer != ROOT && peer != user) {
                LOG.warn("refused chunk files to a process of user {}", Integer.toUnsignedString(peer));
                return;
            }
            client.limitSending(SEND_TIMEOUT);
            while (!closed) {
                answer(client, DescriptorRequest.parseFrom(client.receive().bytes()));
            }
        } catch (EOFException e) {
            LOG.trace("a local reader disconnected");
        } catch (IOException e) {
            LOG.debug("connection of a local reader failed: {}", e.toString());
        } finally {
            end(client);
        }
    }

    private void end(UnixSocket client) {
        clients.remove(client);
        client.close();
    }

    private void answer(UnixSocket client, DescriptorRequest request) throws NativeException {
        ChunkFile chunk;
        ReadableFile file;
        try {
            chunk = find(request);
            file = open(chunk, request.getDirect());
        } catch (FsException e) {
            // The client falls back to reading over the network, and reports this reason.
            DescriptorReply refusal =
                    DescriptorReply.newBuilder().setRefusal(Refusals.of(e)).build();
            client.send(refusal.toByteArray(), null);
            return;
        }
        DescriptorReply.Builder reply =
                DescriptorReply.newBuilder().setLength(chunk.length()).setCheckedBytes(chunk.checkedBytes());
        for (int checksum : chunk.checksums()) {
            reply.addCrc32C(checksum);
        }
        try (file) {
            client.send(reply.build().toByteArray(), file);
        }
    }

    private ChunkFile find(DescriptorRequest request) {

        ChunkId id = new ChunkId(request.getChunkId());
        return disks.require(request.getNodeId())
                .store
                .file(id)
                .orElseThrow(() -> new FsException(Errno.ENOENT, "chunk " + id + " is not stored in a file"));
    }

    private static ReadableFile open(ChunkFile chunk, boolean direct) {
        String path = chunk.path().toString();
        if (direct && chunk.direct()) {
            try {
                return ReadableFile.open(path, /* direct= */ true);
            } catch (NativeException e) {
                LOG.debug("{} does not support direct I/O: {}", path, e.getMessage());
            }
        }
        try {
            return ReadableFile.open(path, /* direct= */ false);
        } catch (NativeException e) {
            LOG.debug("{} cannot be opened: {}", path, e.getMessage());
            throw new FsException(Errno.EIO, "the chunk's file cannot be opened");
        }
    }

    @Override
    public void close() {
        closed = true;
        listener.close();
        clients.forEach(UnixSocket::close);
        threads.shutdown();
    }
}
