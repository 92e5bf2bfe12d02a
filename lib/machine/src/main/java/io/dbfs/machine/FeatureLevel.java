package io.dbfs.machine;

/**
 * The commands and formats that the members of a group have agreed to use. The level is part of the replicated state,
 * and is raised only after all members support the new one. Until then, members can return to the previous release.
 */
public final class FeatureLevel {
    /** Release 0.1. */
    public static final int FIRST = 0;

    /**
     * Release 0.2: the log has batches, and namespace operations need no global counters, so that a lease holder can
     * apply them too.
     */
    public static final int LOCAL_DECISIONS = 1;

    /** Release 0.3: queued locks are granted until none of them is grantable. */
    public static final int RELEASE_0_3 = 2;

    /** Release 0.4. */
    public static final int RELEASE_0_4 = 3;

    /** The highest level that this build knows. A feature must compare with the level that introduced it, never with this one. */
    public static final int NEWEST = RELEASE_0_4;

    private FeatureLevel() {}
}
