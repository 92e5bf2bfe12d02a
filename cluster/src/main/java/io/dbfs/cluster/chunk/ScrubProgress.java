package io.dbfs.cluster.chunk;

import com.google.protobuf.TextFormat;
import io.dbfs.common.ChunkId;
import io.dbfs.common.DurableFiles;
import io.dbfs.common.metrics.Metrics;
import io.dbfs.proto.GetScrubReply;
import io.dbfs.proto.RunningTask;
import io.dbfs.proto.ScrubPass;
import io.dbfs.proto.ScrubRecord;
import io.dbfs.proto.StorageFigures;
import io.dbfs.proto.TaskKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * How far a node's scrubbing is, and what it found. Stored in a file of the data directory, so that a pass continues after a restart;
 * what happened since the last {@link #save} is then repeated. Thread-safe.
 */
public final class ScrubProgress {
    private static final Logger LOG = LoggerFactory.getLogger(ScrubProgress.class);
    private static final String FILE = "SCRUB";
    private static final int FORMAT = 1;
    /** Damaged replicas beyond this limit are counted when they are found, but not when they are repaired. */
    private static final int WAITING_MAX = 10_000;

    private final @Nullable Path file;
    /** The running pass, with {@code began_millis} 0 if there is none. */
    private ScrubPass.Builder current;
    /** The last completed pass, with {@code began_millis} 0 if there is none. */
    private ScrubPass.Builder last;

    private final Set<Long> waiting;
    private boolean changed;
    private volatile MountCheck mounted = () -> {};

    /** Fails if the directory's disk is no longer mounted. */
    @FunctionalInterface
    public interface MountCheck {
        void require() throws IOException;
    }

    private ScrubProgress(@Nullable Path file, ScrubRecord record) {
        this.file = file;
        current = record.getCurrent().toBuilder();
        last = record.getLast().toBuilder();
        waiting = new LinkedHashSet<>(record.getWaitingList());
    }

    /**
     * Loads it from a data directory. A file that is damaged or of a newer format is ignored: the next pass begins from the start.
     *
     * @throws IOException if the file exists and cannot be read
     */
    public static ScrubProgress load(Path directory) throws IOException {
        Path file = directory.resolve(FILE);
        return new ScrubProgress(file, Files.exists(file) ? read(file) : ScrubRecord.getDefaultInstance());
    }

    /** Runs a check before each write of the file. Returns this. */
    public ScrubProgress guardedBy(MountCheck check) {
        mounted = check;
        return this;
    }

    /** Returns progress that is not persisted. */
    public static ScrubProgress inMemory() {
        return new ScrubProgress(null, ScrubRecord.getDefaultInstance());
    }

    private static ScrubRecord read(Path file) throws IOException {
        ScrubRecord.Builder record = ScrubRecord.newBuilder();
        try {
            TextFormat.Parser.newBuilder().setAllowUnknownFields(true).build().merge(Files.readString(file), record);
        } catch (TextFormat.ParseException e) {
            LOG.warn("{} is damaged; all chunks are verified from the start: {}", file, e.getMessage());
            return ScrubRecord.getDefaultInstance();
        }
        return record.getFormat() == FORMAT ? record.build() : ScrubRecord.getDefaultInstance();
    }

    /** When the running pass began; empty: none is running. */
    synchronized Optional<Instant> runningSince() {
        return began(current);
    }

    /** When the last completed pass began. */
    synchronized Optional<Instant> lastBegan() {
        return began(last);
    }

    private static Optional<Instant> began(ScrubPass.Builder pass) {
        return pass.getBeganMillis() == 0 ? Optional.empty() : Optional.of(Instant.ofEpochMilli(pass.getBeganMillis()));
    }

    /** Begins a pass unless one is running; returns when the running one began. */
    synchronized Instant begin(Instant now) {
        return runningSince().orElseGet(() -> {
            current = ScrubPass.newBuilder().setBeganMillis(now.toEpochMilli());
            changed = true;
            return now;
        });
    }

    /** The last chunk that the running pass has read; before the first, an id below all others. */
    synchronized ChunkId position() {
        return new ChunkId(current.getPosition());
    }

    /** The running pass has read a chunk of this many bytes, or found that it cannot be read. */
    synchronized void passed(ChunkId chunk, int bytes) {
        current.setPosition(chunk.value()).setCopies(current.getCopies() + 1).setBytes(current.getBytes() + bytes);
        changed = true;
    }

    /** The running pass leaves out a chunk that was written since it began. */
    synchronized void skipped(ChunkId chunk) {
        current.setPosition(chunk.value());
        changed = true;
    }

    /** Ends the running pass and returns it. */
    synchronized ScrubPass end(Instant now) {
        last = current.setEndedMillis(now.toEpochMilli());
        current = ScrubPass.newBuilder();
        changed = true;
        return last.build();
    }

    /** Counts a damaged copy, once until it is repaired. */
    synchronized void damaged(ChunkId chunk) {
        boolean isNew = waiting.size() < WAITING_MAX ? waiting.add(chunk.value()) : !waiting.contains(chunk.value());
        if (isNew) {
            ScrubPass.Builder pass = latest();
            pass.setDamaged(pass.getDamaged() + 1);
            changed = true;
        }
    }

    /** Counts a copy that should be here and is not. */
    synchronized void missing() {
        ScrubPass.Builder pass = latest();
        pass.setMissing(pass.getMissing() + 1);
        changed = true;
    }

    /** These copies were replaced here, or deleted because there are enough others. Counts those that were damaged. */
    public synchronized void replaced(Collection<ChunkId> chunks) {
        for (ChunkId chunk : chunks) {
            if (waiting.remove(chunk.value())) {
                ScrubPass.Builder pass = latest();
                pass.setRepaired(pass.getRepaired() + 1);
                changed = true;
            }
        }
    }

    /** The running pass, or the last one. */
    private ScrubPass.Builder latest() {
        return current.getBeganMillis() == 0 ? last : current;
    }

    /** The running pass as a task, on a node with {@code chunkBytes} of chunks. */
    public synchronized Optional<RunningTask> task(long chunkBytes, Instant now) {
        return runningSince()
                .map(began -> RunningTask.newBuilder()
                        .setKind(TaskKind.TASK_SCRUB)
                        .setRunningMillis(
                                Math.max(0, Duration.between(began, now).toMillis()))
                        .setDoneBytes(current.getBytes())
                        .setTotalBytes(Math.max(current.getBytes(), chunkBytes))
                        .build());
    }

    /** Registers the scrub metrics. */
    public void describe(Metrics metrics) {
        metrics.gauge(
                "dbfs_scrub_damaged_chunks",
                "Damaged replicas on this node that have not been repaired yet.",
                this::waitingCount);
        metrics.gauge(
                "dbfs_scrub_running",
                "1 if a scrub is running on this node, otherwise 0.",
                () -> runningSince().isPresent() ? 1 : 0);
        metrics.gauges(
                "dbfs_scrub_last_begin_timestamp_seconds",
                "Start time of the last completed scrub on this node.",
                values -> lastBegan().ifPresent(began -> values.add(began.toEpochMilli() / 1000.0)));
    }

    private synchronized int waitingCount() {
        return waiting.size();
    }

    /** Describes the passes, without the node's chunks. */
    synchronized GetScrubReply.Builder describe() {
        GetScrubReply.Builder reply = GetScrubReply.newBuilder().addAllWaiting(waiting);
        runningSince().ifPresent(began -> reply.setCurrent(current));
        lastBegan().ifPresent(began -> reply.setLast(last));
        return reply;
    }

    /**
     * Returns the scrub figures for the node's reports. A pass starts one interval after the previous one and should
     * finish within another.
     *
     * @param interval the period in which every chunk is verified once
     */
    public synchronized StorageFigures.Builder figures(Duration interval, Instant now) {
        Instant due = lastBegan()
                .map(began -> began.plus(interval.multipliedBy(2)))
                .or(() -> runningSince().map(began -> began.plus(interval)))
                .orElse(now);
        ScrubPass.Builder pass = latest();
        return StorageFigures.newBuilder()
                .setScrubOverdueMillis(Math.max(0, Duration.between(due, now).toMillis()))
                .setDamagedCopies(pass.getDamaged() + pass.getMissing())
                .setDamagedWaiting(waiting.size());
    }

    /** Stores changes durably. Called by one thread at a time. A failure is logged: a restart then repeats more. */
    void save() {
        ScrubRecord record = changes();
        if (file == null || record == null) {
            return;
        }
        try {
            mounted.require();
            DurableFiles.write(file, TextFormat.printer().printToString(record));
        } catch (IOException e) {
            LOG.warn("the position of the scrub could not be stored in {}: {}", file, e.toString());
        }
    }

    private synchronized @Nullable ScrubRecord changes() {
        if (!changed) {
            return null;
        }
        changed = false;
        return ScrubRecord.newBuilder()
                .setFormat(FORMAT)
                .setCurrent(current)
                .setLast(last)
                .addAllWaiting(waiting)
                .build();
    }
}
