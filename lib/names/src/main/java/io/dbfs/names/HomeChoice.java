package io.dbfs.names;

import io.dbfs.common.ClusterId;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.proto.InodeOrBuilder;

/**
 * What the leader has chosen as the home cluster of the file that an operation may create: the operation knows the policy of its directory,
 * the leader knows the clusters.
 *
 * @param usual id of a cluster; 0: the operation creates no file
 * @param mirrored id of a cluster that has a mirror; 0: none has one, and {@code usual} is used everywhere
 */
public record HomeChoice(int usual, int mirrored) {
    /** For operations that create no file. */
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
