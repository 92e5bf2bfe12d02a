package io.dbfs.cluster.mirror;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.proto.ClusterDuty;
import io.dbfs.proto.MirrorLag;
import io.dbfs.proto.MirrorRecord;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Copies the other cluster of a mirror pair while this process leads the mirror. Thread-safe. */
public final class MirrorWorker implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(MirrorWorker.class);

    private final Supplier<ClusterDuty> duties;
    private final Supplier<Optional<MirrorRecord>> records;
    private final MirrorPorts ports;
    private final Runnable signal;
    private volatile @Nullable MirrorRun run;
    private volatile String trouble = "";
    private volatile boolean closed;
    /** Whether the recorded position is unusable because the source's log no longer reaches back to it. */
    private boolean comparesAgain;

    /**
     * @param duties returns the duty of the cluster that this process leads, or the default instance if it leads none
     * @param records returns the progress of earlier runs
     * @param signal schedules a call of {@link #tick}
     */
    public MirrorWorker(
            Supplier<ClusterDuty> duties,
            Supplier<Optional<MirrorRecord>> records,
            MirrorPorts ports,
            Runnable signal) {
        this.duties = duties;
        this.records = records;
        this.ports = ports;
        this.signal = signal;
    }

    /** Copies what has changed; called about once a second, by one thread at a time. Blocks for as long as there is something to copy. */
    public void tick() {
        ClusterDuty duty = duties.get();
        MirrorRun current = run;
        if (current != null && current.isOver()) {
            current.close();
            run = null;
            current = null;
        }
        if (duty.getCopies().isEmpty() || closed) {
            return;
        }
        try {
            if (current == null) {
                Optional<MirrorRecord> record = comparesAgain ? Optional.empty() : records.get();
                comparesAgain = false;
                current = new MirrorRun(
                        duty, () -> closed ? ClusterDuty.getDefaultInstance() : duties.get(), record, ports, signal);
                run = current;
            }
            current.poll();
            // Under constant writes, work() does not return.
            report("");
            current.work();
        } catch (FsException failure) {
            if (failure.errno() == Errno.ERANGE || failure.errno() == Errno.ESTALE) {
                restart();
                comparesAgain = true;
            }
            report(String.valueOf(failure.getMessage()));
        }
    }

    private void restart() {
        MirrorRun current = run;
        if (current != null) {
            current.close();
            run = null;
        }
    }

    private void report(String now) {
        if (!now.equals(trouble)) {
            if (now.isEmpty()) {
                LOG.info("mirroring has resumed");
            } else {
                LOG.warn("mirroring is interrupted: {}", now);
            }
            trouble = now;
        }
    }

    /** How far the copies are behind; empty if this process copies nothing. */
    public Optional<MirrorLag> lag() {
        MirrorRun current = run;
        if (current == null || current.isOver()) {
            return Optional.empty();
        }
        MirrorLag lag = current.lag();
        return Optional.of(
                trouble.isEmpty() ? lag : lag.toBuilder().setTrouble(trouble).build());
    }

    @Override
    public void close() {
        closed = true;
        restart();
    }
}
