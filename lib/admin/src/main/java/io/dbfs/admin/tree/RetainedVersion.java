package io.dbfs.admin.tree;

/**
 * A version of a file that a cluster has set aside. The JSON format: fields may be added, but not changed or removed.
 *
 * @param id hexadecimal
 * @param path the file's present path, or {@code inode N} if it has none
 * @param current the state of the file in the filesystem: {@code empty}, {@code older}, {@code changed} or {@code deleted}
 */
public record RetainedVersion(
        String id, String cluster, String inode, String path, long bytes, String modified, String current) {
    /** Whether the file has not changed since it lost this version. */
    public boolean isNewest() {
        return current.equals("empty") || current.equals("older");
    }

    long number() {
        return Long.parseUnsignedLong(id, 16);
    }
}
