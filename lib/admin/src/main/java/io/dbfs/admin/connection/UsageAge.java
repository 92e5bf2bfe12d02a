package io.dbfs.admin.connection;

/** Selects how current the usage figures in a reply must be. */
public enum UsageAge {
    /** The figures include the changes of the last second. */
    CURRENT,
    /** The figures may lack the changes of the last second, which avoids a wait. */
    RECENT
}
