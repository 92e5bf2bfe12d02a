package io.dbfs.cluster.chunk;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.dbfs.common.concurrent.DaemonThreads;
import io.dbfs.natives.NativeException;
import io.dbfs.proto.DescriptorSocket;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node's {@link DescriptorServer}, started on demand for the first client on this host, because it loads a native library that
 * other nodes do not need. Thread-safe.
 */
final class DescriptorSharing implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(DescriptorSharing.class);

    private final ServedDisks disks;

    @GuardedBy("this")
    private boolean begun;

    @GuardedBy("this")
    private boolean closed;

    @GuardedBy("this")
    private @Nullable DescriptorServer server;

    DescriptorSharing(ServedDisks disks) {
        this.disks = disks;
    }

    /** Returns the server's address; empty while it is starting or if it is not supported. Does not block. */
    synchronized Optional<DescriptorSocket> socket() {
        if (!begun && !closed) {
            begun = true;
            DaemonThreads.start("descriptors-start", this::start);
        }
        return Optional.ofNullable(server).map(DescriptorServer::address);
    }

    private void start() {
        try {
            keep(new DescriptorServer(disks));
        } catch (NativeException | LinkageError e) {
            // There is no library for this CPU architecture, or the temporary directory does not allow loading one.
            LOG.info("short-circuit local reads are disabled: {}", e.toString());
        }
    }

    private synchronized void keep(DescriptorServer started) {
        if (closed) {
            started.close();
        } else {
            server = started;
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        if (server != null) {
            server.close();
            server = null;
        }
    }
}
