package io.dbfs.machine;

/**
 * What a group's members have agreed to use. The level is part of the replicated state: commands and formats of a level are used
 * only after all members know them and the level was raised. Until then, members can return to the previous release.
 */
public final class FeatureLevel {
    /** Release 0.1. */
    public static final int FIRST = 0;

    /**
     * Release 0.2: batches in the log; names are decided without global counters, so that others than the leader can decide them
     * too.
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
