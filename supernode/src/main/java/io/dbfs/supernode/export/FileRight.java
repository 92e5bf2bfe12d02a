package io.dbfs.supernode.export;

/** What a mount that is limited to an export may do with a file. */
enum FileRight {
    /** Nothing: the file is not in the export. */
    NONE,
    READ,
    /** Read and change it. */
    WRITE
}
