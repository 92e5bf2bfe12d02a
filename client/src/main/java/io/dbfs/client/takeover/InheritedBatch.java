package io.dbfs.client.takeover;

import io.dbfs.client.codec.PlacementCodec;
import io.dbfs.client.model.ChunkPlacement;
import io.dbfs.client.model.Extent;
import io.dbfs.client.model.ExtentSource;
import io.dbfs.common.InodeId;
import io.dbfs.common.takeover.Intent;
import io.dbfs.common.takeover.KeptRecord;
import io.dbfs.common.takeover.KeptStore;
import io.dbfs.common.takeover.RecordKind;
import io.dbfs.proto.KeptTimes;
import io.dbfs.proto.KeptWrite;
import io.dbfs.proto.Placement;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** A write batch that an earlier daemon has left uncommitted; see {@link KeptBatch}. Used by one thread at a time. */
public final class InheritedBatch {
    private final KeptRecord batch;
    private final Intent commit;
    private final List<KeptRecord> parts = new ArrayList<>();
    private final List<Write> writes = new ArrayList<>();
    private final List<Extent> segments = new ArrayList<>();
    private final List<Extent> chunks = new ArrayList<>();
    private long timeNanos;
    private OptionalLong atimeNanos = OptionalLong.empty();
    private OptionalLong mtimeNanos = OptionalLong.empty();

    /** Bytes of the log from {@code position} on that belong at {@code offset} in the file. */
    public record Write(long position, long offset, int length) {}

    private InheritedBatch(KeptRecord batch, Intent commit) {
        this.batch = batch;
        this.commit = commit;
    }

    /** Returns all batches, oldest first. This must precede the release of any effect of their commits. */
    public static List<InheritedBatch> claim(KeptStore store) {
        Map<Long, InheritedBatch> batches = new LinkedHashMap<>();
        for (KeptRecord batch : store.claim(RecordKind.BATCH)) {
            batches.put(batch.order(), new InheritedBatch(batch, store.resume(KeptBatch.intentOf(batch))));
        }
        List<KeptRecord> parts = Stream.of(
                        RecordKind.SEGMENT, RecordKind.STORED_CHUNK, RecordKind.WRITE, RecordKind.TIMES)
                .flatMap(kind -> store.claim(kind).stream())
                .sorted(Comparator.comparingLong(KeptRecord::order))
                .toList();
        for (KeptRecord part : parts) {
            InheritedBatch batch = batches.get(part.owner());
            if (batch == null) {
                part.release();
            } else {
                batch.add(part);
            }
        }
        return List.copyOf(batches.values());
    }

    private void add(KeptRecord part) {
        parts.add(part);
        if (part.is(RecordKind.SEGMENT)) {
            ByteBuffer bytes = part.payload();
            segments.add(new Extent(part.key(), bytes.capacity(), new ExtentSource.Inline(bytes, 0)));
        } else if (part.is(RecordKind.STORED_CHUNK)) {
            Placement stored = part.parse(Placement.parser());
            ChunkPlacement chunk = PlacementCodec.place(stored, 0).placement();
            chunks.add(new Extent(
                    part.key(), stored.getMaxBytes(), new ExtentSource.Stored(chunk, stored.getMaxBytes(), 0)));
        } else if (part.is(RecordKind.WRITE)) {
            KeptWrite write = part.parse(KeptWrite.parser());
            if (write.getLength() > 0) {
                writes.add(new Write(write.getPosition(), write.getOffset(), write.getLength()));
            }
            timeNanos = write.getTimeNanos();
            mtimeNanos = OptionalLong.empty();
        } else {
            KeptTimes times = part.parse(KeptTimes.parser());
            timeNanos = times.getTimeNanos();
            atimeNanos = times.hasAtimeNanos() ? OptionalLong.of(times.getAtimeNanos()) : OptionalLong.empty();
            mtimeNanos = times.hasMtimeNanos() ? OptionalLong.of(times.getMtimeNanos()) : OptionalLong.empty();
        }
    }

    public InodeId inode() {
        return new InodeId(batch.owner());
    }

    public boolean isAppended() {
        return batch.key() != 0;
    }

    /** The intent under which the batch must be committed. It has earlier effects if the commit had begun. */
    public Intent commit() {
        return commit;
    }

    /** The writes, oldest first. */
    public List<Write> writes() {
        return writes;
    }

    /** Returns the extents that hold the bytes of the log, by their position. Later extents replace earlier ones. */
    public List<Extent> log() {
        return Stream.concat(segments.stream(), chunks.stream()).toList();
    }

    /** The time of the last change. */
    public long timeNanos() {
        return timeNanos;
    }

    /** The access time that a program has set. */
    public OptionalLong atimeNanos() {
        return atimeNanos;
    }

    /** The modification time that a program has set after the last write. */
    public OptionalLong mtimeNanos() {
        return mtimeNanos;
    }

    /** As {@link KeptBatch#end}. */
    public void end() {
        batch.release();
        commit.end();
        parts.forEach(KeptRecord::release);
    }
}
