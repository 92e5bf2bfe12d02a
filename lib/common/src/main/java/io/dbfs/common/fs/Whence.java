package io.dbfs.common.fs;

/** The kinds of lseek(2) that reach a filesystem. */
public enum Whence {
    SEEK_DATA,
    SEEK_HOLE
}
