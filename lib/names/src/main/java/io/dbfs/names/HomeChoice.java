package io.dbfs.names;

import io.dbfs.common.ClusterId;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.proto.InodeOrBuilder;

/**
 * The leader's candidates for the home cluster of a new file. The operation selects one by the policy of its directory.
 *
 * @param usual the ID of a cluster, or 0 if the operation creates no file
 * @param mirrored the ID of a cluster that has a mirror, or 0 if there is none, in which case {@code usual} applies
 *     everywhere
 */
public record HomeChoice(int usual, int mirrored) {
    /** The choice for operations that create no file. */
    public static final HomeChoice NONE = new HomeChoice(0, 0);

    /** EINVAL if the leader has chosen none. */
    void require() {
        if (usual <= 0) {
            throw new FsException(Errno.EINVAL, "home cluster: " + usual + " (expected: chosen by the leader)");
        }
    }

    /** The home cluster of a new file in this directory. */
    ClusterId in(InodeOrBuilder directory) {
        require();
        return new ClusterId(directory.getMirrored() && mirrored != 0 ? mirrored : usual);
    }
}
