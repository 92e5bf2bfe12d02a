package io.dbfs.common.security;

import io.dbfs.common.ChunkId;
import io.dbfs.common.InodeId;

/**
 * The object to which a capability grants access.
 *
 * @param kind file or chunk: their ids may be equal
 * @param cluster UUID of a chunk's cluster: the ids of chunks are unique only within a cluster. Empty for a file
 */
public record CapabilitySubject(Kind kind, String cluster, long id) {
    /** Requests for capabilities name this in place of a file: chunks that are still to be written belong to none. */
    public static final InodeId NEW_CHUNKS = new InodeId(-1);

    enum Kind {
        FILE(1),
        CHUNK(2),
        NEW_CHUNKS(3),
        SNAPSHOT_FILE(4);

        /** Part of what is signed. */
        final byte code;

        Kind(int code) {
            this.code = (byte) code;
        }
    }

    /** A file. */
    public static CapabilitySubject file(InodeId inode) {
        return new CapabilitySubject(Kind.FILE, "", inode.value());
    }

    /** A chunk of the cluster with this UUID. */
    public static CapabilitySubject chunk(String cluster, ChunkId chunk) {
        return new CapabilitySubject(Kind.CHUNK, cluster, chunk.value());
    }

    /** Chunks that are still to be placed, in any cluster. */
    public static CapabilitySubject newChunks() {
        return new CapabilitySubject(Kind.NEW_CHUNKS, "", 0);
    }

    @Override
    public String toString() {
        return switch (kind) {
            case FILE -> "file " + new InodeId(id);
            case SNAPSHOT_FILE -> "file " + new InodeId(id) + " in the snapshot with epoch " + cluster;
            case CHUNK -> "chunk " + new ChunkId(id);
            case NEW_CHUNKS -> "new chunks";
        };
    }

    /** Returns a file in the snapshot with this epoch, which takes the place of the cluster, or the live file for epoch 0. */
    public static CapabilitySubject file(InodeId inode, long epoch) {
        return epoch == 0
                ? file(inode)
                : new CapabilitySubject(Kind.SNAPSHOT_FILE, Long.toString(epoch), inode.value());
    }
}
