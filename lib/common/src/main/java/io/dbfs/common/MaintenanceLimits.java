package io.dbfs.common;

import java.time.Duration;

/** The limit on a node's maintenance window, which both the command and the cluster's leader enforce. */
public final class MaintenanceLimits {
    public static final int WINDOW_DAYS_MAX = 30;
    public static final Duration WINDOW_MAX = Duration.ofDays(WINDOW_DAYS_MAX);

    private MaintenanceLimits() {}
}
