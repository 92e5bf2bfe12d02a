package io.dbfs.services.path;

/** Selects how a symbolic link at the end of a path is treated. */
public enum FinalLink {
    /** The path refers to the link's target, as in stat(2). */
    FOLLOW,
    /** The path refers to the link itself, as in lstat(2). */
    NO_FOLLOW;

    public static FinalLink of(boolean follows) {
        return follows ? FOLLOW : NO_FOLLOW;
    }
}
