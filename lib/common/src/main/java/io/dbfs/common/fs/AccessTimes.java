package io.dbfs.common.fs;

/** When a read updates the file's atime (mount(8)). */
public enum AccessTimes {
    /** Only if it is not later than mtime and ctime, or a day old: {@code relatime}, the default as on Linux. */
    RELATIVE,
    /** On every read: {@code strictatime}. */
    STRICT,
    /** {@code noatime}. */
    NEVER
}
