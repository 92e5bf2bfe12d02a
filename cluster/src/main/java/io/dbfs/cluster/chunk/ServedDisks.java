package io.dbfs.cluster.chunk;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.Refusals;
import io.dbfs.proto.Refusal;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;

/** Finds the disk of a request by the node ID in it, which the mounts of all releases send. Thread-safe. */
public final class ServedDisks {
    private final List<ServedDisk> disks = new CopyOnWriteArrayList<>();
    private volatile boolean hasSeveral;
    private volatile Optional<ShardedChunks> sharded = Optional.empty();

    /** Lets all disks serve the cluster's encoded chunks. */
    public void serve(ShardedChunks chunks) {
        sharded = Optional.of(chunks);
    }

    /** Returns nothing if the cluster has no encoded chunks. */
    Optional<ShardedChunks> sharded() {
        return sharded.filter(ShardedChunks::mayExist);
    }

    public void add(ServedDisk disk) {
        disks.add(disk);
    }

    public void remove(ServedDisk disk) {
        disks.remove(disk);
    }

    /** Notes that the process has further disks, which need not be open yet. */
    public void expectSeveral() {
        hasSeveral = true;
    }

    public boolean hasSeveral() {
        return hasSeveral;
    }

    Optional<ServedDisk> find(int node) {
        for (ServedDisk disk : disks) {
            if (disk.serves(node)) {
                return Optional.of(disk);
            }
        }
        return Optional.empty();
    }

    ServedDisk require(int node) {
        return find(node).orElseThrow(() -> absent(node));
    }

    /** A disk that may return must look like an unreachable node, for which clients wait, and not like a lost replica. */
    FsException absent(int node) {
        return hasSeveral || disks.isEmpty()
                ? new FsException(Errno.ENOTCONN, "node " + node + " is not in service at this address")
                : new FsException(
                        Errno.ESTALE, "the request is for node " + node + ", but another node has this address");
    }

    /** Runs a call for a disk. If the disk is absent or too far behind, {@code refused} receives the reason instead. */
    void call(int node, Consumer<ServedDisk> work, Consumer<Refusal> refused) {
        ServedDisk disk = find(node).orElse(null);
        if (disk == null) {
            refused.accept(Refusals.of(absent(node)));
        } else if (!hasSeveral) {
            work.accept(disk);
        } else {
            try {
                disk.calls.execute(() -> work.accept(disk));
            } catch (RejectedExecutionException e) {
                refused.accept(Refusals.of(Errno.EAGAIN, "the disk of node " + node + " is not responding"));
            }
        }
    }
}
