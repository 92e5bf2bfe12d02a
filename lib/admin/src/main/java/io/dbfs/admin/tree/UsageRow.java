package io.dbfs.admin.tree;

/**
 * The usage of a directory tree or a file. The JSON format: fields may be added, but not changed or removed.
 *
 * @param directories below this one
 * @param others symbolic links, devices, sockets and pipes
 * @param bytes sizes of the files; files with several names count once
 * @param allocatedBytes without holes, of one copy
 */
public record UsageRow(String path, long files, long directories, long others, long bytes, long allocatedBytes) {}
