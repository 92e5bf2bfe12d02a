package io.dbfs.client.inode;

import io.dbfs.common.fs.AccessTimes;

/**
 * When reading updates the atime.
 *
 * @param files policy for regular files and symlinks
 * @param directories policy for listing directories
 */
public record AtimePolicy(AccessTimes files, AccessTimes directories) {
    /** Reading changes nothing. */
    public static final AtimePolicy NEVER = new AtimePolicy(AccessTimes.NEVER, AccessTimes.NEVER);
}
