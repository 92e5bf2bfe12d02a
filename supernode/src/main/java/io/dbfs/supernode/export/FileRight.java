package io.dbfs.supernode.export;

/** The access to a file that an export grants a mount. */
enum FileRight {
    /** Nothing: the file is not in the export. */
    NONE,
    READ,
    /** Read and change it. */
    WRITE
}
