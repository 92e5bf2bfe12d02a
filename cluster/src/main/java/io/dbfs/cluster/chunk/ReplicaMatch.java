package io.dbfs.cluster.chunk;

import io.dbfs.cluster.chunk.store.ChunkStore;
import io.dbfs.common.ChunkId;
import io.dbfs.common.FsException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Compares a stored chunk with its record. The checksums in its own file only prove that it is intact, not that it is the same data. */
public final class ReplicaMatch {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaMatch.class);
    private static final int PIECE_BYTES = 1 << 20;

    private ReplicaMatch() {}

    /** Returns whether the store has an intact chunk with this length and, unless it is 0, this CRC32C. Blocks on the disk. */
    public static boolean isStored(ChunkStore store, ChunkId id, int length, int checksum) {
        try {
            return store.verify(id, bytes -> {}) == length
                    && (checksum == 0 || checksumOf(store, id, length) == checksum);
        } catch (FsException missingOrDamaged) {
            LOG.debug("chunk {} is not intact on this node: {}", id, missingOrDamaged.getMessage());
            return false;
        }
    }

    private static int checksumOf(ChunkStore store, ChunkId id, int length) {
        CRC32C crc = new CRC32C();
        ByteBuffer piece = ByteBuffer.allocate(Math.min(length, PIECE_BYTES));
        for (int offset = 0; offset < length; offset += PIECE_BYTES) {
            crc.update(piece.array(), 0, store.read(id, offset, piece.clear()));
        }
        return (int) crc.getValue();
    }
}
