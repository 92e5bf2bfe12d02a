package io.dbfs.client.model;

import io.dbfs.common.ChunkId;
import java.nio.ByteBuffer;

/** The location of an extent's bytes. */
public sealed interface ExtentSource {
    /** The same source without its first {@code bytes} bytes. */
    ExtentSource skip(long bytes);

    /** Whether this source continues {@code before}, which is {@code length} bytes long, so that both can be merged. */
    boolean continues(ExtentSource before, long length);

    /** A hole, which reads as zeros. */
    record Hole() implements ExtentSource {
        public static final Hole INSTANCE = new Hole();

        @Override
        public ExtentSource skip(long bytes) {
            return this;
        }

        @Override
        public boolean continues(ExtentSource before, long length) {
            return before instanceof Hole;
        }
    }

    /** Bytes in a chunk without any remaining replica, starting at {@code from}. Reading them fails. */
    record Lost(ChunkId chunk, int chunkLength, int from) implements ExtentSource {
        @Override
        public ExtentSource skip(long skipped) {
            return new Lost(chunk, chunkLength, from + (int) skipped);
        }

        @Override
        public boolean continues(ExtentSource before, long length) {
            return before instanceof Lost other && other.chunk.equals(chunk) && other.from + length == from;
        }
    }

    /**
     * Stored with the extent itself.
     *
     * @param bytes immutable; accessed by absolute positions only, so that threads can share them
     */
    record Inline(ByteBuffer bytes, int from) implements ExtentSource {
        @Override
        public ExtentSource skip(long skipped) {
            return new Inline(bytes, from + (int) skipped);
        }

        @Override
        public boolean continues(ExtentSource before, long length) {
            return false;
        }
    }

    /** Bytes in a stored chunk, starting at {@code from}. */
    record Stored(ChunkPlacement chunk, int chunkLength, int from) implements ExtentSource {
        @Override
        public ExtentSource skip(long skipped) {
            return new Stored(chunk, chunkLength, from + (int) skipped);
        }

        @Override
        public boolean continues(ExtentSource before, long length) {
            return before instanceof Stored other
                    && other.chunk.chunk().equals(chunk.chunk())
                    && other.from + length == from;
        }
    }

    /** Uncommitted bytes in the memory of a client. Servers never see this source. */
    non-sealed interface Uncommitted extends ExtentSource {}
}
