package io.dbfs.client.takeover;

import io.dbfs.client.codec.PlacementCodec;
import io.dbfs.client.model.ChunkPlacement;
import io.dbfs.common.InodeId;
import io.dbfs.common.buffer.BufferPool;
import io.dbfs.common.takeover.Intent;
import io.dbfs.common.takeover.KeptRecord;
import io.dbfs.common.takeover.KeptStore;
import io.dbfs.common.takeover.RecordKind;
import io.dbfs.proto.KeptTimes;
import io.dbfs.proto.KeptWrite;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Keeps one write batch, from which {@link InheritedBatch} can commit it. The batch's data is a log of bytes in the order in which they
 * were written. Its buffers take their segments from shared memory, so keeping the data costs no copy. Guarded by the lock of the file.
 */
public final class KeptBatch {
    private final KeptStore store;
    private final KeptRecord batch;
    private final Intent commit;
    private final List<KeptRecord> parts = new ArrayList<>();

    /** Overwrites in place do not count towards the limit of a batch, so only the last one is kept. */
    private KeptRecord overwrite = KeptRecord.NONE;

    private KeptRecord times = KeptRecord.NONE;
    private long logEnd;
    private boolean ended;

    public KeptBatch(KeptStore store, InodeId inode, boolean appended) {
        this.store = store;
        this.batch = store.add(RecordKind.BATCH, inode.value(), appended ? 1 : 0);
        this.commit = store.begin(intentOf(batch));
    }

    /** The kernel's requests have positive numbers. */
    static long intentOf(KeptRecord batch) {
        return -batch.order();
    }

    /** Whether an earlier daemon has accepted the data of a request, which must then not be written again. */
    public static boolean hasEarlierWrite(Intent intent) {
        return intent.takeEarlier(RecordKind.WRITE, 0).isPresent();
    }

    /** The intent under which the batch is committed. */
    public Intent commit() {
        return commit;
    }

    /** Extends the log by the range of one chunk. */
    public Chunk addChunk(int capacity) {
        Chunk chunk = new Chunk(logEnd);
        logEnd += capacity;
        return chunk;
    }

    /** Records a write, after its bytes were put into the log at {@code position}. */
    public void wrote(Intent intent, long position, long offset, int length, long nowNanos) {
        if (store.isKept()) {
            parts.add(write(
                    intent,
                    KeptWrite.newBuilder()
                            .setPosition(position)
                            .setOffset(offset)
                            .setLength(length),
                    nowNanos));
        }
    }

    /** Records a write that has replaced bytes of the log. If the daemon dies in the middle of that, the write is repeated. */
    public void overwrote(Intent intent, long nowNanos) {
        if (store.isKept()) {
            KeptRecord replaced = overwrite;
            overwrite = write(intent, KeptWrite.newBuilder(), nowNanos);
            replaced.release();
        }
    }

    private KeptRecord write(Intent intent, KeptWrite.Builder write, long nowNanos) {
        return store.addEffect(
                intent,
                RecordKind.WRITE,
                batch.order(),
                0,
                write.setTimeNanos(nowNanos).build());
    }

    /** Records all times that programs have set since the last write. */
    public void setTimes(OptionalLong atimeNanos, OptionalLong mtimeNanos, long nowNanos) {
        if (store.isKept()) {
            KeptTimes.Builder message = KeptTimes.newBuilder().setTimeNanos(nowNanos);
            atimeNanos.ifPresent(message::setAtimeNanos);
            mtimeNanos.ifPresent(message::setMtimeNanos);
            KeptRecord replaced = times;
            times = store.add(RecordKind.TIMES, batch.order(), 0, message.build());
            replaced.release();
        }
    }

    /**
     * Deletes the batch once it is committed or dropped. The batch record is deleted first, which invalidates all its
     * other records.
     */
    public void end() {
        if (!ended) {
            ended = true;
            batch.release();
            commit.end();
            overwrite.release();
            times.release();
            parts.forEach(KeptRecord::release);
        }
    }

    /** The part of the log that one buffer holds. */
    public final class Chunk {
        private final long start;
        private final List<KeptRecord> segments = new ArrayList<>(0);

        private Chunk(long start) {
            this.start = start;
        }

        /** The position in the log of a byte of this chunk. */
        public long position(int at) {
            return start + at;
        }

        /** Returns the segment that begins at a byte of this chunk. Its size has been reserved in the pool. */
        public ByteBuffer take(BufferPool pool, int at, int bytes) {
            if (!store.isKept()) {
                return pool.take(bytes);
            }
            KeptRecord segment = store.addRaw(RecordKind.SEGMENT, batch.order(), position(at), bytes);
            segments.add(segment);
            return segment.payload();
        }

        /**
         * Frees all segments.
         *
         * @param stored the chunk that has their bytes, if there is one
         */
        public void release(BufferPool pool, List<ByteBuffer> taken, @Nullable ChunkPlacement stored, int length) {
            if (!store.isKept()) {
                taken.forEach(pool::release);
                return;
            }
            if (stored != null && !ended) {
                parts.add(store.add(
                        RecordKind.STORED_CHUNK, batch.order(), start, PlacementCodec.toProto(stored, length)));
            }
            segments.forEach(KeptRecord::release);
            taken.forEach(segment -> pool.unreserve(segment.capacity()));
        }
    }
}
