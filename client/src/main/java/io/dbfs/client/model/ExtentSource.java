package io.dbfs.client.model;

import io.dbfs.common.ChunkId;
import java.nio.ByteBuffer;

/** The location of an extent's bytes. */
public sealed interface ExtentSource {
    /** The same source without its first {@code bytes} bytes. */
    ExtentSource skip(long bytes);

    /** Whether this source continues {@code before}, which is {@code length} bytes long, so that both can be merged. */
    boolean continues(ExtentSource before, long length);

    /** Nowhere: zeros. */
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

    /** In a chunk without any remaining replica, from {@code from} on: reading it fails. */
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

    /** In a stored chunk, from {@code from} on. */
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

    /** In the memory of a client, not committed yet. Servers never see it. */
    non-sealed interface Uncommitted extends ExtentSource {}
}
