package io.dbfs.client.chunk;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.dbfs.common.ChunkId;
import io.dbfs.common.NodeId;
import io.dbfs.common.Refusals;
import io.dbfs.natives.ReadableFile;
import io.dbfs.natives.UnixSocket;
import io.dbfs.proto.DescriptorReply;
import io.dbfs.proto.DescriptorRequest;
import io.dbfs.proto.DescriptorSocket;
import io.dbfs.rpc.bulk.BlockChecksums;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Requests open chunk files from one storage process on this host, one at a time over one connection. Thread-safe. */
final class DescriptorClient implements AutoCloseable {
    /** Limit for one reply. Short, because a stopped node must not hold up readers, which can also read over the network. */
    private static final Duration TIMEOUT = Duration.ofMillis(500);

    private final DescriptorSocket address;
    private final Map<NodeId, DiskProgress> disks = new ConcurrentHashMap<>();

    @GuardedBy("this")
    private @Nullable UnixSocket socket;

    @GuardedBy("this")
    private boolean ended;

    DescriptorClient(DescriptorSocket address) {
        this.address = address;
    }

    /** Returns the progress tracker of one disk of the process. */
    DiskProgress disk(NodeId node) {
        return disks.computeIfAbsent(node, first -> new DiskProgress());
    }

    /**
     * Requests a chunk's file.
     *
     * @param direct opened for direct I/O
     * @return null when the node refuses; otherwise the caller closes it
     * @throws IOException when the node is gone, does not reply, or runs as another user; the client is unusable then
     */
    synchronized @Nullable ChunkDescriptor open(NodeId node, ChunkId chunk, boolean direct) throws IOException {
        if (ended) {
            throw new IOException("client is closed");
        }
        try {
            UnixSocket connected = connected();
            connected.send(
                    DescriptorRequest.newBuilder()
                            .setNodeId(node.value())
                            .setChunkId(chunk.value())
                            .setDirect(direct)
                            .build()
                            .toByteArray(),
                    null);
            return descriptor(connected.receive());
        } catch (IOException e) {
            close();
            throw e;
        }
    }

    @GuardedBy("this")
    private UnixSocket connected() throws IOException {
        if (socket == null) {
            socket = UnixSocket.connect(address.getName(), TIMEOUT);
            if (socket.peerUser() != address.getUid()) {
                throw new IOException("another user's process listens at " + address.getName());
            }
        }
        return socket;
    }

    private static @Nullable ChunkDescriptor descriptor(UnixSocket.Message message) throws IOException {
        ReadableFile file = message.file();
        try {
            DescriptorReply reply = DescriptorReply.parseFrom(message.bytes());
            if (Refusals.refused(reply.getRefusal())) {
                return null;
            }
            int checkedBytes = reply.getCheckedBytes() == 0 ? BlockChecksums.BLOCK_BYTES : reply.getCheckedBytes();
            if (file == null || reply.getCrc32CCount() != BlockChecksums.count(reply.getLength(), checkedBytes)) {
                throw new IOException(
                        "invalid reply: " + reply.getCrc32CCount() + " checksums, file: " + (file != null));
            }
            int[] checksums = new int[reply.getCrc32CCount()];
            for (int i = 0; i < checksums.length; i++) {
                checksums[i] = reply.getCrc32C(i);
            }
            ChunkDescriptor descriptor = new ChunkDescriptor(file, reply.getLength(), checkedBytes, checksums);
            file = null;
            return descriptor;
        } finally {
            if (file != null) {
                file.close();
            }
        }
    }

    @Override
    public synchronized void close() {
        ended = true;
        if (socket != null) {
            socket.close();
            socket = null;
        }
    }
}
