package io.dbfs.common;

/** Identity of a storage node, unique in its cluster. */
public record NodeId(int value) {
    public NodeId {
        if (value <= 0) {
            throw new IllegalArgumentException("node id: " + value + " (expected: > 0)");
        }
    }

    /**
     * The node that a message names.
     *
     * @throws FsException EINVAL for a number that no node has
     */
    public static NodeId of(int id) {
        if (id <= 0) {
            throw new FsException(Errno.EINVAL, "node id: " + id + " (expected: > 0)");
        }
        return new NodeId(id);
    }

    /** Returns the number as the tables of nodes show it. */
    @Override
    public String toString() {
        return Integer.toString(value);
    }
}
