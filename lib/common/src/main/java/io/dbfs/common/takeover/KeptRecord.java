package io.dbfs.common.takeover;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Parser;
import java.nio.ByteBuffer;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A record in a {@link KeptStore}. It exists until its last holder releases it. Apart from the key and the payload of a raw record, it
 * never changes: a new record replaces it, and if a crash leaves both, the one with the greater {@link #order} counts. Thread-safe.
 */
public final class KeptRecord {
    /** The record that a store without memory returns. It can only be retained, released, erased and given a key. */
    public static final KeptRecord NONE = new KeptRecord(null, null);

    private final @Nullable Blocks blocks;

    /** Null once it is released, because another record may be in the block by then. */
    @GuardedBy("this")
    private @Nullable Block block;

    @GuardedBy("this")
    private int holders = 1;

    private final long order;

    KeptRecord(@Nullable Blocks blocks, @Nullable Block block) {
        this.blocks = blocks;
        this.block = block;
        this.order = block == null ? 0 : block.order();
    }

    /** A positive number that is greater than that of every older record. It also identifies the record. */
    public long order() {
        return order;
    }

    public boolean is(RecordKind kind) {
        return block().kind() == kind.code();
    }

    /** The id of the {@link Intent} whose effect this is, or 0. */
    public long intent() {
        return block().intent();
    }

    /** See {@link RecordKind}. */
    public long owner() {
        return block().owner();
    }

    /** See {@link RecordKind}. */
    public long key() {
        return block().key();
    }

    /** Changes the key atomically. */
    public synchronized void setKey(long key) {
        if (block != null) {
            block.setKey(key);
        }
    }

    /** Returns a view of the payload, which must not be used after the release. */
    public ByteBuffer payload() {
        return block().payload();
    }

    /** Parses a copy of the payload. */
    public <M> M parse(Parser<M> parser) {
        try {
            return parser.parseFrom(ByteString.copyFrom(payload()));
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("record " + order + " in shared memory is damaged", e);
        }
    }

    /** Returns the pages of a raw record to the system, except for the first and the last one. */
    public void discardPayload() {
        Objects.requireNonNull(blocks).discardPayload(block());
    }

    /** Adds a holder, and returns this record. */
    @CanIgnoreReturnValue
    public synchronized KeptRecord retain() {
        if (block != null) {
            holders++;
        }
        return this;
    }

    /** Removes a holder. The last one deletes the record. */
    public synchronized void release() {
        if (block != null && --holders == 0) {
            block.setKind(Block.FREE);
            Objects.requireNonNull(blocks).giveBack(block);
            block = null;
        }
    }

    /** Hides the record from successors at once, although it has other holders. */
    public synchronized void erase() {
        if (block != null) {
            block.setKind(Block.FREE);
        }
    }

    private synchronized Block block() {
        if (block == null) {
            throw new IllegalStateException("record " + order + " was released");
        }
        return block;
    }
}
